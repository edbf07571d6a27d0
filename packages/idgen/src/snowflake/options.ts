import {
  type InterruptibleClock,
  type Milliseconds,
  type Randomness,
  systemClock,
  systemRandomness,
} from '@lockstep/process'
import { option, type OptionRules } from '@lockstep/process/async'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError } from '../id-error.ts'
import { guardedIdObserver, type IdObserver } from '../observer.ts'
import { anyDuration, checkIdOptions } from '../options.ts'
import type { WorkerLease } from '../worker-lease.ts'
import { aheadTicksMax, type ClockBack } from './clock-back.ts'
import { type LayoutOptions, SnowflakeLayout } from './layout.ts'
import { type SnowflakeRules, sound } from './rules.ts'
import { replacedRules } from '../replaced-rules.ts'

/** Options of `Snowflake`. */
export interface SnowflakeOptions {
  /**
   * A number that no other generator uses at the same time, or a lease that guarantees this. The number may
   * be a string of decimal digits, as it comes from the environment.
   */
  readonly worker: number | string | WorkerLease
  /** Default: 1 + 41 + 10 + 12 bits since 2010-11-04. */
  readonly layout?: LayoutOptions | SnowflakeLayout
  /** The policy for clock rollback. Default: `wait`. */
  readonly clockBack?: ClockBack
  /**
   * If the clock is behind by no more than this, the generator only waits, whatever the policy.
   * Default: 5. With `borrow` it never waits.
   */
  readonly smallStepMs?: Milliseconds
  /**
   * The longest time that `next` waits for the clock. Default: 10,000. With the policy `throw` this
   * is `smallStepMs`.
   */
  readonly waitMaxMs?: Milliseconds
  /**
   * The sequence of each tick starts at a random number from 0 to this. That spreads ids over shards when
   * traffic is low. Default: 0.
   */
  readonly randomStartMax?: number
  /** Default: the clock of this machine. */
  readonly clock?: InterruptibleClock
  /** Used only for `randomStartMax`. Default: the platform's secure source. */
  readonly randomness?: Randomness
  readonly observer?: IdObserver
  /** Rules to replace, for tests and labs. The others stay correct. */
  readonly [replacedRules]?: Partial<SnowflakeRules>
}

/** Options of a generator that persists a high-water mark across restarts. */
export interface OpenSnowflakeOptions extends SnowflakeOptions {
  /** Keeps the mark of this worker. Default: the mark of the lease. */
  readonly mark?: HighWaterMark
  /**
   * How far ahead of the ids the mark is saved. After a crash, a restart may have to wait this
   * long. Default: 1000.
   */
  readonly markAheadMs?: Milliseconds
}

/** The clock rollback policy and its wait limits. */
export interface WaitLimits {
  readonly policy: ClockBack['policy']
  /** If the clock is behind by no more than this, the generator only waits. */
  readonly smallStepMs: Milliseconds
  /** The longest time that a caller waits for the clock. */
  readonly waitMaxMs: Milliseconds
}

/** Checked options, with all defaults filled in. */
export interface SnowflakeSettings {
  readonly layout: SnowflakeLayout
  readonly workerId: number
  readonly lease: WorkerLease | undefined
  readonly clockBack: ClockBack
  /** How many ticks the ids may be ahead of the clock. This is 0 unless they borrow. */
  readonly aheadTicksMax: number
  readonly waitLimits: WaitLimits
  readonly randomStartMax: number
  readonly clock: InterruptibleClock
  readonly randomness: Randomness
  readonly observer: IdObserver | undefined
  readonly rules: SnowflakeRules
}

/** Validation rules for the options shared with `LeasedSnowflake`. */
export const snowflakeOptionRules: OptionRules<
  Omit<OpenSnowflakeOptions, symbol | 'worker' | 'mark'>
> = {
  layout: option.any,
  clockBack: option.any,
  smallStepMs: anyDuration,
  waitMaxMs: anyDuration,
  randomStartMax: option.count({ min: 0 }),
  clock: option.having('wall'),
  randomness: option.having('draw'),
  observer: option.any,
  markAheadMs: anyDuration,
}

/**
 * Checks the options and fills in the defaults.
 *
 * @throws {IdError} `invalid-layout` or `invalid-option`.
 */
export function settingsOf(options: OpenSnowflakeOptions): SnowflakeSettings {
  checkIdOptions(options, {
    ...snowflakeOptionRules,
    // Validated below, against the layout.
    worker: option.any,
    mark: option.having('load', 'save'),
  })
  const { worker, clockBack = { policy: 'wait' }, smallStepMs = 5, waitMaxMs = 10_000 } = options
  const layout = layoutOf(options)
  const lease = typeof worker === 'object' ? worker : undefined
  const workerId = typeof worker === 'object' ? worker.workerId : parseWorkerId(worker)
  return {
    layout,
    workerId: within('the worker id', workerId, layout.workerMax),
    lease,
    clockBack,
    aheadTicksMax: aheadTicksMax(clockBack, layout),
    waitLimits: {
      policy: clockBack.policy,
      smallStepMs,
      waitMaxMs: clockBack.policy === 'throw' ? smallStepMs : waitMaxMs,
    },
    randomStartMax: within('randomStartMax', options.randomStartMax ?? 0, layout.sequenceMax),
    clock: options.clock ?? systemClock,
    randomness: options.randomness ?? systemRandomness,
    observer: guardedIdObserver(options.observer),
    rules: { ...sound, ...options[replacedRules] },
  }
}

/** @throws {IdError} `invalid-layout`. */
export function layoutOf({ layout }: Pick<SnowflakeOptions, 'layout'>): SnowflakeLayout {
  return layout instanceof SnowflakeLayout ? layout : new SnowflakeLayout(layout)
}

/** `Number` alone would take an empty variable for worker 0. */
function parseWorkerId(worker: number | string): number {
  if (typeof worker !== 'string') return worker
  if (/^\d+$/.test(worker)) return Number(worker)
  throw new IdError('invalid-option', `the worker id must be decimal digits, not '${worker}'`)
}

function within(name: string, value: number, most: number): number {
  if (Number.isInteger(value) && value >= 0 && value <= most) return value
  throw new IdError('invalid-option', `${name} must be an integer from 0 to ${most}, not ${value}`)
}
