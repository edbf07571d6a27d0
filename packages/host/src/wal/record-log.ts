import type { RecoveredState } from '@lockstep/process'
import { checkOptions, option } from '@lockstep/process/async'
import { badLimit, HostError } from '../host-error.ts'
import { DirectoryFiles, makeDurableDirectory } from './files.ts'
import { lockDirectory } from './lock.ts'
import type { DirectoryLock } from './owner.ts'
import { type OpenedLog, WriteAheadLog } from './log.ts'

/** The size limits of a `RecordLog`. */
export interface RecordLogOptions {
  /** The size of a segment file in bytes. Default: 1 MiB. */
  readonly segmentBytes?: number
  /** The disk quota, beyond which the log fails with `disk-full`. Default: 1 GiB. */
  readonly bytesMax?: number
}

interface PendingAppend {
  readonly position: number
  readonly resolve: () => void
  readonly reject: (error: HostError) => void
}

/** State shared by the log and its callbacks. */
interface Appends {
  /** In the order of their positions. */
  readonly waiting: PendingAppend[]
  /** Why no record can be appended any more. */
  failure: HostError | undefined
}

/**
 * A standalone write-ahead log, for an application that is not a cluster node. Concurrent appends share one
 * sync (group commit).
 */
export class RecordLog {
  /** The state recovered on opening. To save memory, use its `stream` before any `compact` or `close`. */
  readonly saved: RecoveredState<unknown, unknown>
  /** 1 on an empty disk, and incremented on every open. It is already durable. */
  readonly incarnation: number
  readonly #log: WriteAheadLog
  readonly #preserve: () => void
  readonly #lock: DirectoryLock
  readonly #appends: Appends

  /**
   * Opens the log in a directory, which is created if it does not exist. The directory belongs to
   * this process until `close`.
   *
   * @throws {HostError} `bad-limit`, `directory-locked`, `wal-corrupt`, `disk-full` or `disk-failed`.
   */
  static async open(directory: string, options: RecordLogOptions = {}): Promise<RecordLog> {
    const bytes = option.number({ min: 0 })
    checkOptions(options, { segmentBytes: bytes, bytesMax: bytes }, badLimit)
    const { segmentBytes = 1 << 20, bytesMax = 1 << 30 } = options
    await makeDurableDirectory(directory)
    const lock = await lockDirectory(directory)
    const appends: Appends = { waiting: [], failure: undefined }
    const { waiting } = appends
    try {
      const opened = await WriteAheadLog.open(new DirectoryFiles(directory), {
        segmentBytes,
        bytesMax,
        onSynced: (position) => {
          while (waiting[0] !== undefined && waiting[0].position <= position)
            waiting.shift()?.resolve()
        },
        onFailed: (error) => {
          appends.failure = error
          for (const one of waiting.splice(0)) one.reject(error)
        },
      })
      return new RecordLog(opened, lock, appends)
    } catch (error) {
      await lock.release()
      throw error
    }
  }

  private constructor(
    { log, saved, preserve, incarnation }: OpenedLog,
    lock: DirectoryLock,
    appends: Appends,
  ) {
    this.#log = log
    this.#preserve = preserve
    this.#lock = lock
    this.#appends = appends
    this.saved = saved
    this.incarnation = incarnation
  }

  /**
   * Resolves once the record, and everything before it, is durable. The record must be plain data.
   *
   * @throws {HostError} if the disk failed. The record may or may not be in the log then.
   */
  append(record: unknown): Promise<void> {
    const { waiting, failure } = this.#appends
    if (failure !== undefined) return Promise.reject(failure)
    const position = this.#log.append(record)
    return new Promise((resolve, reject) => waiting.push({ position, resolve, reject }))
  }

  /** Replaces everything that was appended so far with an equivalent snapshot. */
  compact(snapshot: unknown): void {
    this.#preserve()
    this.#log.compact(snapshot, Number.MAX_SAFE_INTEGER)
  }

  /** Waits until everything is durable, and unlocks the directory. */
  async close(): Promise<void> {
    this.#appends.failure ??= new HostError('disk-failed', 'the log is closed', {
      maybeApplied: false,
    })
    try {
      this.#preserve()
    } finally {
      await this.#log.close()
      await this.#lock.release()
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }
}
