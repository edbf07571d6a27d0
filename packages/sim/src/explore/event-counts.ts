import type { Rounds } from './rounds.ts'

/** Sums up the events that really happened in rounds. */
export class EventCounts {
  readonly #counts = new Map<string, number>()

  /** A kind that never happened has the count 0. `nodes` and the levels are no kinds of event. */
  get byKind(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts)
  }

  add({ boundNames, happened, levels }: Rounds): void {
    for (const [at, name] of boundNames.entries()) {
      const count = happened[at] as number
      if (count > 0 || !(this.#counts.has(name) || name === 'nodes' || levels.reached.has(name)))
        this.#counts.set(name, count + (this.#counts.get(name) ?? 0))
    }
  }
}
