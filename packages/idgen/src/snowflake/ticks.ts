/**
 * Chooses the (tick, turn, sequence) of the next id. The turn is a clock sequence for rollbacks. Each triple
 * is used once, whatever the clock does:
 *
 * - within one value of the turn, (tick, sequence) only grows;
 * - a value of the turn is used again only for later ticks than before.
 *
 * An example: the clock shows 102 and is then set back to 100. One id is made at each reading. A naive
 * generator repeats ids. This one does not, with any policy (`clock-back.ts`).
 *
 * | clock | naive (tick, sequence) | `wait` | `borrow` | `reserve` |
 * |---|---|---|---|---|
 * | 101 | 101, 0 | 101, 0, 0 | 101, 0, 0 | 101, 0, 0 |
 * | 102 | 102, 0 | 102, 0, 0 | 102, 0, 0 | 102, 0, 0 |
 * | 100 | 100, 0 | no id | 102, 0, 1 | 100, 1, 0 |
 * | 101 | **101, 0 again** | no id | 102, 0, 2 | 101, 1, 0 |
 * | 102 | **102, 0 again** | 102, 0, 1 | 102, 0, 3 | 102, 1, 0 |
 * | 103 | 103, 0 | 103, 0, 0 | 103, 0, 0 | 103, 1, 0 |
 *
 * This module never waits. If no id is available, it reports why and for how long.
 */
import { type Milliseconds, withFact } from '@lockstep/process'
import { closedError, IdError } from '../id-error.ts'
import type { WaitReason } from '../observer.ts'
import { RandomPool } from '../random-pool.ts'
import type { MarkKeeper, LoadedMark } from './mark-keeper.ts'
import type { SnowflakeSettings } from './options.ts'

/** Why no id is available now. */
export interface Shortage {
  readonly why: WaitReason
  /** How long to wait, or `undefined` while the high-water mark is being saved. */
  readonly forMs: Milliseconds | undefined
}

/** The generator's state machine: tracks the last id and advances to the next. */
export class Ticks {
  /** The sequence number of the last claimed id. */
  sequence: number
  sequenceEnd: number
  /** The first id of this tick, and the number of ticks so far. Both change together. */
  firstId = 0n
  tickCount = 0
  readonly #settings: SnowflakeSettings
  readonly #keeper: MarkKeeper | undefined
  readonly #pool: RandomPool
  /** The last tick of each value of the turn. `#turn` is the current value. */
  readonly #highest: Float64Array
  #turn = 0
  /** The last reading of the clock that fits this tick, and the latest reading ever. */
  #readMs = Number.NaN
  #latestMs = Number.NEGATIVE_INFINITY
  /** One less than the first sequence number of this tick, for counting the issued ids. */
  #sequenceBase: number
  #shortage: Shortage = { why: 'exhausted', forMs: 0 }
  #closed = false

  /** `loadedMark` has the high-water mark of earlier incarnations. */
  constructor(settings: SnowflakeSettings, loadedMark: LoadedMark | undefined) {
    const { layout, rules, randomness } = settings
    const usedUntilMs = loadedMark?.loadedMs
    this.#settings = settings
    this.#keeper = loadedMark?.keeper
    this.#pool = new RandomPool(randomness)
    const used =
      usedUntilMs === undefined
        ? -1
        : rules.lastTickOf(Math.ceil((usedUntilMs - layout.epochMs) / layout.tickMs))
    this.#highest = new Float64Array(layout.turnMax + 1).fill(used)
    this.sequenceEnd = rules.sequenceEnd(layout.sequenceBits)
    this.sequence = this.sequenceEnd
    this.#sequenceBase = this.sequence
  }

  /** Why the last `claim` returned false. */
  get shortage(): Shortage {
    return this.#shortage
  }

  /**
   * Claims the next id. If this returns true, `firstId + sequence` is a new id.
   *
   * If the clock is behind by no more than `toleranceMs`, the caller should wait, and no turn is
   * used up.
   *
   * @throws {IdError} if waiting would not help.
   */
  claim(nowMs: Milliseconds, toleranceMs: Milliseconds): boolean {
    if (nowMs === this.#readMs && this.sequence < this.sequenceEnd) {
      this.sequence++
      return true
    }
    return this.#move(nowMs, toleranceMs)
  }

  /** Claims up to `count` more ids of the current tick. Returns their number. */
  claimMore(count: number): number {
    const more = Math.min(count, this.sequenceEnd - this.sequence)
    this.sequence += more
    return more
  }

  /** Ends the generation of ids. Returns a time that is later than all ids. */
  close(): Milliseconds {
    this.#closed = true
    this.#readMs = Number.NaN
    this.#reportIssued()
    this.#sequenceBase = this.sequence
    return this.#settings.layout.timeOf(Math.max(...this.#highest) + 1)
  }

  /** The end of the last tick, in milliseconds of Unix time. */
  lastMs(): Milliseconds {
    return this.#settings.layout.timeOf(this.#highest[this.#turn]! + 1)
  }

  #move(nowMs: Milliseconds, toleranceMs: Milliseconds): boolean {
    const { layout, rules, clockBack } = this.#settings
    this.#checkOwnership()
    const clockTick = layout.tickAt(nowMs)
    if (clockTick < 0) return this.#recordShortage('clock-behind', layout.epochMs - nowMs)
    const lastTick = this.#highest[this.#turn]!
    const position = rules.standing(clockTick, lastTick)
    if (position === 'later') return this.#begin(clockTick, this.#turn, nowMs)
    if (position === 'same' && this.sequence < this.sequenceEnd) return this.#increment(nowMs)
    if (clockBack.policy === 'borrow') return this.#borrow(nowMs, clockTick)
    const nextTick = this.sequence < this.sequenceEnd ? lastTick : lastTick + 1
    const forMs = layout.timeOf(nextTick) - nowMs
    if (position === 'same') return this.#recordShortage('exhausted', forMs)
    if (clockBack.policy === 'reserve' && forMs > toleranceMs)
      return this.#turnBack(nowMs, clockTick, nextTick)
    return this.#recordShortage('clock-behind', forMs)
  }

  /** Claims an id ahead of the clock. */
  #borrow(nowMs: Milliseconds, clockTick: number): boolean {
    const { layout, rules, aheadTicksMax } = this.#settings
    const lastTick = this.#highest[this.#turn]!
    const isLeft = this.sequence < this.sequenceEnd
    const next = isLeft ? lastTick : lastTick + 1
    if (rules.mayBorrow(next - clockTick, aheadTicksMax)) {
      return isLeft ? this.#increment(nowMs) : this.#begin(next, this.#turn, nowMs)
    }
    const forMs = layout.timeOf(next - aheadTicksMax) - nowMs
    // An exhausted tick delays by one tick at most. After a restart, only a longer delay reveals a rollback.
    const isBehind = nowMs < this.#latestMs || forMs > layout.tickMs
    return this.#recordShortage(isBehind ? 'clock-behind' : 'exhausted', forMs)
  }

  /** Follows the clock back. It uses the turn value with the earliest last tick. */
  #turnBack(nowMs: Milliseconds, clockTick: number, nextTick: number): boolean {
    const { layout, rules } = this.#settings
    const highest = this.#highest
    let turn = (this.#turn + 1) % highest.length
    for (let other = 0; other < highest.length; other++) {
      if (highest[other]! < highest[turn]!) turn = other
    }
    if (rules.isTurnFree(highest[turn]!, clockTick)) return this.#begin(clockTick, turn, nowMs)
    // In the last tick itself no turn helps, because the clock does not show an earlier tick.
    const freeTick = highest[turn]! + 1
    const atTick = freeTick < highest[this.#turn]! ? freeTick : nextTick
    return this.#recordShortage('clock-behind', layout.timeOf(atTick) - nowMs)
  }

  #increment(nowMs: Milliseconds): boolean {
    this.sequence++
    this.#read(nowMs)
    return true
  }

  #begin(tick: number, turn: number, nowMs: Milliseconds): boolean {
    const { layout, workerId, rules } = this.#settings
    const keeper = this.#keeper
    if (tick > layout.tickMax) {
      const end = new Date(layout.timeOf(layout.tickMax + 1)).toISOString()
      throw this.#refusal(
        new IdError(
          'time-exhausted',
          `the layout ends at ${end}: raise timeBits if the id has bits to spare. Any other change, such as a later epoch, repeats ids unless the new ones are kept apart from the old`,
        ),
      )
    }
    if (keeper !== undefined && !rules.isBelowMark(layout.timeOf(tick + 1), keeper.savedMs)) {
      keeper.reached(layout.timeOf(tick + 1))
      return this.#recordShortage('unavailable', undefined)
    }
    this.#reportIssued()
    this.#turn = turn
    this.#highest[turn] = tick
    this.#sequenceBase = this.#randomStart() - 1
    this.sequence = this.#sequenceBase + 1
    this.firstId = layout.firstId(tick, turn, workerId)
    this.tickCount++
    this.#read(nowMs)
    keeper?.reached(layout.timeOf(tick + 1))
    return true
  }

  #randomStart(): number {
    const { randomStartMax } = this.#settings
    if (randomStartMax === 0) return 0
    return Math.floor((this.#pool.word() * (randomStartMax + 1)) / 2 ** 16)
  }

  #read(nowMs: Milliseconds): void {
    this.#readMs = nowMs
    this.#latestMs = Math.max(this.#latestMs, nowMs)
  }

  #recordShortage(why: WaitReason, forMs: Milliseconds | undefined): boolean {
    this.sequence = this.#settings.rules.sequenceAfterRefusal(this.sequence)
    this.#shortage = { why, forMs }
    return false
  }

  #checkOwnership(): void {
    const { lease, clock, rules } = this.#settings
    if (this.#closed) {
      throw this.#refusal(closedError('this generator is closed: open a new one'))
    }
    if (lease !== undefined && !rules.isHeld(clock.elapsed(), lease.heldUntilMs())) {
      const text = `worker id ${lease.workerId} no longer belongs to this generator: lease a new one and open a generator with it`
      const fact = { say: 'error.worker-lost', id: lease.workerId }
      throw this.#refusal(withFact(new IdError('lease-lost', text), fact))
    }
  }

  #refusal(error: IdError): IdError {
    this.#settings.observer?.refused?.(error.code)
    return error
  }

  #reportIssued(): void {
    const issued = this.sequence - this.#sequenceBase
    if (issued > 0) this.#settings.observer?.issued?.(issued)
  }
}
