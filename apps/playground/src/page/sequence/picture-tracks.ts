import type { Wire } from './picture-layers.ts'

/** A wire whose ends are not below each other. It runs along a horizontal track. */
interface BentWire {
  readonly wire: Wire
  readonly upper: number
  readonly lower: number
}

/** Lines that are closer than this would look like one. */
const gapPx = 6

/**
 * Gives each bent wire between two layers a track, counted from 0 at the top. Straight wires have
 * none.
 *
 * A wire comes down to its track, runs along the track, and goes on down. If one wire comes down
 * where another one goes on, the first needs the higher track. Otherwise both would share a line.
 * Two wires that exchange their columns both need the higher track, so they do share a line. No
 * picture of ours has such wires, and a test looks for them.
 */
export function tracksOf(
  wires: readonly Wire[],
  endsOf: (wire: Wire) => readonly [upper: number, lower: number],
): ReadonlyMap<Wire, number> {
  const waiting = wires
    .map((wire): BentWire => {
      const [upper, lower] = endsOf(wire)
      return { wire, upper, lower }
    })
    .filter(({ upper, lower }) => upper !== lower)
    .toSorted(outerFirst)
  const placed: (BentWire & { readonly track: number })[] = []
  while (waiting.length > 0) {
    const free = waiting.findIndex((one) =>
      waiting.every((other) => other === one || !mustBeAbove(other, one)),
    )
    const [next] = waiting.splice(Math.max(0, free), 1)
    if (next === undefined) break
    const above = placed.filter((other) => mustBeAbove(other, next) || overlap(other, next))
    const track = Math.max(-1, ...above.map((other) => other.track)) + 1
    placed.push({ ...next, track })
  }
  return new Map(placed.map(({ wire, track }) => [wire, track]))
}

function mustBeAbove(one: BentWire, other: BentWire): boolean {
  return Math.abs(one.upper - other.lower) < gapPx
}

function overlap(one: BentWire, other: BentWire): boolean {
  const [left, right] = [Math.min(one.upper, one.lower), Math.max(one.upper, one.lower)]
  const [from, to] = [Math.min(other.upper, other.lower), Math.max(other.upper, other.lower)]
  return left < to + gapPx && from < right + gapPx
}

/** Wires to the right begin with the rightmost one, and wires to the left with the leftmost one. */
function outerFirst(a: BentWire, b: BentWire): number {
  const [right, otherRight] = [a.lower > a.upper, b.lower > b.upper]
  if (right !== otherRight) return right ? -1 : 1
  return right ? b.upper - a.upper : a.upper - b.upper
}
