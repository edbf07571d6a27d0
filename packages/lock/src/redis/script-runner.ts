import { DriverError, type RedisClient, type RedisDriver, redisDriver } from '@lockstep/drivers'
import { RedisCheck, type ServerRisk } from '@lockstep/drivers/internal'
import { LockError, permanentFailure, storeFailure } from '../core/lock-error.ts'
import { type LockClaim, type LockStore } from '../core/lock-store.ts'
import { decodeName } from '../queue/names.ts'
import { foreignKeyRemedy } from '../core/permanent-failures.ts'
import { type LockScripts, soundScripts, defaultArguments, replyFields } from './scripts.ts'
import { subscribe, unsubscribe } from './subscriptions.ts'

/** Where the scripts run, and how their keys are named. */
export interface ScriptRunnerOptions {
  /** A client of `ioredis` or `redis` (node-redis). It stays open when the locks are closed. */
  readonly redis: RedisClient
  /** The prefix of all keys and channels. `lock` by default. */
  readonly prefix?: string
  /**
   * True refuses a server that could lose a held lock unnoticed: one that evicts any key when it is full
   * (`allkeys-*`), or a master of Redlock that does not allow `INFO`. False accepts it, and by default it causes
   * one warning.
   */
  readonly checksServer?: boolean
}

/** The acquisition that has a lock in one server. */
export interface NamedHolder {
  readonly holder: string
  readonly token: number
}

/** The extra requirements of a Redlock master. */
export interface MasterRequirements {
  /** The further keys of each script, without the prefix. */
  readonly keys: readonly string[]
  /** The risk of a server that forbids `INFO`. */
  readonly withoutInfo: ServerRisk
}

/** Runs the scripts of the locks in one Redis server. */
export class ScriptRunner {
  readonly #redis: RedisDriver
  readonly #prefix: string
  /** The prefix of each client's channel. */
  readonly #channels: string
  readonly #moreKeys: readonly string[]
  readonly #check: RedisCheck
  /** Whether Redis evicts keys that have a time to live. */
  #evictsExpiring = false
  readonly #subscribed = new Map<string, (message: string) => void>()

  constructor(options: ScriptRunnerOptions, requirements?: MasterRequirements) {
    const { redis, prefix = 'lock', checksServer } = options
    this.#redis = redisDriver(redis)
    this.#prefix = prefix
    this.#channels = `${prefix}:turn:`
    this.#moreKeys = requirements?.keys.map((key) => `${prefix}:${key}`) ?? []
    this.#check = new RedisCheck(this.#redis, {
      checksServer,
      onPolicy: (policy) => {
        this.#evictsExpiring = policy?.startsWith('volatile-') === true
      },
      moreRisks: async (_key, policy) =>
        policy === undefined && requirements !== undefined ? [requirements.withoutInfo] : [],
    })
  }

  /** Subscribes to the scripts' notifications for a client's holders. */
  listen(...[client, onWake]: Parameters<LockStore['listen']>): Promise<void> {
    const channel = this.#channels + encodeURI(client)
    const listener = this.#subscribed.get(channel) ?? notificationHandler(onWake)
    this.#subscribed.set(channel, listener)
    return subscribe(this.#redis, channel, listener)
  }

  /** Unsubscribes. Other locks may keep using the same connection. */
  async close(): Promise<void> {
    await Promise.all(
      Array.from(this.#subscribed, ([channel, listener]) =>
        unsubscribe(this.#redis, channel, listener),
      ),
    )
  }

  async holderOf(resource: string): Promise<NamedHolder | undefined> {
    const [holder, token] = await this.run('look', {
      resource,
      holder: '',
      ttlMs: 0,
      holdersMax: 1,
    })
    return holder === undefined ? undefined : { holder: decodeName(holder), token: Number(token) }
  }

  /** Runs a lock script. `values` follow the five common arguments, and trailing defaults are omitted. */
  async run(
    script: keyof LockScripts,
    { resource, holder, ttlMs, holdersMax }: LockClaim,
    values: readonly (string | number)[] = [],
  ): Promise<readonly string[]> {
    // Lua has no literal for infinity that every version reads.
    const allows = Math.min(holdersMax, Number.MAX_SAFE_INTEGER)
    const key = `${this.#prefix}:{${resource}}`
    const checking = script === 'ask' ? this.#check.beforeWrite(key) : undefined
    if (checking !== undefined) await checking.catch(refused)
    const evicts = this.#evictsExpiring ? '1' : '0'
    const sent = [encodeURI(holder), String(ttlMs), String(allows), this.#channels, evicts]
    for (const value of values) sent.push(String(value))
    while (sent.at(-1) === defaultArguments[sent.length - 1]) sent.pop()
    const reply = await this.#redis.eval(soundScripts[script], [key, ...this.#moreKeys], sent)
    if (reply[0] === 'foreign') throw permanentFailure(`${reply[1]}: ${foreignKeyRemedy}`)
    if (reply[0] !== 'full') return replyFields(reply)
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

/** Parses the messages of a channel: the name of a holder, and after a handover its token and stamp. */
function notificationHandler(
  onWake: Parameters<LockStore['listen']>[1],
): (message: string) => void {
  return (message) => {
    const [, holder = message, token, stamp] = /^(\S+) (\d{1,16}) (\d+)$/.exec(message) ?? []
    onWake(decodeName(holder), stamp === undefined ? undefined : { token: Number(token), stamp })
  }
}
