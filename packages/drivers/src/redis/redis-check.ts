import type { RedisDriver } from './port.ts'
import { evictionRisk, refuseRisks, type ServerRisk } from '../server-risks.ts'

/** What a store needs of its Redis. No store can do with one that evicts any key. */
interface RedisNeeds {
  /** Without it the check refuses nothing, and only reads the eviction policy. */
  readonly checksServer: boolean
  /** Finds the further risks of this store, such as `persistenceRisk`. */
  readonly moreRisks?: (key: string) => Promise<readonly ServerRisk[]>
  /** Hears the eviction policy, or `undefined` if the server forbids `INFO`. It may refuse by throwing. */
  readonly onPolicy?: (policy: string | undefined) => void
}

/** Refuses a Redis that can lose a key. It asks once for each connection, because the next may lead to another server. */
export class RedisCheck {
  readonly #redis: RedisDriver
  readonly #needs: RedisNeeds
  /** `running` is `undefined` once the server has passed. */
  #last: { readonly connection: unknown; running: Promise<void> | undefined } | undefined

  constructor(redis: RedisDriver, needs: RedisNeeds) {
    this.#redis = redis
    this.#needs = needs
  }

  /** What a write of this key must wait for, if anything. Rejects with `unsupported-server`. */
  before(key: string): Promise<void> | undefined {
    const connection = this.#redis.connection?.()
    if (this.#last !== undefined && this.#last.connection === connection) return this.#last.running
    if (this.#redis.evictionPolicy === undefined) return undefined
    const running = this.now(key)
    const check = { connection, running: running as Promise<void> | undefined }
    this.#last = check
    running.then(
      () => (check.running = undefined),
      () => this.#last === check && (this.#last = undefined),
    )
    return running
  }

  /** Asks the server anew. */
  async now(key: string): Promise<void> {
    const { checksServer, moreRisks, onPolicy } = this.#needs
    const policy = await this.#redis.evictionPolicy?.(key)
    onPolicy?.(policy)
    if (!checksServer) return
    refuseRisks([...evictionRisk(policy), ...((await moreRisks?.(key)) ?? [])])
  }
}
