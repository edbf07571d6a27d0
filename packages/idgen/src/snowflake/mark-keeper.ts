/**
 * Keeps the high-water mark ahead of the ids, so that generating an id never waits for the disk.
 *
 * The saved mark is a time in the future, and all ids stay below it. After a crash the next incarnation
 * starts at that time, or waits for it.
 *
 * So a wrong reading of the clock must not get into the mark. While idle, the mark follows `elapsed`. It
 * follows a clock that jumps ahead only when an id needs that. If the clock was ahead when the generator was
 * opened, a lower mark is saved as soon as the clock is right.
 */
import { type InterruptibleClock, type Milliseconds, withFact } from '@lockstep/process'
import { withDeadline } from '@lockstep/process/async'
import { storeDeadline } from '../deadline.ts'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError } from '../id-error.ts'
import type { Monitor } from '../monitor.ts'
import type { IdObserver } from '../observer.ts'
import type { SnowflakeLayout } from './layout.ts'
import { adoptLayout } from './layout-change.ts'
interface KeeperOptions {
  readonly mark: HighWaterMark
  readonly layout: SnowflakeLayout
  readonly clock: InterruptibleClock
  /**
   * How far ahead of the ids the mark is saved. The keeper saves a new one when half of this is
   * used up.
   */
  readonly aheadMs: Milliseconds
  /** How far ahead of the clock ids may be. */
  readonly borrowMs: Milliseconds
  readonly observer: IdObserver | undefined
  readonly monitor: Monitor
}

/** The mark of an earlier incarnation, and the keeper for this one. */
export interface LoadedMark {
  readonly keeper: MarkKeeper
  /** The mark in milliseconds of Unix time, or `undefined` if there was no earlier incarnation. */
  readonly loadedMs: Milliseconds | undefined
}

/** The timeout for loading or saving a mark. */
const timeoutMs: Milliseconds = 10_000

/** Keeps the mark of one generator, from `open` to `close`. */
export class MarkKeeper {
  /** The durable mark. All ids must be below it. */
  savedMs: Milliseconds = Number.NEGATIVE_INFINITY
  readonly #options: KeeperOptions
  /** The mark of the earlier incarnations. Their ids may be just below it. */
  #earlierMs: Milliseconds = Number.NEGATIVE_INFINITY
  /** The latest timestamp for which ids were issued or requested. */
  #reachedMs: Milliseconds = Number.NEGATIVE_INFINITY
  /** The last wall clock reading, ignoring forward jumps, and the `elapsed` time at which it was taken. */
  #wallMs: Milliseconds
  #readAtMs: Milliseconds
  #saving: Promise<void> | undefined
  #failed = false
  #closed = false
  #closing: Promise<void> | undefined
  /** The error that said that the worker id now belongs to another generator. */
  #loss: IdError | undefined

  private constructor(options: KeeperOptions) {
    this.#options = options
    this.#wallMs = options.clock.wall()
    this.#readAtMs = options.clock.elapsed()
  }

  /**
   * Loads the mark of the last incarnation, and saves a mark for this one if ids can be made now.
   *
   * If ids must wait for the clock, the old mark stays. Otherwise each start that fails would move
   * the mark further ahead.
   *
   * @throws {IdError} `invalid-layout`, `time-exhausted`, or `unavailable` if the mark cannot be loaded or saved.
   */
  static async open(options: KeeperOptions): Promise<LoadedMark> {
    const keeper = new MarkKeeper(options)
    const loading = keeper.#timed('loaded', () => options.mark.load())
    const deadline = storeDeadline(options.clock, timeoutMs, 'the high-water mark was not loaded')
    const loadedMs = await withDeadline(loading, deadline)
    const earlierMs = loadedMs ?? Number.NEGATIVE_INFINITY
    if (!(earlierMs < Number.POSITIVE_INFINITY)) {
      const text =
        'the high-water mark is not a time: check whether another application writes to its store'
      throw new IdError('unavailable', text, { kind: 'corrupt' })
    }
    const { layout, mark } = options
    const isExhausted = layout.tickAt(Math.max(earlierMs, keeper.#wallMs)) > layout.tickMax
    if (mark.layouts !== undefined)
      await withDeadline(adoptLayout(mark.layouts, layout, loadedMs, isExhausted), deadline)
    keeper.#earlierMs = earlierMs
    keeper.savedMs = earlierMs
    if (earlierMs <= keeper.#nowMs() + options.borrowMs) await keeper.extend(earlierMs)
    void keeper.#refreshLoop()
    return { keeper, loadedMs }
  }

  /** Records that ids with this timestamp are issued or requested, and starts saving a later mark if one is due. */
  reached(timeMs: Milliseconds): void {
    this.#reachedMs = Math.max(this.#reachedMs, timeMs)
    const isBusy = this.#saving !== undefined || this.#closed || this.#failed
    if (isBusy || !this.#isDue()) return
    this.#saveInBackground()
  }

  /**
   * Saves a mark that is ahead of this time and of the clock.
   *
   * @throws {IdError} `unavailable` if the mark could not be saved. The error is permanent if the worker id
   * is lost.
   */
  async extend(timeMs: Milliseconds): Promise<void> {
    this.#reachedMs = Math.max(this.#reachedMs, timeMs)
    const saved = (async () => {
      await this.#saving?.catch(() => undefined)
      if (this.#loss !== undefined) throw this.#loss
      if (!this.#closed && this.#isDue()) await (this.#saving ?? this.#save())
    })()
    const late = 'the high-water mark was not saved'
    await withDeadline(saved, storeDeadline(this.#options.clock, timeoutMs, late))
  }

  /**
   * Stops the keeper and saves the time of the last id, so that the next incarnation need not wait.
   *
   * @throws {IdError} `unavailable` if this could not be saved. Then the mark ahead remains, which
   * is safe.
   */
  close(untilMs: Milliseconds): Promise<void> {
    this.#closed = true
    // A second save could overwrite the mark of the next incarnation.
    this.#closing ??= this.#saveLast(untilMs).catch((error: unknown) => {
      this.#closing = undefined
      throw error
    })
    return this.#closing
  }

  async #saveLast(untilMs: Milliseconds): Promise<void> {
    await this.#saving?.catch(() => undefined)
    await this.#timed('saved', () => this.#options.mark.save(untilMs))
  }

  /** Keeps the mark ahead of the clock while the generator is idle. */
  async #refreshLoop(): Promise<void> {
    const { clock, aheadMs } = this.#options
    while (!this.#closed) {
      await clock.sleep(aheadMs / 4, { background: true })
      this.#failed = false
      if (this.#saving === undefined && !this.#closed && this.#isDue()) this.#saveInBackground()
    }
  }

  /** Returns whether the mark is too near, or much further ahead than ids need it. */
  #isDue(): boolean {
    const { aheadMs } = this.#options
    const fromMs = this.#fromMs()
    if (fromMs < this.#earlierMs) return this.savedMs > this.#earlierMs
    const leftMs = this.savedMs - fromMs
    return leftMs < aheadMs / 2 || leftMs > 2 * aheadMs
  }

  #fromMs(): Milliseconds {
    return Math.max(this.#reachedMs, this.#nowMs())
  }

  /** Returns the time of the clock, or the expected time if the clock has jumped ahead. */
  #nowMs(): Milliseconds {
    const { clock, aheadMs } = this.#options
    const atMs = clock.elapsed()
    const expectedMs = Math.max(this.#wallMs, this.#reachedMs) + atMs - this.#readAtMs
    const wallMs = clock.wall()
    this.#wallMs = wallMs > expectedMs + aheadMs ? expectedMs : wallMs
    this.#readAtMs = atMs
    return this.#wallMs
  }

  /**
   * Saves a mark in the background. After a failure the keeper retries periodically. The next caller that
   * needs the mark sees the error. If the worker id is lost, the keeper stops.
   */
  #saveInBackground(): void {
    this.#save().catch((error: unknown) => {
      this.#failed = true
      if (!isLoss(error)) return
      this.#loss = error
      this.#closed = true
    })
  }

  #save(): Promise<void> {
    const fromMs = this.#fromMs()
    const aheadMs = fromMs < this.#earlierMs ? 0 : this.#options.aheadMs
    const markMs = Math.max(this.#earlierMs, Math.ceil(fromMs + aheadMs))
    // A lower mark may be on the disk before this is known.
    this.savedMs = Math.min(this.savedMs, markMs)
    const saving = this.#timed('saved', () => this.#options.mark.save(markMs)).then(
      () => {
        this.#saving = undefined
        this.savedMs = markMs
      },
      (error: unknown) => {
        this.#saving = undefined
        throw error
      },
    )
    this.#saving = saving
    return saving
  }

  async #timed<T>(done: 'loaded' | 'saved', work: () => Promise<T>): Promise<T> {
    const { clock, observer, monitor } = this.#options
    const start = clock.elapsed()
    try {
      const result = await monitor(work)
      observer?.loaded?.(clock.elapsed() - start)
      return result
    } catch (cause) {
      const text = `the high-water mark could not be ${done}: check the place where it is kept, then try again`
      const kind = cause instanceof IdError ? cause.kind : 'unavailable'
      throw withFact(new IdError('unavailable', text, { cause, kind }), {
        say: `error.not-${done}`,
        text,
      })
    }
  }
}

/**
 * Returns whether a mark could not be saved because the worker id belongs to another generator. That error is
 * permanent.
 */
function isLoss(error: unknown): error is IdError {
  const cause = error instanceof IdError ? error.cause : undefined
  return cause instanceof IdError && cause.code === 'lease-lost'
}
