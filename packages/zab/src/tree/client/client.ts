import type { AbortSignal, Milliseconds, NodeId, Port, Signal } from '@lockstep/process'
import { checkOptions, guarded } from '@lockstep/process/async'
import type { Encoding } from '../data.ts'
import type { Acl } from '../acl.ts'
import type { Ask, Watch } from '../messages.ts'
import type { TreeAnswer, TreeQuery, Write, Written } from '../operation.ts'
import { watchOf } from '../watch.ts'
import type { Quota, QuotaLimits, SessionId, Stat } from '../znode.ts'
import { type Listener, Listeners, type Wish } from './listeners.ts'
import { badArguments, mistakeInAsk, mistakeInOptions, withPath } from './mistakes.ts'
import {
  type CreateOptions,
  callRules,
  createRules,
  type PageOptions,
  pageRules,
  type TreeCallOptions,
  type TreeClientOptions,
  treeClientRules,
  type WatchOptions,
  watchRules,
} from './options.ts'
import { failed, failedWith, type TreeOutcome, unknown } from './outcome.ts'
import { type ChildrenPage, pageIn } from './pages.ts'
import { afterParents, ancestorsOf } from './parents.ts'
import { ClientSession } from './session.ts'
import { SubtreeRemoval } from './subtree-removal.ts'

/** How many deletes of a subtree are in flight. Other calls of the client wait behind no more than these. */
const removalsMax = 200

/** The ACL of a node. `stat.aversion` is its version. */
export interface NodeAcl {
  readonly acl: Acl
  readonly stat: Stat
}

/** A node with its data. */
export interface NodeContent {
  readonly data: string
  /** Only if the data is no text, which a ZooKeeper client can write. */
  readonly encoding?: Encoding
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
      onStateChange: guarded('onStateChange', options.onStateChange ?? nothing),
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

  /** Whether a server has said that the session expired. That is never so after `close`. */
  get hasExpired(): boolean {
    return this.#session.hasExpired
  }

  /**
   * Whether no server has answered for a whole session timeout. The client still tries, because the
   * session lives on if the ensemble itself was down.
   */
  get mayHaveExpired(): boolean {
    return this.#session.mayHaveExpired
  }

  // Writes

  /** Creates a node. The path in the answer has the number of a sequential node. */
  create(path: string, data = '', options: CreateOptions = {}): Promise<TreeOutcome<Written>> {
    const mistake = mistakeInOptions(options, createRules)
    if (mistake !== undefined) return Promise.resolve(mistake)
    const { mode = 'persistent', sequential = false, parents = false, acl, signal } = options
    const plain = { type: 'create', path, data, mode, sequential } as const
    const write = acl === undefined ? plain : { ...plain, acl }
    if (!parents || mistakeInAsk({ type: 'write', writes: [write] }) !== undefined) {
      return this.#write(write, options)
    }
    // All of them leave now, so the create keeps its place among the calls of this client.
    const ancestors = Promise.all(ancestorsOf(path).map((one) => this.create(one, '', { signal })))
    return this.#write(write, { signal }).then(async (own) => afterParents(own, await ancestors))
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

  /**
   * Deletes a node and all nodes below it, and counts them. This takes many transactions, and later calls
   * do not wait for it. If it fails halfway, the outcome has `isPartial`, and another call goes on.
   */
  deleteRecursive(path: string, options?: TreeCallOptions): Promise<TreeOutcome<number>> {
    const signal = options?.signal
    return new SubtreeRemoval({
      delete: (one) => this.delete(one, null, options),
      page: (one, after) => this.childrenPage(one, { after, limit: removalsMax, signal }),
      sync: () => this.sync(options),
    }).run(path)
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

  /** Some children, for a node that may have more than one answer holds. Each page is a read of its own. */
  childrenPage(path: string, options: PageOptions = {}): Promise<TreeOutcome<ChildrenPage>> {
    const mistake = mistakeInOptions(options, pageRules)
    if (mistake !== undefined) return Promise.resolve(mistake)
    const { after = '', limit = 1000, watch } = options
    const page = { after, limit }
    const query = { type: 'children', path, page } as const
    return this.#read(query, 'children', (answer) => pageIn(answer, page), options, watch)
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
    options: WatchOptions = {},
  ): Promise<TreeOutcome<undefined>> {
    const mistake = mistakeInOptions(options, watchRules)
    if (mistake !== undefined) return Promise.resolve(mistake)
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
    const wish = listener ? { watch: watchOf(query), listener } : undefined
    return this.#ask(
      { type: 'read', query, watch: wish !== undefined },
      type,
      valueOf,
      options,
      wish,
    )
  }

  /** The server may have set the watch of an aborted call, and must not keep it for nobody. */
  #settle(wish: Wish, outcome: TreeOutcome<unknown>): void {
    this.#listeners.settle(wish, outcome.type === 'ok')
    const isConnected = this.#session.line?.broken.aborted === false
    if (isConnected && failedWith(outcome, 'aborted') && !this.#listeners.needs(wish.watch)) {
      void this.#ask({ type: 'unwatch', watch: wish.watch }, 'written', nothing)
    }
  }

  /** Asks for an answer of one type. An answer of another type is not understood. */
  #ask<Type extends TreeAnswer['type'], Value>(
    ask: Ask,
    type: Type,
    valueOf: (answer: AnswerOf<Type>) => Value,
    options?: TreeCallOptions,
    wish?: Wish,
  ): Promise<TreeOutcome<Value>> {
    const mistake =
      wish === undefined || typeof wish.listener === 'function'
        ? mistakeInOptions(options, callRules)
        : badArguments('a watch must be a function, and the options come after it')
    if (mistake !== undefined) return Promise.resolve(mistake)
    if (wish !== undefined) this.#listeners.wish(wish)
    return new Promise((resolve) => {
      this.#session.ask(ask, options?.signal, (outcome) => {
        if (wish !== undefined) this.#settle(wish, outcome)
        if (outcome.type !== 'ok') return resolve(withPath(outcome, ask))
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
