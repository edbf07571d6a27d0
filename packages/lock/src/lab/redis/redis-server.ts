import type {
  Context,
  Message,
  Milliseconds,
  NodeId,
  Process,
  RecoveredState,
} from '@lockstep/process'
import type { LockScripts } from '../../redis/scripts.ts'
import type { Copy, Eval, Evaled, Published, Subscribed, Waited } from '../messages.ts'
import { isRedisRequest } from '../request-schemas.ts'
import { Copies } from './copies.ts'
import type { KeyState } from './redis-data.ts'
import { type ShownLock, shownLocks } from './shown-locks.ts'
import { SimRedis } from './sim-redis.ts'

/** The log is replaced by a snapshot after as many entries. */
const entriesMax = 1_000

/** What a server was started with, and how it follows the rules. */
export interface RedisSettings {
  readonly scripts: LockScripts
  /**
   * Whether the disk has the changed keys of every script. The server then answers once they are
   * durable, as with `appendfsync always`. Otherwise it forgets everything in a crash.
   */
  readonly isDurable: boolean
  /** Gets a copy of all data after each change. The server does not wait for it. */
  readonly replica: NodeId | undefined
}

/** What an operator sets on a new master of Redlock: there are no locks from before. */
const founded: KeyState = {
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
  readonly #copies = new Copies()

  constructor(
    context: Context<Message, readonly KeyState[], readonly KeyState[]>,
    settings: RedisSettings,
  ) {
    this.#context = context
    this.#settings = settings
    this.#redis = new SimRedis(() => context.wall(), context.incarnation)
  }

  start({ snapshot, entries }: RecoveredState<readonly KeyState[], readonly KeyState[]>): void {
    if (this.#context.incarnation === 1) this.#redis.restore([founded])
    this.#redis.restore(snapshot ?? [])
    for (const changes of entries) this.#redis.restore(changes)
  }

  receive(from: NodeId, message: Message): void {
    if (!isRedisRequest(message)) return
    if (message.type === 'Eval') return this.#eval(from, message)
    if (message.type === 'Wait') this.#copies.wait(from, message.id)
    if (message.type === 'Copied' && message.run === this.#run) this.#copies.copied(message.number)
    for (const { client, id: re } of this.#copies.takeDone()) {
      const waited: Waited = { type: 'Waited', re }
      this.#context.send(client, waited)
    }
    if (message.type !== 'Subscribe') return
    this.#channels.set(from, message.channel)
    const subscribed: Subscribed = { type: 'Subscribed', re: message.id, run: this.#run }
    this.#context.send(from, subscribed)
  }

  timeout(): void {
    // It sets none: a key ends when somebody asks for it and its time is over.
  }

  view(): RedisView {
    const locks = shownLocks(this.#redis.all(), this.#context.wall())
    return { is: 'redis', locks, isDurable: this.#settings.isDurable, ttlMs: this.#ttlMs }
  }

  /** Each server process has another number. */
  get #run(): number {
    return this.#context.incarnation
  }

  #eval(from: NodeId, { id, script, keys, values }: Eval): void {
    const { scripts, isDurable, replica } = this.#settings
    const { answer, changes, published } = this.#redis.eval(scripts[script], keys, values)
    if (script === 'ask') this.#ttlMs = Number(values[1])
    if (isDurable && changes.length > 0) this.#keep(changes)
    if (replica !== undefined && changes.length > 0) {
      const number = this.#copies.next()
      const copy: Copy = { type: 'Copy', run: this.#run, number, states: this.#redis.all() }
      this.#context.send(replica, copy)
    }
    for (const { channel, text } of published) {
      const message: Published = { type: 'Published', channel, text }
      for (const [client, own] of this.#channels) {
        if (own === channel) this.#context.sendOnceSynced(client, message)
      }
    }
    const evaled: Evaled = { type: 'Evaled', re: id, answer, run: this.#run }
    this.#context.sendOnceSynced(from, evaled)
  }

  #keep(changes: readonly KeyState[]): void {
    const position = this.#context.append(changes)
    if (++this.#entries < entriesMax) return
    this.#entries = 0
    this.#context.compact(this.#redis.all(), position + 1)
  }
}

/** How Redis stands, for people. */
export interface RedisView {
  readonly is: 'redis'
  readonly locks: readonly ShownLock[]
  readonly isDurable: boolean
  /** The time to live of the latest request. */
  readonly ttlMs?: Milliseconds | undefined
}
