import type { TraceEvent } from '@lockstep/process'

/** What a run's trace adds to its figures. */
export interface CountedEvents {
  /** The messages of the measured period, by type. */
  readonly types: ReadonlyMap<string, number>
  readonly syncs: number
  /** The elections that were won since the run began; `null` in a lab without leaders. */
  readonly elections: number | null
}

/** Counts messages, syncs and elections, one event at a time. */
export class EventCounts {
  readonly #leaderMark: string | undefined
  readonly #types = new Map<string, number>()
  #syncs = 0
  #elections: number

  constructor(leaderMark: string | undefined, earlierElections = 0) {
    this.#leaderMark = leaderMark
    this.#elections = earlierElections
  }

  add({ kind, name, node, peer }: TraceEvent, isInPeriod: boolean): void {
    if (kind === 'mark' && name === this.#leaderMark) this.#elections++
    if (!isInPeriod) return
    if (kind === 'sync') this.#syncs++
    else if (kind === 'send' && node !== peer)
      this.#types.set(name, (this.#types.get(name) ?? 0) + 1)
  }

  snapshot(): CountedEvents {
    const elections = this.#leaderMark === undefined ? null : this.#elections
    return { types: new Map(this.#types), syncs: this.#syncs, elections }
  }
}
