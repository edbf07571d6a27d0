import type { Milliseconds } from '@lockstep/process'
import type { SessionId } from './znode.ts'

/**
 * The last heartbeat of each session, on the leader. This is not replicated: a new leader restarts every
 * session's timeout.
 */
export class SessionTracker {
  readonly #receivedAt = new Map<SessionId, Milliseconds>()

  constructor(sessions: Iterable<SessionId>, now: Milliseconds) {
    for (const id of sessions) this.#receivedAt.set(id, now)
  }

  touch(id: SessionId, now: Milliseconds): void {
    this.#receivedAt.set(id, now)
  }

  forget(id: SessionId): void {
    this.#receivedAt.delete(id)
  }

  /** The sessions whose timeout has passed without a heartbeat. Unknown sessions are dropped. */
  expired(
    now: Milliseconds,
    timeoutOf: (id: SessionId) => Milliseconds | undefined,
  ): readonly SessionId[] {
    const expired: SessionId[] = []
    for (const [id, receivedAt] of this.#receivedAt) {
      const timeoutMs = timeoutOf(id)
      if (timeoutMs === undefined) this.#receivedAt.delete(id)
      else if (now - receivedAt > timeoutMs) expired.push(id)
    }
    return expired
  }
}
