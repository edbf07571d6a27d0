import type { AbortSignal, Milliseconds, NodeId, Port, Signal } from '@lockstep/process'
import {
  checkOptions,
  guarded,
  option,
  type OptionRule,
  type OptionRules,
} from '@lockstep/process/async'
import { type Check, passes } from '@lockstep/process/validation'
import { type Acl, entriesMax } from '../acl.ts'
import { credentials, secret } from '../format.ts'
import type { Ask, Watch } from '../messages.ts'
import type { Mode, TreeAnswer, TreeQuery, Write, Written } from '../operation.ts'
import { watchOf } from '../watch.ts'
import type { Quota, QuotaLimits, SessionId, Stat } from '../znode.ts'
import { type Listener, Listeners, type Wish } from './listeners.ts'
import { failed, type TreeOutcome, unknown } from './outcome.ts'
import { ClientSession } from './session.ts'

/** The servers that a client may use, and how patient it is. */
export interface TreeClientOptions {
  /** The client begins with the first one. Give each client another order, so that the servers share the work. */
  readonly nodes: readonly NodeId[]
  /** The session ends when no server hears of the client for so long. 10 seconds by default. */
  readonly sessionTimeoutMs?: Milliseconds
  /** How long an operation may take, with all attempts. 10 seconds by default. */
  readonly timeoutMs?: Milliseconds
  /** How long the client waits for one answer. 1000 by default. */
  readonly attemptTimeoutMs?: Milliseconds
  /** Whoever knows this text can take the session over. Drawn from the port if it is missing. */
  readonly secret?: string
  /** The identities of the client for ACLs. Each credential is `user:password`. */
  readonly credentials?: readonly string[]
  /** Once this is aborted, all calls end and the client sends nothing more. Its session ends by itself. */
  readonly signal?: Signal
  /** Gets what a listener throws. By default the error becomes an unhandled rejection. */
  readonly onError?: (error: unknown) => void
}

const time: OptionRule = option.duration({ min: 1, max: Number.MAX_SAFE_INTEGER })

/** The rule for an option that servers check too. */
function asOnWire(check: Check, expected: string): OptionRule {
  return (value) => (value === undefined || passes(check, value) ? undefined : expected)
}

/** The rules for the options of a client. */
export const treeClientRules: OptionRules<TreeClientOptions> = {
  nodes: option.required(option.list),
  sessionTimeoutMs: time,
  timeoutMs: time,
  attemptTimeoutMs: time,
  secret: asOnWire(secret, 'a string of 1 to 256 characters'),
  credentials: asOnWire(
    credentials,
    `at most ${entriesMax} of user:password, with only letters, digits and _.@- in the user`,
  ),
  signal: option.having('addEventListener'),
  onError: option.callback,
}

/** The limits of one call. */
export interface TreeCallOptions {
  /** Ends the call at once: with `unknown` if a write has left, and otherwise with `aborted`. */
  readonly signal?: Signal | undefined
}

/** How a node is created. */
export interface CreateOptions extends TreeCallOptions {
  /** `openAcl` by default, whatever the parent has. */
  readonly acl?: Acl
  /** `persistent` by default. */
  readonly mode?: Mode
  /** Adds a number to the path that no other child of this parent ever had. */
  readonly sequential?: boolean
}

/** The ACL of a node. `stat.aversion` is its version. */
export interface NodeAcl {
  readonly acl: Acl
  readonly stat: Stat
}

/** A node with its data. */
export interface NodeContent {
  readonly data: string
  readonly stat: Stat
}

/**
 * A client of the tree. It has one session and uses one server at a time. When that server is gone, the
 * session goes on at another one, with its ephemeral nodes and watches.
 *
 * Operations take effect in the order of the calls, and need not wait for each other. Only a read that
 * lost its answer is repeated, and may then see later writes. No method rejects.
 */
export class TreeClient {
  readonly #listeners: Listeners
  readonly #session: ClientSession

  /** @throws {InvalidOptionError} when the options cannot work. */
  constructor(port: Port, options: TreeClientOptions) {
    checkOptions(options, treeClientRules)
    const { signal, onError = (thrown) => void Promise.reject(thrown) } = options
    const settings = {
      nodes: options.nodes,
      sessionTimeoutMs: options.sessionTimeoutMs ?? 10_000,
      timeoutMs: options.timeoutMs ?? 10_000,
      attemptTimeoutMs: options.attemptTimeoutMs ?? 1000,
      secret: options.secret ?? `${port.random('secret')} ${port.random('secret')}`,
      credentials: options.credentials ?? [],
    }
    this.#listeners = new Listeners(guarded('onError', onError))
    this.#session = new ClientSession(port, settings, this.#listeners)
    const abort = (): void => this.#session.end(failed('aborted'))
    signal?.addEventListener('abort', abort)
    this.#session.ended.addEventListener('abort', () => signal?.removeEventListener('abort', abort))
    if (signal?.aborted === true) abort()
  }

  /** The name of the session; `undefined` before the first answer of a server. */
  get session(): SessionId | undefined {
    return this.#session.id
  }

  /** The timeout that the servers granted; `undefined` before the first answer of a server. */
  get sessionTimeoutMs(): Milliseconds | undefined {
    return this.#session.line?.sessionTimeoutMs
  }

  /** The server that the client uses now, or used last. */
  get server(): NodeId | undefined {
    return this.#session.line?.node
  }

  /** Aborted when the client knows that its session is over. The reason is a `TreeError`. */
  get ended(): AbortSignal & Signal {
    return this.#session.ended.signal
  }

  /**
   * Aborted when the client leaves its present server; `undefined` before the first one. The session
   * may then expire, and a client that reaches no server does not hear of that.
   */
  get disconnected(): (AbortSignal & Signal) | undefined {
    return this.#session.line?.broken.signal
  }

  // Writes

  /** Creates a node. The path in the answer has the number of a sequential node. */
  create(path: string, data = '', options: CreateOptions = {}): Promise<TreeOutcome<Written>> {
    const { mode = 'persistent', sequential = false, acl } = options
    const write = { type: 'create', path, data, mode, sequential } as const
    return this.#write(acl === undefined ? write : { ...write, acl }, options)
  }

  /** Writes the data of a node. With a version, the node must have that one. */
  set(
    path: string,
    data: string,
    version: number | null = null,
    options?: TreeCallOptions,
  ): Promise<TreeOutcome<Written>> {
    return this.#write({ type: 'set', path, data, version }, options)
  }

  /** Deletes a node without children. */
  delete(
    path: string,
    version: number | null = null,
    options?: TreeCallOptions,
  ): Promise<TreeOutcome<Written>> {
    return this.#write({ type: 'delete', path, version }, options)
  }

  /** Replaces the ACL of a node. With a version, the node must have that `aversion`. */
  setAcl(
    path: string,
    acl: Acl,
    version: number | null = null,
    options?: TreeCallOptions,
  ): Promise<TreeOutcome<Written>> {
    return this.#write({ type: 'set-acl', path, acl, version }, options)
  }

  /**
   * Bounds a node together with all nodes below it; `null` removes the quota. The client needs the
   * permission `admin` of the parent. The leader counts the subtree once, and does nothing else meanwhile.
   */
  setQuota(
    path: string,
    limits: QuotaLimits | null,
    options?: TreeCallOptions,
  ): Promise<TreeOutcome<Written>> {
    return this.#write({ type: 'set-quota', path, limits }, options)
  }

  /** Does up to 1000 writes in one transaction, or none of them. */
  multi(
    writes: readonly Write[],
    options?: TreeCallOptions,
  ): Promise<TreeOutcome<readonly Written[]>> {
    return this.#ask({ type: 'write', writes }, 'written', ({ results }) => results, options)
  }

  // Reads

  /**
   * The data of a node, as the client's server knows it. The state may be older than that of other
   * servers. It is never older than what this client has seen. `watch` hears of the next change.
   */
  get(
    path: string,
    watch?: Listener,
    options?: TreeCallOptions,
  ): Promise<TreeOutcome<NodeContent>> {
    return this.#read({ type: 'get', path }, 'node', (node) => node, options, watch)
  }

  /** What is known of a node, whatever its ACL says; `null` if there is none. `watch` hears when this changes. */
  exists(
    path: string,
    watch?: Listener,
    options?: TreeCallOptions,
  ): Promise<TreeOutcome<Stat | null>> {
    return this.#read({ type: 'exists', path }, 'stat', ({ stat }) => stat, options, watch)
  }

  /** The names of the children in the order of the alphabet. `watch` hears when there are others. */
  children(
    path: string,
    watch?: Listener,
    options?: TreeCallOptions,
  ): Promise<TreeOutcome<readonly string[]>> {
    return this.#read({ type: 'children', path }, 'children', ({ names }) => names, options, watch)
  }

  /** The ACL of a node. A client without the permission `admin` sees each digest as `user:x`. */
  getAcl(path: string, options?: TreeCallOptions): Promise<TreeOutcome<NodeAcl>> {
    return this.#read({ type: 'acl', path }, 'acl', ({ acl, stat }) => ({ acl, stat }), options)
  }

  /** The quota of a node with its usage; `null` if the node itself has none. */
  getQuota(path: string, options?: TreeCallOptions): Promise<TreeOutcome<Quota | null>> {
    return this.#read({ type: 'quota', path }, 'quota', ({ quota }) => quota, options)
  }

  /**
   * The data of a node in the newest state. The answer sees every write that was answered before, to any
   * client. It costs as much as a write.
   */
  getLatest(path: string, options?: TreeCallOptions): Promise<TreeOutcome<NodeContent>> {
    return this.#ask(
      { type: 'read-latest', query: { type: 'get', path } },
      'node',
      (node) => node,
      options,
    )
  }

  /**
   * Waits until the client's server has everything that the leader knows of. A read after this is fresh.
   * There is one exception, which ZooKeeper has too: a leader that was just deposed, and does not know it,
   * also answers. `getLatest` has no such exception.
   */
  sync(options?: TreeCallOptions): Promise<TreeOutcome<undefined>> {
    return this.#ask({ type: 'sync' }, 'written', nothing, options)
  }

  // Watches

  /**
   * Hears of every change of a node and of its children, until `unwatch`. With `recursive`, the listener
   * hears of the node and of all nodes below it. No watch hears of a node that the client may not read.
   */
  watch(
    path: string,
    listener: Listener,
    options: TreeCallOptions & { readonly recursive?: boolean } = {},
  ): Promise<TreeOutcome<undefined>> {
    const watch: Watch = { kind: options.recursive === true ? 'recursive' : 'persistent', path }
    return this.#ask({ type: 'watch', watch }, 'written', nothing, options, { watch, listener })
  }

  /** The listener hears of nothing more. */
  async unwatch(listener: Listener): Promise<void> {
    const unused = this.#listeners.remove(listener)
    await Promise.all(
      unused.map((watch) => this.#ask({ type: 'unwatch', watch }, 'written', nothing)),
    )
  }

  /** Ends the session, after all earlier calls. Its ephemeral nodes disappear at once. */
  async close(): Promise<void> {
    if (this.#session.isInUse) await this.#ask({ type: 'close' }, 'closed', nothing)
    this.#session.end(failed('session-expired'))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  // Requests

  #write(write: Write, options: TreeCallOptions | undefined): Promise<TreeOutcome<Written>> {
    return this.#ask(
      { type: 'write', writes: [write] },
      'written',
      ({ results }) => results[0] as Written,
      options,
    )
  }

  #read<Type extends TreeAnswer['type'], Value>(
    query: TreeQuery,
    type: Type,
    valueOf: (answer: AnswerOf<Type>) => Value,
    options?: TreeCallOptions,
    listener?: Listener,
  ): Promise<TreeOutcome<Value>> {
    const wish = listener && { watch: watchOf(query), listener }
    return this.#ask(
      { type: 'read', query, watch: wish !== undefined },
      type,
      valueOf,
      options,
      wish,
    )
  }

  /** Asks for an answer of one type. An answer of another type is not understood. */
  #ask<Type extends TreeAnswer['type'], Value>(
    ask: Ask,
    type: Type,
    valueOf: (answer: AnswerOf<Type>) => Value,
    options?: TreeCallOptions,
    wish?: Wish,
  ): Promise<TreeOutcome<Value>> {
    if (wish !== undefined) this.#listeners.wish(wish)
    return new Promise((resolve) => {
      this.#session.ask(ask, options?.signal, (outcome) => {
        if (wish !== undefined) this.#listeners.settle(wish, outcome.type === 'ok')
        if (outcome.type !== 'ok') return resolve(outcome)
        const { value, zxid } = outcome
        resolve(
          value.type === type
            ? { type: 'ok', value: valueOf(value as AnswerOf<Type>), zxid }
            : unknown,
        )
      })
    })
  }
}

type AnswerOf<Type> = Extract<TreeAnswer, { readonly type: Type }>

const nothing = (): undefined => undefined
