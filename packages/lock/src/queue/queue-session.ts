import { type AbortSignal, Cancellation } from '@lockstep/process'
import type { LockSession } from '../core/lock-store.ts'

/** An entry in a lock's queue. */
export interface QueueEntry {
  /** The holder ID of a `LockClaim`. */
  readonly holder: string
  /** The maximum number of holders that this one allows. */
  readonly holdersMax: number
  /** The name of the entry in the service. No later entry has the same name. */
  readonly id: string
}

/**
 * A session with a service that keeps queues, such as ZooKeeper or etcd. All entries of a session disappear
 * with it.
 *
 * A method that rejects may or may not have taken effect. A session that has ended has no entries. Before a
 * method says that the session has ended, it aborts `ended`.
 */
export interface QueueSession extends LockSession {
  /**
   * Renews the session for `ttlMs` from now. Resolves with false if it has ended.
   *
   * Only a server that decides session expiry may serve this. Reads that begin later see everything that
   * happened before the response.
   */
  keepAlive(): Promise<boolean>
  /** Adds an entry at the end of a queue. Resolves with false if the session has ended. */
  enter(queue: string, entry: Omit<QueueEntry, 'id'>): Promise<boolean>
  /** The entries of a queue, the oldest first. No entry is missing that is older than one of this session. */
  entries(queue: string): Promise<readonly QueueEntry[]>
  /** An entry's fencing token, or `undefined` if it is gone. Later entries of the queue have higher ones. */
  tokenOf(entry: QueueEntry): Promise<number | undefined>
  /** Writes an entry's value (its mark), which is initially empty. */
  mark(entry: QueueEntry, text: string): Promise<void>
  /**
   * Calls `changed` once when the entry has disappeared or has another mark, and possibly spuriously.
   * Resolves with the mark, or with `undefined` if the entry is gone. The signal ends the watch. If it is
   * aborted already, the call only reads.
   */
  watch(entry: QueueEntry, changed: () => void, signal: AbortSignal): Promise<string | undefined>
  /** Removes an entry. Resolves with whether it was still there. */
  remove(entry: QueueEntry): Promise<boolean>
  /** Ends the session. */
  close(): Promise<void>
}

/** Opens a session. The signal ends the attempt. */
export type OpenQueueSession = (signal: AbortSignal) => Promise<QueueSession>

/** Already aborted. With its signal, a watch only reads. */
export const noWatch: Cancellation = new Cancellation()
noWatch.cancel()
