import { DriverError, type RedisClient, type RedisDriver, redisDriver } from '@lockstep/drivers'
import { RedisCheck } from '@lockstep/drivers/internal'
import { LockError, refusal, storeFailure } from '../lock-error.ts'
import { type LockClaim, type LockStore } from '../lock-store.ts'
import { textOf } from '../queue/names.ts'
import { foreignKey } from '../refusals.ts'
import { type LockScripts, soundScripts, usualValues, wordsOf } from './scripts.ts'
import { subscribe, unsubscribe } from './subscriptions.ts'

/** Where the scripts run, and how their keys are named. */
export interface ScriptRunnerOptions {
  /** A client of `ioredis` or `redis` (node-redis). It stays open when the locks are closed. */
  readonly redis: RedisClient
  /** The beginning of all keys and channels. `lock` by default. */
  readonly prefix?: string
  /**
   * Whether a server is refused if it could lose a held lock unnoticed: one that evicts any key when it is
   * full (`allkeys-*`), or a master of Redlock that does not allow `INFO`. Default: true.
   */
  readonly checksServer?: boolean
}

/** The acquisition that has a lock in one server. */
export interface NamedHolder {
  readonly holder: string
  readonly token: number
}

/** What a master of Redlock needs beyond a single server. */
export interface ServerNeeds {
  /** The further keys of each script, without the prefix. */
  readonly keys: readonly string[]
  /** Refuses a server that forbids `INFO`. */
  withoutInfo(): never
}

/** Runs the scripts of the locks in one Redis server. */
export class ScriptRunner {
  readonly #redis: RedisDriver
  readonly #prefix: string
  /** The beginning of the name of each client's channel. */
  readonly #channels: string
  readonly #moreKeys: readonly string[]
  readonly #check: RedisCheck
  /** Whether Redis evicts keys that have a time to live. */
  #evictsExpiring = false
  readonly #subscribed = new Map<string, (message: string) => void>()

  constructor(options: ScriptRunnerOptions, needs?: ServerNeeds) {
    const { redis, prefix = 'lock', checksServer = true } = options
    this.#redis = redisDriver(redis)
    this.#prefix = prefix
    this.#channels = `${prefix}:turn:`
    this.#moreKeys = needs?.keys.map((key) => `${prefix}:${key}`) ?? []
    this.#check = new RedisCheck(this.#redis, {
      checksServer,
      onPolicy: (policy) => {
        this.#evictsExpiring = policy?.startsWith('volatile-') === true
        if (checksServer && policy === undefined) needs?.withoutInfo()
      },
    })
  }

  /** Hears the calls of the scripts for the holders of a client. */
  listen(...[client, woken]: Parameters<LockStore['listen']>): Promise<void> {
    const channel = this.#channels + encodeURI(client)
    const heard = this.#subscribed.get(channel) ?? callsFor(woken)
    this.#subscribed.set(channel, heard)
    return subscribe(this.#redis, channel, heard)
  }

  /** Hears no more calls. Other locks may go on with the same connection. */
  async close(): Promise<void> {
    await Promise.all(
      Array.from(this.#subscribed, ([channel, heard]) => unsubscribe(this.#redis, channel, heard)),
    )
  }

  async holderOf(resource: string): Promise<NamedHolder | undefined> {
    const [holder, token] = await this.run('look', {
      resource,
      holder: '',
      ttlMs: 0,
      holdersMax: 1,
    })
    return holder === undefined ? undefined : { holder: textOf(holder), token: Number(token) }
  }

  /**
   * Runs a script for a lock. Every script has the same first five values, and `values` are the
   * others. The last ones are not sent if they are the usual ones.
   */
  async run(
    script: keyof LockScripts,
    { resource, holder, ttlMs, holdersMax }: LockClaim,
    values: readonly (string | number)[] = [],
  ): Promise<readonly string[]> {
    // Lua has no text for infinity that every version reads.
    const allows = Math.min(holdersMax, Number.MAX_SAFE_INTEGER)
    const key = `${this.#prefix}:{${resource}}`
    const checking = script === 'ask' ? this.#check.before(key) : undefined
    if (checking !== undefined) await checking.catch(refused)
    const evicts = this.#evictsExpiring ? '1' : '0'
    const sent = [encodeURI(holder), String(ttlMs), String(allows), this.#channels, evicts]
    for (const value of values) sent.push(String(value))
    while (sent.at(-1) === usualValues[sent.length - 1]) sent.pop()
    const answer = await this.#redis.eval(soundScripts[script], [key, ...this.#moreKeys], sent)
    if (answer[0] === 'foreign') throw refusal(`${answer[1]}: ${foreignKey}`)
    if (answer[0] !== 'full') return wordsOf(answer)
    throw new LockError(
      'unavailable',
      `too many callers hold or want the lock of '${resource}': try again later`,
      { kind: 'exhausted' },
    )
  }
}

function refused(error: unknown): never {
  throw error instanceof DriverError
    ? storeFailure('a lock could get a second holder', error)
    : error
}

/** Reads the messages of a channel: the name of a holder, and after a handover its token and stamp. */
function callsFor(woken: Parameters<LockStore['listen']>[1]): (message: string) => void {
  return (message) => {
    const [, holder = message, token, stamp] = /^(\S+) (\d{1,16}) (\d+)$/.exec(message) ?? []
    woken(textOf(holder), stamp === undefined ? undefined : { token: Number(token), stamp })
  }
}
