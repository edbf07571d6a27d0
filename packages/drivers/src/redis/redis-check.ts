import type { RedisDriver } from './port.ts'
import { evictionRisk, reportRisks, type ServerRisk } from '../server-risks.ts'

/** A store's requirements of its Redis. No store works with an `allkeys-*` eviction policy. */
interface RedisRequirements {
  /** As in `reportRisks`. If false, the check only reads the eviction policy. */
  readonly checksServer: boolean | undefined
  /** Finds the further risks of this store, such as `persistenceRisk`. `policy` is as in `onPolicy`. */
  readonly moreRisks?: (key: string, policy: string | undefined) => Promise<readonly ServerRisk[]>
  /** Is called with the eviction policy, or `undefined` if the server forbids `INFO`. */
  readonly onPolicy?: (policy: string | undefined) => void
}

/** Reports a Redis that can lose a key. It checks once per connection, because a reconnect may reach another server. */
export class RedisCheck {
  readonly #redis: RedisDriver
  readonly #requirements: RedisRequirements
  /** `running` is `undefined` once the server has passed. */
  #last: { readonly connection: unknown; running: Promise<void> | undefined } | undefined

  constructor(redis: RedisDriver, requirements: RedisRequirements) {
    this.#redis = redis
    this.#requirements = requirements
  }

  /** The pending check that a write of this key must await, if any. Rejects with `unsupported-server`. */
  beforeWrite(key: string): Promise<void> | undefined {
    const connection = this.#redis.connection?.()
    if (this.#last !== undefined && this.#last.connection === connection) return this.#last.running
    if (this.#redis.evictionPolicy === undefined) return undefined
    const running = this.checkNow(key)
    const check = { connection, running: running as Promise<void> | undefined }
    this.#last = check
    running.then(
      () => (check.running = undefined),
      () => this.#last === check && (this.#last = undefined),
    )
    return running
  }

  /** Checks the server, ignoring any cached result. */
  async checkNow(key: string): Promise<void> {
    const { checksServer, moreRisks, onPolicy } = this.#requirements
    const policy = await this.#redis.evictionPolicy?.(key)
    onPolicy?.(policy)
    if (checksServer === false) return
    const evictions = this.#redis.evictionPolicy === undefined ? [] : evictionRisk(policy)
    const risks = [...evictions, ...((await moreRisks?.(key, policy)) ?? [])]
    reportRisks(risks, checksServer, this.#redis)
  }
}
