import type { AbortSignal, Milliseconds } from '@lockstep/process'

/** The znodes of a ZooKeeper, as one session sees them. Each method rejects if it fails. */
export interface ZooKeeperDriver {
  /** The session timeout that the server granted. */
  sessionMs(): Milliseconds
  /** Creates an ephemeral sequential znode. Returns its path, with the ten-digit suffix. */
  createEphemeralSequential(path: string): Promise<string>
  /** Creates an ephemeral znode. */
  createEphemeral?(path: string): Promise<void>
  /** Creates a znode and its parents if they do not exist. Those that it creates hold `text`. */
  ensure(path: string, text?: string): Promise<void>
  children(path: string): Promise<readonly string[]>
  /** Returns whether a znode exists. False if the session has expired. */
  exists(path: string): Promise<boolean>
  remove(path: string): Promise<void>
  read(path: string): Promise<string>
  /** Writes a znode if the znode `guard` exists, in one transaction. */
  writeIf(guard: string, path: string, text: string): Promise<boolean>
}

/** A session that Lockstep has opened itself, and must close. */
export interface ZooKeeperSession extends ZooKeeperDriver {
  /** Aborted when the session is over. */
  readonly ended: AbortSignal
  /** The zxid that created a znode, or `undefined` if there is no such znode. */
  createdBy(path: string): Promise<number | undefined>
  /** Whether a znode exists and is ephemeral. */
  isEphemeral?(path: string): Promise<boolean>
  write(path: string, text: string): Promise<void>
  /** Resolves with the data of a znode, and calls `changed` at its next change. */
  watch(path: string, changed: () => void): Promise<string>
  /** Aborts `ended`, and ends the session. */
  close(): void
}
