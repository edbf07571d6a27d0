import type {
  Context,
  Message,
  Milliseconds,
  NodeId,
  Process,
  RecoveredState,
} from '@lockstep/process'
import type { LockScripts } from '../../redis/scripts.ts'
import type { Copy, Eval, EvalReply, Published, Subscribed, Waited } from '../messages.ts'
import { isRedisRequest } from '../request-schemas.ts'
import { ReplicationTracker } from './replication-tracker.ts'
import type { KeyState } from './redis-data.ts'
import { type LockView, lockViews } from './lock-views.ts'
import { SimRedis } from './sim-redis.ts'

/** The log is replaced by a snapshot after this many entries. */
const entriesMax = 1_000

/** A server's configuration and scripts. */
export interface RedisSettings {
  readonly scripts: LockScripts
  /**
   * Whether every script's changes are persisted. The server then responds once they are durable, as with
   * `appendfsync always`. Otherwise it forgets everything in a crash.
   */
  readonly isDurable: boolean
  /** Gets a copy of all data after each change. The server does not wait for it. */
  readonly replica: NodeId | undefined
}

/** The key that an operator sets on a new Redlock master, to declare that it has no earlier locks. */
const bootstrapKey: KeyState = {
  key: 'lock:since',
  text: '0',
  untilMs: null,
}

/** A Redis server that runs the scripts of the locks. */
export class RedisServer implements Process<Message, readonly KeyState[], readonly KeyState[]> {
  readonly #context: Context<Message, readonly KeyState[], readonly KeyState[]>
  readonly #settings: RedisSettings
  readonly #redis: SimRedis
  /** The channel of each client that has one. */
  readonly #channels = new Map<NodeId, string>()
  #entries = 0
  #ttlMs: Milliseconds | undefined
  readonly #replication = new ReplicationTracker()

  constructor(
    context: Context<Message, readonly KeyState[], readonly KeyState[]>,
    settings: RedisSettings,
  ) {
    this.#context = context
    this.#settings = settings
    this.#redis = new SimRedis(() => context.wall(), context.incarnation)
  }

  start({ snapshot, entries }: RecoveredState<readonly KeyState[], readonly KeyState[]>): void {
    if (this.#context.incarnation === 1) this.#redis.restore([bootstrapKey])
    this.#redis.restore(snapshot ?? [])
    for (const changes of entries) this.#redis.restore(changes)
  }

  receive(from: NodeId, message: Message): void {
    if (!isRedisRequest(message)) return
    if (message.type === 'Eval') return this.#eval(from, message)
    if (message.type === 'Wait') this.#replication.wait(from, message.id)
    if (message.type === 'Copied' && message.run === this.#run)
      this.#replication.acknowledge(message.number)
    for (const { client, id: re } of this.#replication.takeDone()) {
      const waited: Waited = { type: 'Waited', re }
      this.#context.send(client, waited)
    }
    if (message.type !== 'Subscribe') return
    this.#channels.set(from, message.channel)
    const subscribed: Subscribed = { type: 'Subscribed', re: message.id, run: this.#run }
    this.#context.send(from, subscribed)
  }

  timeout(): void {
    // No timers: keys expire lazily.
  }

  view(): RedisView {
    const locks = lockViews(this.#redis.all(), this.#context.wall())
    return { is: 'redis', locks, isDurable: this.#settings.isDurable, ttlMs: this.#ttlMs }
  }

  /** The server's `run_id`, which changes at each restart. */
  get #run(): number {
    return this.#context.incarnation
  }

  #eval(from: NodeId, { id, script, keys, values }: Eval): void {
    const { scripts, isDurable, replica } = this.#settings
    const { answer, changes, published } = this.#redis.eval(scripts[script], keys, values)
    if (script === 'ask') this.#ttlMs = Number(values[1])
    if (isDurable && changes.length > 0) this.#persist(changes)
    if (replica !== undefined && changes.length > 0) {
      const number = this.#replication.next()
      const copy: Copy = { type: 'Copy', run: this.#run, number, states: this.#redis.all() }
      this.#context.send(replica, copy)
    }
    for (const { channel, text } of published) {
      const message: Published = { type: 'Published', channel, text }
      for (const [client, own] of this.#channels) {
        if (own === channel) this.#context.sendOnceSynced(client, message)
      }
    }
    const evalReply: EvalReply = { type: 'Evaled', re: id, answer, run: this.#run }
    this.#context.sendOnceSynced(from, evalReply)
  }

  #persist(changes: readonly KeyState[]): void {
    const position = this.#context.append(changes)
    if (++this.#entries < entriesMax) return
    this.#entries = 0
    this.#context.compact(this.#redis.all(), position + 1)
  }
}

/** Redis's displayed state. */
export interface RedisView {
  readonly is: 'redis'
  readonly locks: readonly LockView[]
  readonly isDurable: boolean
  /** The time to live of the latest request. */
  readonly ttlMs?: Milliseconds | undefined
}
