import type { NodeId, TraceEvent } from '@lockstep/process'

/** How long the sender or a new incarnation of the receiver may still report the end of such a message. */
const graceUs = 2_000_000
const inFlightMax = 50_000

/** Finds the messages that were lost with their receiver. Nobody reports them, so they would stay in flight for ever. */
export class LostMessages {
  /** The send events, by row. */
  readonly #inFlight = new Map<number, TraceEvent>()
  readonly #down = new Set<NodeId | undefined>()
  /** In the order of their times. */
  readonly #suspects: { readonly row: number; readonly at: number }[] = []

  observe(event: TraceEvent): void {
    const { kind, row, at, node } = event
    if (kind === 'send') {
      this.#inFlight.set(row, event)
      const [oldest = row] = this.#inFlight.size > inFlightMax ? this.#inFlight.keys() : []
      if (oldest !== row) this.#inFlight.delete(oldest)
      if (this.#down.has(event.peer)) this.#suspects.push({ row, at })
    } else if (kind === 'deliver' || kind === 'drop') this.#inFlight.delete(event.cause)
    else if (kind === 'start') this.#down.delete(node)
    else if (kind === 'crash') {
      this.#down.add(node)
      for (const sent of this.#inFlight.values())
        if (sent.peer === node) this.#suspects.push({ row: sent.row, at })
    }
  }

  /** The send events of the messages that count as lost at a time of the run. Each is returned once. */
  take(now: number): readonly TraceEvent[] {
    const due = this.#suspects.findLastIndex(({ at }) => at + graceUs <= now) + 1
    return this.#suspects.splice(0, due).flatMap(({ row }) => {
      const sent = this.#inFlight.get(row)
      this.#inFlight.delete(row)
      return sent ?? []
    })
  }
}
