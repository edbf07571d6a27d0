import { conflictIn, type Design } from '../../src/lab/design.ts'

/** Every design that means something. */
export const designs = Object.entries(choices)
  .reduce(
    (before: object[], [part, values]) =>
      before.flatMap((design) => values.map((value) => ({ ...design, [part]: value }))),
    [{}],
  )
  .map((design) => design as Design)
  .filter((design) => conflictIn(design) === undefined)

/** What the lessons teach, while no service loses its disk. */
export const survivesCrashes = ({ stock, fence, tx }: Design) =>
  (stock === 'conditional' || fence) && tx !== 'none'

export const isSafe = (design: Design) => survivesCrashes(design) && design.log === 'raft'

function pairsOf(design: Design): string[] {
  const settings = Object.entries(design).map(([part, value]) => `${part}=${value}`)
  return settings.flatMap((one, index) =>
    settings.slice(index + 1).map((other) => `${one} ${other}`),
  )
}

/** A few designs that have every pair of choices which any of `all` has. */
export function covering(all: readonly Design[]): Design[] {
  const missing = new Set(all.flatMap(pairsOf))
  const chosen: Design[] = []
  while (missing.size > 0) {
    const gain = (design: Design) => pairsOf(design).filter((pair) => missing.has(pair)).length
    const best = all.reduce((a, b) => (gain(b) > gain(a) ? b : a))
    chosen.push(best)
    for (const pair of pairsOf(best)) missing.delete(pair)
  }
  return chosen
}
