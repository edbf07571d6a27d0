import type { Layers, Slot, Wire } from './picture-layers.ts'

const sweeps = 6

/** Orders the slots of each layer from left to right, so that few lines cross. */
export function withFewCrossings({ layers, wires }: Layers): Layers {
  let best = { layers, crossings: crossingsOf({ layers, wires }) }
  const now = layers.map((layer) => [...layer])
  const keepBest = (): void => {
    const crossings = crossingsOf({ layers: now, wires })
    if (crossings < best.crossings) best = { layers: now.map((layer) => [...layer]), crossings }
  }
  for (let sweep = 0; sweep < sweeps; sweep++) {
    for (const at of now.keys()) sortByNeighbours(now, at, wires[at - 1] ?? [], at - 1)
    keepBest()
    for (const at of [...now.keys()].toReversed())
      sortByNeighbours(now, at, wires[at] ?? [], at + 1)
    keepBest()
  }
  return { layers: exchanged(best.layers, wires), wires }
}

/** Sorts a layer by the barycentre of each slot's neighbours in another layer. */
function sortByNeighbours(
  layers: Slot[][],
  at: number,
  wires: readonly Wire[],
  other: number,
): void {
  const around = layers[other]
  const layer = layers[at]
  if (around === undefined || layer === undefined) return
  const mean = (slot: Slot, index: number): number => {
    const near = wires.flatMap(({ upper, lower }) =>
      upper === slot ? [around.indexOf(lower)] : lower === slot ? [around.indexOf(upper)] : [],
    )
    return near.length === 0 ? index : near.reduce((a, b) => a + b, 0) / near.length
  }
  const means = new Map(layer.map((slot, index) => [slot, mean(slot, index)]))
  layer.sort((a, b) => (means.get(a) ?? 0) - (means.get(b) ?? 0))
}

/** Exchanges neighbours as long as this removes a crossing. */
function exchanged(
  layers: readonly (readonly Slot[])[],
  wires: Layers['wires'],
): readonly (readonly Slot[])[] {
  const crossings = crossingsOf({ layers, wires })
  for (const [at, layer] of layers.entries()) {
    for (let i = 1; i < layer.length; i++) {
      const swapped = [...layer]
      swapped.splice(i - 1, 2, ...layer.slice(i - 1, i + 1).toReversed())
      const next = layers.with(at, swapped)
      if (crossingsOf({ layers: next, wires }) < crossings) return exchanged(next, wires)
    }
  }
  return layers
}

/** How many pairs of lines cross between the layers. */
function crossingsOf({ layers, wires }: Layers): number {
  let crossings = 0
  for (const [at, between] of wires.entries()) {
    const ends = between.map(({ upper, lower }): readonly [number, number] => [
      layers[at]?.indexOf(upper) ?? 0,
      layers[at + 1]?.indexOf(lower) ?? 0,
    ])
    for (const [i, [a, b]] of ends.entries())
      for (const [c, d] of ends.slice(i + 1)) if ((a - c) * (b - d) < 0) crossings += 1
  }
  return crossings
}
