/**
 * Counters in Redis, one for each name and day: `INCR`, or `INCRBY` for a batch, in one round trip.
 *
 * An id is the day followed by that day's number, such as 20261124_0000000001. So ids grow and fit into 63
 * bits.
 *
 * Redis acknowledges writes before they are durable. After a restart or failover, the counter may be lower
 * than the last issued id. These rules keep ids unique:
 *
 * 1. A script takes ids only if the counter is intact. The server process must be the same as before, and
 *    both copies of the counter must be equal. The caller must not know a higher number.
 * 2. Every issued id is below a bound in the `RedisFloor`. The bound is raised ahead of the counter, once for
 *    many ids.
 * 3. If rule 1 fails, a new era (generation) begins. The floor no longer accepts a higher bound from the old
 *    era. The counter continues after the old bound, and no one gets the ids in between.
 *
 * An example, with a bound of 10,000:
 *
 * 1. A client takes the ids up to 7,000. Redis has saved only 6,500 of them.
 * 2. Redis restarts with the counter at 6,500. Its server process is a new one, so rule 1 fails.
 * 3. The next era begins at 10,001. The ids from 6,501 to 7,000 are not reissued.
 *
 * An old master may keep running beside the new one (split brain). Then its clients get ids up to the old
 * bound only. The clients of the new master get ids after that bound.
 */
import { type RedisClient, type RedisCommands, redisDriver } from '@lockstep/drivers'
import {
  type InterruptibleClock,
  type Milliseconds,
  systemClock,
  withFact,
} from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { tracerRule } from '@lockstep/process/internal'
import type { Tracer } from '@lockstep/process/observe'
import { batchFromStore, type IdGenerator, type NextOptions } from '../generator.ts'
import { storeBehind } from '../regression-guard.ts'
import { IdError, storeFailure } from '../id-error.ts'
import { type Monitor, monitorOf } from '../monitor.ts'
import { guardedIdObserver, type IdObserver } from '../observer.ts'
import { checkIdOptions } from '../options.ts'
import { dayOf } from './day.ts'
import type { FloorEra, RedisFloor } from './redis-floor.ts'
import { adopt, take } from './scripts.ts'

/** Options of `RedisSequence`. */
export interface RedisSequenceOptions {
  readonly redis: RedisClient
  /** The counter's durable high-water mark. */
  readonly floor: RedisFloor
  readonly name: string
  /** The key prefix. Default: `lockstep:ids`. */
  readonly prefix?: string
  /**
   * How far ahead of the counter the floor is raised. When Redis loses data, at most this many ids
   * are skipped. Default: 10,000.
   */
  readonly ahead?: number
  /** How long the counter of a day is kept after its last id. Default: two days. */
  readonly keepForMs?: Milliseconds
  /** The wall clock says which day it is. Default: the clock of the system. */
  readonly clock?: Pick<InterruptibleClock, 'wall' | 'elapsed'>
  readonly observer?: IdObserver
  /** An OpenTelemetry tracer. Each load from the store gets a span. */
  readonly tracer?: Tracer
}

/** The number within a day has ten digits. */
const perDay = 10n ** 10n
const twoDaysMs: Milliseconds = 2 * 24 * 3_600_000
/** The retry limit for changes of server, day or era within one call. Exceeding it means another fault. */
const attemptsMax = 10

/** The ids that a script took. */
interface TakenIds {
  readonly day: number
  readonly last: number
  readonly era: number
}

/** Issues ids such as 20261124_0000000001 from a daily counter. Any Redis will do: data loss only skips ids. */
export class RedisSequence implements IdGenerator<bigint> {
  readonly #redis: RedisCommands
  readonly #floor: RedisFloor
  readonly #name: string
  readonly #prefix: string
  readonly #ahead: bigint
  readonly #keepForSeconds: string
  readonly #clock: Pick<InterruptibleClock, 'wall' | 'elapsed'>
  readonly #observer: IdObserver | undefined
  readonly #monitor: Monitor
  /** The highest id that this object has taken. */
  #known: TakenIds = { day: 0, last: 0, era: 0 }
  /** The era, and how far the floor is known to be raised in it. */
  #raised: FloorEra = { era: 0, bound: 0n }
  #raising: Promise<FloorEra | undefined> | undefined

  constructor(options: RedisSequenceOptions) {
    checkIdOptions(options, {
      redis: option.required(option.any),
      floor: option.required(option.having('begin', 'raise')),
      name: option.required(option.text),
      prefix: option.text,
      ahead: option.count({ max: 1_000_000 }),
      keepForMs: option.duration({ min: 1_000, max: Number.POSITIVE_INFINITY }),
      clock: option.having('wall', 'elapsed'),
      observer: option.any,
      tracer: tracerRule,
    })
    const {
      redis,
      floor,
      name,
      prefix = 'lockstep:ids',
      ahead = 10_000,
      keepForMs = twoDaysMs,
      clock = systemClock,
      observer,
    } = options
    this.#redis = redisDriver(redis)
    this.#floor = floor
    this.#name = name
    this.#prefix = prefix
    this.#ahead = BigInt(ahead)
    this.#keepForSeconds = String(Math.ceil(keepForMs / 1000))
    this.#clock = clock
    this.#observer = guardedIdObserver(observer)
    this.#monitor = monitorOf(options, 'load', name)
  }

  async next(options: NextOptions = {}): Promise<bigint> {
    const [id] = await this.nextBatch(1, options)
    return id as bigint
  }

  nextBatch(count: number, options?: NextOptions): Promise<readonly bigint[]> {
    const load = () => this.#monitor(() => this.#take(count))
    return batchFromStore(load, this.#observer, count, options)
  }

  async #take(count: number): Promise<bigint[]> {
    let day = Math.max(dayOf(this.#clock.wall()), this.#known.day)
    let endedEra: number | undefined
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const [status, first = '', second = '', third = ''] = await this.#request(day, count)
      if (status === 'taken') {
        const taken = { day, last: Number(first), era: Number(second) }
        if (await this.#isBelowBound(taken)) {
          const firstId = idOf(day, taken.last - count + 1)
          return Array.from({ length: count }, (_, index) => firstId + BigInt(index))
        }
        // Another caller may have begun a later era and be about to set up its counter. If that does not
        // happen, this caller begins an era.
        if (taken.era === endedEra) day = await this.#beginEra(day, third)
        endedEra = taken.era
      } else if (status === 'later') day = Number(first)
      else if (status === 'unknown') day = await this.#beginEra(day, first)
      else {
        const text = `'${this.#name}' has fewer than ${count} ids left on day ${day}: there are more tomorrow`
        throw new IdError('exhausted', text)
      }
    }
    const text = `the Redis server of '${this.#name}' changed ${attemptsMax} times in one call: check the server`
    throw withFact(new IdError('unavailable', text), { say: 'error.flapping', n: attemptsMax })
  }

  async #request(day: number, count: number): Promise<readonly string[]> {
    const known = this.#known.day === day ? this.#known : { last: 0, era: 0 }
    const began = this.#clock.elapsed()
    const reply = await this.#run(take, day, [
      String(count),
      String(perDay - 1n),
      this.#keepForSeconds,
      String(known.last),
      String(known.era),
    ])
    this.#observer?.loaded?.(this.#clock.elapsed() - began)
    return reply
  }

  /** Whether allocated ids may be issued. Once their era has ended, only ids up to its bound may be. */
  async #isBelowBound(taken: TakenIds): Promise<boolean> {
    const { day, last, era } = taken
    const id = idOf(day, last)
    if (era > this.#known.era || id > idOf(this.#known.day, this.#known.last)) this.#known = taken
    let raised = this.#raised
    while (raised.era !== era || raised.bound < id) {
      const now = await this.#raise(era, id)
      if (now === undefined) return false
      raised = now
    }
    if (this.#raised.bound - id < this.#ahead / 2n && this.#boundAheadOf(id) > this.#raised.bound) {
      // The next caller that needs a higher bound raises it again and gets the error.
      this.#raise(era, id).catch(() => {})
    }
    return true
  }

  /**
   * Raises the floor ahead of an id. Resolves with the new bound, or with `undefined` if the era is
   * over.
   *
   * Only one such call runs at a time. So the result may come from the call of another caller.
   */
  #raise(era: number, id: bigint): Promise<FloorEra | undefined> {
    this.#raising ??= this.#raiseNow({ era, bound: this.#boundAheadOf(id) }).finally(() => {
      this.#raising = undefined
    })
    return this.#raising
  }

  async #raiseNow(to: FloorEra): Promise<FloorEra | undefined> {
    if (!(await this.#floor.raise(this.#name, to.era, to.bound))) return undefined
    this.#raised = to
    return to
  }

  /** Returns a bound ahead of an id, within the same day. */
  #boundAheadOf(id: bigint): bigint {
    const bound = id + this.#ahead
    const endOfDay = (id / perDay) * perDay + perDay - 1n
    return bound < endOfDay ? bound : endOfDay
  }

  /** Sets up the counter after all ids that may have been issued. Returns the day of the counter. */
  async #beginEra(wantedDay: number, identity: string): Promise<number> {
    const known = this.#raised
    const { era, bound } = await this.#floor.begin(this.#name)
    if (era <= known.era || bound < known.bound) {
      throw storeBehind(`the floor of '${this.#name}'`, bound, known.bound)
    }
    const day = Math.max(wantedDay, Number(bound / perDay))
    const lastNumber = bound / perDay === BigInt(day) ? bound % perDay : 0n
    await this.#run(adopt, day, [String(era), String(lastNumber), this.#keepForSeconds, identity])
    return day
  }

  async #run(script: string, day: number, values: readonly string[]): Promise<readonly string[]> {
    // The braces keep both keys on the same node of a Redis cluster.
    const keys = [`${this.#prefix}:{${this.#name}}`, `${this.#prefix}:{${this.#name}}:${day}`]
    try {
      return await this.#redis.eval(script, keys, [String(day), ...values])
    } catch (error) {
      throw storeFailure(`Redis gave no ids of '${this.#name}'`, error)
    }
  }
}

function idOf(day: number, number: number): bigint {
  return BigInt(day) * perDay + BigInt(number)
}
