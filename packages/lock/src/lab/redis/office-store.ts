import type { Message, NodeId, ProcessPort } from '@lockstep/process'
import type { LockStore } from '../../core/lock-store.ts'
import { RedisLockStore } from '../../redis/redis-lock-store.ts'
import { RedlockStore } from '../../redis/redlock/redlock-store.ts'
import type { LockLabConfig } from '../config.ts'
import type { Published } from '../messages.ts'
import { redisIds } from '../participants.ts'
import { RemoteRedis } from './remote-redis.ts'

/** The connections of a box office to the Redis servers, and the store of its locks in them. */
export class OfficeStore {
  readonly store: LockStore
  readonly #servers: ReadonlyMap<NodeId, RemoteRedis>

  constructor(port: ProcessPort, config: LockLabConfig) {
    const { masters, ttlMs, waitsForReplica, masterAnswerMs = 60 } = config
    this.#servers = new Map(redisIds(masters).map((id) => [id, new RemoteRedis(port, id)] as const))
    const [redis, ...others] = [...this.#servers.values()] as [RemoteRedis, ...RemoteRedis[]]
    this.store =
      others.length === 0
        ? new RedisLockStore({ redis, replicasMin: waitsForReplica ? 1 : 0 })
        : new RedlockStore({
            masters: [redis, ...others],
            masterAnswerMs,
            ttlMsMax: ttlMs,
            clock: port,
          })
  }

  /** Dispatches a pub/sub message. */
  received(from: NodeId, message: Message): void {
    if (message.type === 'Published') this.#servers.get(from)?.published(message as Published)
  }
}
