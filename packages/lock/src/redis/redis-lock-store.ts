import { type RedisDriver, redisDriver } from '@lockstep/drivers'
import type { Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { LockError } from '../lock-error.ts'
import { clientOf, type LockAnswer, type LockClaim, type LockStore } from '../lock-store.ts'
import type { Holder } from '../locks.ts'
import { checkLockOptions } from '../options.ts'
import { ScriptRunner, type ScriptRunnerOptions } from './script-runner.ts'

/** The options of locks in one Redis server. */
export interface RedisLockStoreOptions extends ScriptRunnerOptions {
  /**
   * How many replicas must have a lock before its holder hears of it (`WAIT`). Say as many as can take
   * over from the server. 0 by default: a lock can get lost when a replica takes over.
   *
   * While Redis waits, other commands of the same connection wait too.
   */
  readonly replicasMin?: number
}

/** How long the replicas may take. */
const replicasMs: Milliseconds = 500

/** How often a lock is written if its connection keeps changing. */
const writesMax = 3

type Write = () => Promise<readonly string[]>

/** Keeps locks in one Redis server, version 5 or later. */
export class RedisLockStore implements LockStore {
  readonly #redis: RedisDriver
  readonly #scripts: ScriptRunner
  readonly #replicasMin: number
  /** The last place of each waiter. Redis forgets it if a request is late, and the waiter names it again. */
  readonly #places = new WeakMap<LockClaim, string>()

  constructor(options: RedisLockStoreOptions) {
    checkLockOptions(options, {
      redis: option.required(option.any),
      prefix: option.text,
      checksServer: option.flag,
      replicasMin: option.count({ min: 0 }),
    })
    const { replicasMin = 0 } = options
    this.#redis = redisDriver(options.redis)
    if (replicasMin > 0 && this.#redis.wait === undefined) {
      throw new LockError(
        'invalid-option',
        'a cluster or a pool cannot wait for replicas: leave out replicasMin',
      )
    }
    this.#replicasMin = replicasMin
    this.#scripts = new ScriptRunner(options)
  }

  async ask(claim: LockClaim, waits: boolean): Promise<LockAnswer> {
    const had = this.#places.get(claim)
    const values = waits && had !== undefined ? [1, had] : [Number(waits)]
    const [said, number, place = '', stamp = ''] = await this.#written('granted', () =>
      this.#scripts.run('ask', claim, values),
    )
    if (said === 'granted') return { is: 'granted', token: Number(number) }
    if (waits) this.#places.set(claim, place)
    const taken = { is: 'taken', againMs: Math.max(1, Number(number)) } as const
    // Replicas may not know of a handover. Without the stamp the holder asks again, and waits for them.
    return this.#replicasMin === 0 ? { ...taken, stamp } : taken
  }

  async extend(claim: LockClaim): Promise<boolean> {
    const [isOurs] = await this.#written('1', () => this.#scripts.run('extend', claim))
    return isOurs === '1'
  }

  async leave(claim: LockClaim): Promise<boolean> {
    const [wasOurs] = await this.#scripts.run('leave', claim)
    return wasOurs === '1'
  }

  listen(...listener: Parameters<LockStore['listen']>): Promise<void> {
    return this.#scripts.listen(...listener)
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    const found = await this.#scripts.holderOf(resource)
    return found && { client: clientOf(found.holder), token: found.token }
  }

  close(): Promise<void> {
    return this.#scripts.close()
  }

  /** Runs a script, and waits for the replicas if there must be any. */
  #written(success: string, write: Write): ReturnType<Write> {
    return this.#replicasMin === 0 ? write() : this.#replicated(success, write)
  }

  /**
   * Runs a script. If it answers `success`, waits for the replicas: one that took over without the lock would
   * give it to somebody else.
   *
   * `WAIT` counts only the writes of its own connection. A client library sends it again on a new connection,
   * where it would pass at once. So the script runs again there.
   */
  async #replicated(success: string, write: Write): ReturnType<Write> {
    for (let left = writesMax; left > 0; left--) {
      const connection = this.#redis.connection?.()
      const answer = await write()
      if (answer[0] !== success) return answer
      const have = (await this.#redis.wait?.(this.#replicasMin, replicasMs)) ?? 0
      if (connection !== this.#redis.connection?.()) continue
      if (have >= this.#replicasMin) return answer
      const text = `${have} replicas have the lock after ${replicasMs} ms, and ${this.#replicasMin} must`
      throw new LockError('unavailable', text)
    }
    const text = `the connection to Redis broke ${writesMax} times before the replicas had the lock`
    throw new LockError('unavailable', text)
  }
}
