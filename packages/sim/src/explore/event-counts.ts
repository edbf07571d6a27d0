import type { Batch } from './held-messages.ts'
import type { NodeState, Stimulus } from './node-states.ts'

/**
 * Counts the events that have had an effect, by the names of their bounds. Using up a bound proves less: a held
 * message may never arrive, and a server may drop a request or take it for a retry.
 */
export class EventCounts {
  readonly counts: Map<string, number> = new Map()

  add(kind: string, count = 1): void {
    this.counts.set(kind, count + (this.counts.get(kind) ?? 0))
  }

  /** A stimulus has taken a server from one state to another, while these messages were in flight. */
  addStimulus(
    { input, counts }: Stimulus,
    from: NodeState,
    to: NodeState,
    held: readonly Batch[],
  ): void {
    const isRequest = input.event.do === 'request'
    const hasReplied = to.observations.some(({ observation }) => observation.replies.length > 0)
    const isVisible = hasReplied || to.sends.length > 0 || to.syncs > 0 || to.look !== from.look
    if (counts === undefined || (!isVisible && to.interned?.state === from)) return
    // A server that refuses a malformed request may still note that it did.
    if (isVisible || !isRequest) this.add(counts)
    if (isRequest && held.some(({ isOfRequest, isCopy }) => isOfRequest && !isCopy))
      this.add('overlaps')
  }
}
