import type { ClassPicture, PicturedType, Relation } from '@lockstep/patterns/lab'

/** A slot in a layer: the box of a type, or a gap through which a line passes. */
export interface Slot {
  readonly type?: PicturedType
  readonly width: number
}

/** The part of a relation's line between two neighbouring layers. */
export interface Wire {
  readonly relation: Relation
  readonly upper: Slot
  readonly lower: Slot
}

/** The types of a picture in layers. `wires[i]` connects `layers[i]` and `layers[i + 1]`. */
export interface Layers {
  readonly layers: readonly (readonly Slot[])[]
  readonly wires: readonly (readonly Wire[])[]
}

/** The space between two slots of a layer. */
const betweenPx = 18
const passPx = 4
/** Ranking priority. Supertypes go above subtypes, and dependents above their dependencies. */
const order: readonly Relation['kind'][] = ['extends', 'implements', 'creates', 'has', 'uses']

/**
 * Puts types into layers, so that no relation stays within one layer. A line that crosses a layer has its own
 * gap there. A layer that is too wide is split.
 */
export function layersOf(
  picture: ClassPicture,
  availablePx: number,
  widthOf: (type: PicturedType) => number,
): Layers {
  const ranks = ranksOf(picture)
  for (;;) {
    const found = spread(picture, ranks, widthOf)
    const tooWide = found.layers.findIndex(
      (layer) => layerWidth(layer) > availablePx && layer.filter(({ type }) => type).length > 1,
    )
    if (tooWide === -1) return found
    const last = found.layers[tooWide]?.findLast(({ type }) => type)?.type?.name
    for (const [name, rank] of ranks) if (rank > tooWide || name === last) ranks.set(name, rank + 1)
  }
}

/** The width that a layer needs. */
export function layerWidth(layer: readonly Slot[]): number {
  return layer.reduce((sum, { width }) => sum + width, betweenPx * (layer.length - 1))
}

/** The layer of each type. A relation that would close a cycle is ignored. */
function ranksOf({ types, relations }: ClassPicture): Map<string, number> {
  const above = new Map<string, string[]>(types.map(({ name }) => [name, []]))
  const reaches = (from: string, to: string): boolean =>
    from === to || (above.get(from) ?? []).some((next) => reaches(next, to))
  for (const kind of order) {
    for (const relation of relations) {
      if (relation.kind !== kind) continue
      const inherits = kind === 'extends' || kind === 'implements'
      const [upper, lower] = inherits ? [relation.to, relation.from] : [relation.from, relation.to]
      if (!reaches(upper, lower)) above.get(lower)?.push(upper)
    }
  }
  const ranks = new Map<string, number>()
  const rankOf = (name: string): number => {
    const known = ranks.get(name)
    if (known !== undefined) return known
    const rank = Math.max(0, ...(above.get(name) ?? []).map((next) => 1 + rankOf(next)))
    ranks.set(name, rank)
    return rank
  }
  for (const { name } of types) rankOf(name)
  // Move root types down next to their children, to keep lines short.
  for (const [name, uppers] of above) {
    const below = types.filter((type) => above.get(type.name)?.includes(name))
    if (uppers.length === 0 && below.length > 0)
      ranks.set(name, Math.min(...below.map((type) => rankOf(type.name))) - 1)
  }
  return ranks
}

function spread(
  { types, relations }: ClassPicture,
  ranks: ReadonlyMap<string, number>,
  widthOf: (type: PicturedType) => number,
): Layers {
  const rankOf = (name: string): number => ranks.get(name) ?? 0
  const layers: Slot[][] = Array.from({ length: Math.max(...ranks.values()) + 1 }, () => [])
  const boxes = new Map<string, Slot>()
  const add = (rank: number, slot: Slot): Slot => {
    layers[rank]?.push(slot)
    return slot
  }
  for (const type of types)
    boxes.set(type.name, add(rankOf(type.name), { type, width: widthOf(type) }))
  const wires: Wire[][] = layers.slice(1).map(() => [])
  for (const relation of relations) {
    const [top, bottom] = [relation.from, relation.to].toSorted((a, b) => rankOf(a) - rankOf(b))
    const [first, last] = [boxes.get(top ?? ''), boxes.get(bottom ?? '')]
    if (first === undefined || last === undefined) continue
    let upper = first
    for (let rank = rankOf(top ?? '') + 1; rank <= rankOf(bottom ?? ''); rank++) {
      const lower = rank === rankOf(bottom ?? '') ? last : add(rank, { width: passPx })
      wires[rank - 1]?.push({ relation, upper, lower })
      upper = lower
    }
  }
  return { layers, wires }
}
