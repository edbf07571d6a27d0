/**
 * Leaf's segment mode: ids are allocated from a database in ranges and issued from memory.
 *
 * The generator is double-buffered: it prefetches the next segment when a tenth of the current one is used.
 * So callers do not wait if the database responds in time. The faster ids are used, the larger the segments
 * become.
 *
 * Ids are unique among all generators of one store. The ids of one generator increase, and those of several
 * interleave. When a process ends, the ids in its memory are lost.
 *
 * If callers need ids faster than the store supplies them, they all wait for one load. It requests enough ids
 * for all of them, where Leaf throws an error. If the store is down, callers get the remaining ids first and
 * then an error at once.
 */
import {
  type InterruptibleClock,
  type Milliseconds,
  orAborted,
  type Randomness,
  systemClock,
  systemRandomness,
  throwIfAborted,
} from '@lockstep/process'
import { option, type OptionRules, withDeadline } from '@lockstep/process/async'
import { tracerRule, warnOfMisspelling } from '@lockstep/process/internal'
import type { Tracer } from '@lockstep/process/observe'
import { storeDeadline } from '../deadline.ts'
import { batchMax, checkBatch, type NextOptions, type SyncIdGenerator } from '../generator.ts'
import { storeBehind } from '../regression-guard.ts'
import { closedError, IdError } from '../id-error.ts'
import { type Monitor, monitorOf } from '../monitor.ts'
import { guardedIdObserver, type IdObserver } from '../observer.ts'

import { anyDuration, checkIdOptions } from '../options.ts'
import { FailureBackoff } from './failure-backoff.ts'
import { leaf, type SegmentRules } from './rules.ts'
import type { Segment, SegmentStore } from './segment-store.ts'
import { replacedRules } from '../replaced-rules.ts'

/** The settings for every tag of a store. */
export interface SegmentSettings {
  readonly store: SegmentStore
  /** Default: the clock of the system. */
  readonly clock?: InterruptibleClock
  readonly randomness?: Randomness
  readonly observer?: IdObserver
  /** An OpenTelemetry tracer. Each load from the store gets a span. */
  readonly tracer?: Tracer
  /** A load that takes longer has failed. Default: 5,000. */
  readonly loadTimeoutMs?: Milliseconds
  readonly [replacedRules]?: SegmentRules
}

/** The key under which the tags of one store share a monitor, so that its outage is reported once. */
export const sharedMonitor: unique symbol = Symbol('shared monitor')

/** Options of `SegmentIds`. */
export interface SegmentIdsOptions extends SegmentSettings {
  /** The name of the counter in the store. */
  readonly tag: string
  /** @internal */
  readonly [sharedMonitor]?: Monitor
}

/** Validation rules for the options shared with `LeafSegments`. */
export const segmentSettingRules: OptionRules<Omit<SegmentSettings, symbol>> = {
  store: option.required(option.having('load')),
  clock: option.having('elapsed', 'sleep'),
  randomness: option.having('draw'),
  observer: option.any,
  tracer: tracerRule,
  loadTimeoutMs: anyDuration,
}

const loadTimeoutDefaultMs: Milliseconds = 5_000

/** Issues the ids of one tag. */
export class SegmentIds implements SyncIdGenerator<bigint> {
  readonly tag: string
  readonly #store: SegmentStore
  readonly #clock: InterruptibleClock
  readonly #observer: IdObserver | undefined
  readonly #monitor: Monitor
  readonly #loadTimeoutMs: Milliseconds
  readonly #rules: SegmentRules
  readonly #backoff: FailureBackoff

  // The current segment: the next id, the number of ids left, and the prefetch threshold.
  #id = 0n
  #left = 0
  #loadsBelow = 0
  #ready: Segment | undefined

  /** The end of the last segment. Later ones must not begin before it. */
  #end: bigint | undefined
  #loading: Promise<void> | undefined
  #loads = 0
  #loadedAtMs = 0
  #step = 0
  #leastStep = 0
  /** The number of ids that callers are waiting for. */
  #wanted = 0
  #closed: IdError | undefined

  constructor(options: SegmentIdsOptions) {
    checkIdOptions(options, { ...segmentSettingRules, tag: option.required(option.text) })
    const {
      tag,
      store,
      clock = systemClock,
      randomness = systemRandomness,
      observer,
      loadTimeoutMs = loadTimeoutDefaultMs,
      [replacedRules]: rules = leaf,
    } = options
    this.tag = tag
    this.#store = store
    this.#clock = clock
    this.#observer = guardedIdObserver(observer)
    this.#monitor = options[sharedMonitor] ?? monitorOf(options, 'load', tag)
    this.#loadTimeoutMs = loadTimeoutMs
    this.#rules = rules
    this.#backoff = new FailureBackoff(clock, randomness)
  }

  /** The number of ids that are available without the store. */
  get held(): number {
    const ready = this.#ready
    return this.#left + (ready === undefined ? 0 : Number(ready.end - ready.first))
  }

  /** Loads the first segment if there is none, so that `nextSync` can issue ids. */
  async prepare(options: NextOptions = {}): Promise<void> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    throwIfAborted(signal)
    if (this.held === 0) await orAborted(this.#load(), signal)
  }

  next(options: NextOptions = {}): Promise<bigint> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    if (signal?.aborted !== true) {
      const id = this.#take()
      if (id !== undefined) {
        this.#observer?.issued?.(1)
        return Promise.resolve(id)
      }
    }
    return this.#collect(1, signal).then(([id]) => id as bigint)
  }

  /**
   * Returns the next id at once.
   *
   * @throws {IdError} `exhausted` if the next segment is not loaded yet. The call has then started
   * the load.
   */
  nextSync(): bigint {
    const id = this.#take()
    if (id !== undefined) {
      this.#observer?.issued?.(1)
      return id
    }
    const failure = this.#closed ?? this.#backoff.failure()
    if (failure === undefined) this.#loadInBackground()
    const text = `the next segment of '${this.tag}' is not loaded yet: use next(), or await prepare() first`
    throw this.#refused(failure ?? new IdError('exhausted', text))
  }

  async nextBatch(count: number, options: NextOptions = {}): Promise<readonly bigint[]> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    checkBatch(count)
    return this.#collect(count, signal)
  }

  /** Stops the generator. Every later call gets this error. */
  close(why: IdError = closedError(`tag '${this.tag}' is no longer served`)): void {
    this.#closed = why
    this.#left = 0
    this.#ready = undefined
  }

  /** Closes the generator at the end of an `await using` block. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.close()
  }

  async #collect(count: number, signal: NextOptions['signal']): Promise<readonly bigint[]> {
    throwIfAborted(signal)
    const ids: bigint[] = []
    while (ids.length < count) {
      const id = this.#take()
      if (id === undefined) await this.#wait(count - ids.length, signal)
      else ids.push(id)
    }
    this.#observer?.issued?.(count)
    return ids
  }

  /**
   * Takes the next id. Returns `undefined` if the current segment is used up and the next one is
   * not ready.
   */
  #take(): bigint | undefined {
    if (this.#rules.mustSwitch(this.#left, this.#ready !== undefined)) this.#switch()
    if (!this.#rules.hasId(this.#left)) return undefined
    const id = this.#id
    this.#id = id + 1n
    this.#left--
    if (this.#left < this.#loadsBelow) this.#loadInBackground()
    return id
  }

  #switch(): void {
    const next = this.#ready
    if (next === undefined) return
    this.#ready = this.#rules.readyAfter(next)
    this.#id = next.first
    this.#left = Number(next.end - next.first)
    this.#loadsBelow = this.#rules.loadsBelow(this.#left)
  }

  /** Waits for a load. Several callers wait for the same one. */
  async #wait(wanted: number, signal: NextOptions['signal']): Promise<void> {
    const began = this.#clock.elapsed()
    this.#wanted += wanted
    try {
      await orAborted(this.#load(), signal)
    } catch (error) {
      throw error instanceof IdError ? this.#refused(error) : error
    } finally {
      this.#wanted -= wanted
      this.#observer?.waited?.(this.#clock.elapsed() - began, 'exhausted')
    }
  }

  #loadInBackground(): void {
    if (this.#ready !== undefined || this.#loading !== undefined) return
    // The next caller that finds no id gets the error.
    this.#load().catch(() => {})
  }

  /** Loads one segment. Calls during a load get the same promise. */
  #load(): Promise<void> {
    const failure = this.#closed ?? this.#backoff.failure()
    if (failure !== undefined) return Promise.reject(failure)
    this.#loading ??= this.#loadOnce().finally(() => {
      this.#loading = undefined
    })
    return this.#loading
  }

  async #loadOnce(): Promise<void> {
    const began = this.#clock.elapsed()
    const step = this.#nextStep(began)
    try {
      // This lets all callers of the same tick add to `#wanted` first.
      await Promise.resolve()
      const deadline = storeDeadline(this.#clock, this.#loadTimeoutMs, 'the store did not answer')
      const segment = await this.#monitor(() =>
        withDeadline(this.#store.load(this.tag, this.#size(step)), deadline),
      )
      if (this.#closed !== undefined) throw this.#closed
      if (this.#end !== undefined && segment.first < this.#end) {
        throw storeBehind(`tag '${this.tag}'`, segment.first - 1n, this.#end - 1n)
      }
      this.#end = segment.end
      const now = this.#clock.elapsed()
      this.#loads++
      this.#loadedAtMs = now
      this.#step = step ?? segment.step
      this.#leastStep = segment.step
      this.#ready = segment
      this.#backoff.succeeded()
      this.#observer?.loaded?.(now - began)
    } catch (error) {
      throw this.#backoff.failed(error, `segments of '${this.tag}'`)
    }
  }

  #nextStep(now: Milliseconds): number | undefined {
    return this.#rules.nextStep({
      loads: this.#loads,
      step: this.#step,
      leastStep: this.#leastStep,
      sinceMs: now - this.#loadedAtMs,
    })
  }

  /** Returns the step, or the number of ids that callers wait for if that is larger. */
  #size(step: number | undefined): number | undefined {
    const wanted = Math.min(this.#wanted, batchMax)
    return wanted > (step ?? this.#leastStep) && this.#loads > 0 ? wanted : step
  }

  #refused(error: IdError): IdError {
    this.#observer?.refused?.(error.code)
    return error
  }
}
