import { type RedisDriver, redisDriver } from '@lockstep/drivers'
import type { Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { LockError } from '../core/lock-error.ts'
import { clientOf, type LockAnswer, type LockClaim, type LockStore } from '../core/lock-store.ts'
import type { Holder } from '../core/locks.ts'
import { checkLockOptions } from '../core/options.ts'
import { ScriptRunner, type ScriptRunnerOptions } from './script-runner.ts'

/** The options of locks in one Redis server. */
export interface RedisLockStoreOptions extends ScriptRunnerOptions {
  /**
   * How many replicas must have a lock before it is granted (`WAIT`). Use the number of replicas that can be
   * promoted. 0 by default: a lock can get lost in a failover.
   *
   * While Redis waits, other commands of the same connection wait too.
   */
  readonly replicasMin?: number
}

/** The timeout of `WAIT`. */
const replicasMs: Milliseconds = 500

/** The maximum number of write attempts if the connection keeps changing. */
const writesMax = 3

type Write = () => Promise<readonly string[]>

/** Keeps locks in one Redis server, version 5 or later. */
export class RedisLockStore implements LockStore {
  readonly #redis: RedisDriver
  readonly #scripts: ScriptRunner
  readonly #replicasMin: number
  /** Each waiter's last queue position. Redis drops it if a request is late, so the waiter sends it again. */
  readonly #positions = new WeakMap<LockClaim, string>()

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
    const previous = this.#positions.get(claim)
    const values = waits && previous !== undefined ? [1, previous] : [Number(waits)]
    const [status, number, position = '', stamp = ''] = await this.#write('granted', () =>
      this.#scripts.run('ask', claim, values),
    )
    if (status === 'granted') return { is: 'granted', token: Number(number) }
    if (waits) this.#positions.set(claim, position)
    const taken = { is: 'taken', againMs: Math.max(1, Number(number)) } as const
    // Replicas may not know of a handover. Without the stamp the holder sends another request, and waits for
    // them.
    return this.#replicasMin === 0 ? { ...taken, stamp } : taken
  }

  async extend(claim: LockClaim): Promise<boolean> {
    const [isOurs] = await this.#write('1', () => this.#scripts.run('extend', claim))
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
  #write(success: string, write: Write): ReturnType<Write> {
    return this.#replicasMin === 0 ? write() : this.#replicated(success, write)
  }

  /**
   * Runs a script. If it returns `success`, waits for the replicas: one that was promoted without the lock
   * would grant it again.
   *
   * `WAIT` counts only the writes of its own connection. A client library sends it again on a new connection,
   * where it would pass immediately. So the script runs again there.
   */
  async #replicated(success: string, write: Write): ReturnType<Write> {
    for (let left = writesMax; left > 0; left--) {
      const connection = this.#redis.connection?.()
      const reply = await write()
      if (reply[0] !== success) return reply
      const have = (await this.#redis.wait?.(this.#replicasMin, replicasMs)) ?? 0
      if (connection !== this.#redis.connection?.()) continue
      if (have >= this.#replicasMin) return reply
      const text = `${have} replicas have the lock after ${replicasMs} ms, and ${this.#replicasMin} must`
      throw new LockError('unavailable', text)
    }
    const text = `the connection to Redis broke ${writesMax} times before the replicas had the lock`
    throw new LockError('unavailable', text)
  }
}
