import type { AbortSignal } from '@lockstep/process'
import type { LockSession } from '../core/lock-store.ts'

/**
 * A session with the tree of ZooKeeper, or with that of `@lockstep/zab`.
 *
 * A method resolves with `undefined` or false if its znode does not exist, or if the session is over. In the
 * second case it aborts `ended` first. A method that rejects may or may not have taken effect.
 */
export interface TreeSession extends LockSession {
  /** Creates a persistent znode and its parents, unless they exist. Those that it creates hold `data`. */
  ensure(path: string, data?: string): Promise<void>
  /** Creates an ephemeral sequential znode. Resolves with its path, which ends in ten more digits. */
  createEntry(path: string): Promise<string | undefined>
  children(path: string): Promise<readonly string[] | undefined>
  /** The transaction that created a znode (`czxid`): its epoch times 2^32, plus its counter. */
  createdBy(path: string): Promise<number | undefined>
  /** Whether a znode exists and is ephemeral. Without this method, all sequential znodes count as entries. */
  isEphemeral?(path: string): Promise<boolean>
  write(path: string, data: string): Promise<boolean>
  /**
   * Resolves with the data of a znode, and calls `changed` at its next change, once for each function. The
   * signal may end the watch. If it is aborted already, the call only reads.
   */
  watch(path: string, changed: () => void, signal: AbortSignal): Promise<string | undefined>
  remove(path: string): Promise<boolean>
  /** Aborts `ended`, and then ends the session. */
  close(): Promise<void>
}
