/** A leader only confirms that a leadership transfer has begun, so commands have to watch for its outcome. */
import type { Clock, Milliseconds, NodeId } from '@lockstep/process'

const pollMs = 50

/** The outcome of a leadership transfer, with a sentence for the user. */
export interface TransferOutcome {
  readonly type: 'ok' | 'failed'
  readonly text: string
}

/**
 * Polls `findLeader` until `to` leads, at least once and for at most `timeoutMs`. It does not repeat the transfer,
 * because each attempt blocks writes for an election timeout.
 */
export async function awaitLeadership(
  to: NodeId,
  findLeader: () => Promise<NodeId | undefined>,
  clock: Clock,
  timeoutMs: Milliseconds,
): Promise<TransferOutcome> {
  const deadline = clock.elapsed() + timeoutMs
  for (;;) {
    const leader = await findLeader()
    if (leader === to) return { type: 'ok', text: `${to} leads.` }
    if (clock.elapsed() >= deadline) {
      const state = leader === undefined ? 'no leader is known' : `${leader} leads`
      const text = `${to} did not take over in time, and ${state}. Check with 'status' that ${to} runs and has caught up.`
      return { type: 'failed', text }
    }
    await clock.sleep(pollMs)
  }
}
