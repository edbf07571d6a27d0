import type { Milliseconds } from '@lockstep/process'
import { checkOptions, option, type OptionRules } from '@lockstep/process/async'
import { IdError } from '../id-error.ts'

/** How the 63 bits of an id are divided. The defaults are those of Twitter's Snowflake. */
export interface LayoutOptions {
  /** The bits of the time, which is counted in ticks since the epoch. Default: 41. */
  readonly timeBits?: number
  /** The bits of the turn, a clock sequence that keeps ids distinct after a clock rollback. Default: 0. */
  readonly turnBits?: number
  /** The bits of the worker id. Default: 10. */
  readonly workerBits?: number
  /** The bits of the number within a tick. Default: 12. */
  readonly sequenceBits?: number
  /** The length of a tick. Default: 1. */
  readonly tickMs?: Milliseconds
  /**
   * The start of the first tick in milliseconds of Unix time. Default: 1288834974657, which is
   * 2010-11-04.
   */
  readonly epochMs?: Milliseconds
}

/** The fields of an id. */
export interface SnowflakeFields {
  /** The number of ticks since the epoch. */
  readonly tick: number
  /** The start of that tick in milliseconds of Unix time. */
  readonly timeMs: Milliseconds
  readonly turn: number
  readonly workerId: number
  readonly sequence: number
}

const optionRules: OptionRules<LayoutOptions> = {
  timeBits: option.count({ max: 52 }),
  turnBits: option.count({ min: 0, max: 8 }),
  workerBits: option.count({ min: 0, max: 31 }),
  sequenceBits: option.count({ max: 24 }),
  tickMs: option.count(),
  epochMs: option.count({ min: Number.MIN_SAFE_INTEGER }),
}

/** The highest bit stays 0. So ids are positive in signed 64-bit columns too. */
const bitsMax = 63

/**
 * Divides an id into time, turn, worker and sequence, from the highest bit to the lowest. So ids of
 * one worker sort by their creation, and ids of several workers sort by time.
 */
export class SnowflakeLayout {
  readonly timeBits: number
  readonly turnBits: number
  readonly workerBits: number
  readonly sequenceBits: number
  readonly tickMs: Milliseconds
  readonly epochMs: Milliseconds
  readonly tickMax: number
  readonly turnMax: number
  readonly workerMax: number
  readonly sequenceMax: number
  readonly #workerShift: bigint
  readonly #turnShift: bigint
  readonly #tickShift: bigint

  /** @throws {IdError} `invalid-layout` if the options are not valid. */
  constructor(options: LayoutOptions = {}) {
    checkOptions(options, optionRules, invalid)
    this.timeBits = options.timeBits ?? 41
    this.turnBits = options.turnBits ?? 0
    this.workerBits = options.workerBits ?? 10
    this.sequenceBits = options.sequenceBits ?? 12
    this.tickMs = options.tickMs ?? 1
    this.epochMs = options.epochMs ?? 1_288_834_974_657
    this.#check()
    this.tickMax = 2 ** this.timeBits - 1
    this.turnMax = 2 ** this.turnBits - 1
    this.workerMax = 2 ** this.workerBits - 1
    this.sequenceMax = 2 ** this.sequenceBits - 1
    this.#workerShift = BigInt(this.sequenceBits)
    this.#turnShift = this.#workerShift + BigInt(this.workerBits)
    this.#tickShift = this.#turnShift + BigInt(this.turnBits)
  }

  /** Returns the tick of an instant. Negative before the epoch. */
  tickAt(timeMs: Milliseconds): number {
    return Math.floor((timeMs - this.epochMs) / this.tickMs)
  }

  /** Returns the start of a tick in milliseconds of Unix time. */
  timeOf(tick: number): Milliseconds {
    return this.epochMs + tick * this.tickMs
  }

  /**
   * Returns the first id of a worker in a tick. The other ids of that tick follow it. All arguments
   * must be within their bounds.
   */
  firstId(tick: number, turn: number, workerId: number): bigint {
    return (
      (BigInt(tick) << this.#tickShift) |
      (BigInt(turn) << this.#turnShift) |
      (BigInt(workerId) << this.#workerShift)
    )
  }

  /**
   * Reads the fields of an id of this layout.
   *
   * @throws {IdError} `not-an-id` if the id is negative or has more bits than the layout.
   */
  fieldsOf(id: bigint): SnowflakeFields {
    if (typeof id !== 'bigint') {
      const text = `a value of the type ${typeof id} is not an id: expected a bigint`
      throw new IdError('not-an-id', text)
    }
    const tick = Number(id >> this.#tickShift)
    if (tick < 0 || tick > this.tickMax) {
      const bits = this.timeBits + this.turnBits + this.workerBits + this.sequenceBits
      throw new IdError(
        'not-an-id',
        `${id} is not an id of ${bits} bits: was it made with another layout?`,
      )
    }
    return {
      tick,
      timeMs: this.timeOf(tick),
      turn: Number(id >> this.#turnShift) & this.turnMax,
      workerId: Number((id >> this.#workerShift) & BigInt(this.workerMax)),
      sequence: Number(id & BigInt(this.sequenceMax)),
    }
  }

  #check(): void {
    const bits = this.timeBits + this.turnBits + this.workerBits + this.sequenceBits
    if (bits > bitsMax) {
      throw invalid(
        `the fields have ${bits} bits together, but an id has ${bitsMax}: remove ${bits - bitsMax}`,
      )
    }
    if (!Number.isSafeInteger(this.epochMs + 2 ** this.timeBits * this.tickMs)) {
      throw invalid(
        'the last tick is too late for a date: choose fewer timeBits or a shorter tickMs',
      )
    }
  }
}

function invalid(text: string): IdError {
  return new IdError('invalid-layout', text)
}
