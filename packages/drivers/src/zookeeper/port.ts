import type { AbortSignal, Milliseconds } from '@lockstep/process'

/** The znodes of a ZooKeeper, as one session sees them. Each method rejects if it fails. */
export interface ZooKeeperDriver {
  /** How long the session lives without a message from its client. The server decides this. */
  sessionMs(): Milliseconds
  /** Creates a znode that disappears with the session. Returns its path, with ten more digits. */
  createEphemeralSequential(path: string): Promise<string>
  /** Creates a znode of exactly this path that disappears with the session. */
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
  /** Whether a znode exists and belongs to a session. */
  isEphemeral?(path: string): Promise<boolean>
  write(path: string, text: string): Promise<void>
  /** Resolves with the data of a znode, and calls `changed` at its next change. */
  watch(path: string, changed: () => void): Promise<string>
  /** Aborts `ended`, and ends the session. */
  close(): void
}
