import type { Milliseconds, NodeId } from '@lockstep/process'
import { InvalidOptionError, mistakeIn } from '@lockstep/process/async'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { isText } from '@lockstep/process/validation'
import {
  type CallOptions,
  type ChangeOptions,
  countdown,
  type ReadOptions,
} from '../../core/client/call-options.ts'
import type { MembershipOutcome } from '../../core/client/membership-outcome.ts'
import { type FailureCode, failed, type Outcome } from '../../core/client/outcome.ts'
import type { Configuration, MembershipChange } from '../../core/configuration.ts'
import type { KeyValue, Revision } from '../key-value.ts'
import type {
  AnswerTo,
  DeleteOptions,
  DeleteRangeResult,
  PutOptions,
  PutResult,
  RangeOp,
  RangeOptions,
  RangeResult,
  StoreOp,
  TimeToLive,
  TxnOp,
  TxnResult,
  TxnStep,
  TxnStepResult,
} from '../operation.ts'
import { everyKey, type KeyRange } from '../range.ts'
import { isOperation } from '../well-formed.ts'
import { bytesOfText, type TextOrBytes, toStoredValue } from './bytes.ts'
import type { StoreConnection } from './connection.ts'
import { Namespace } from './namespace.ts'
import { callRules, watchRules } from './option-rules.ts'
import { toOutcome, emptyKey, mismatched, type StoreOutcome } from './outcome.ts'
import type { WatchAnswer, WatchOptions } from './watch-poller.ts'
import { wholeRange } from './whole-range.ts'

/** Options of a lease grant. */
export interface GrantOptions extends CallOptions {
  /** The id of the lease. The store chooses one if not given. */
  readonly id?: number
}

/** The ID and granted TTL of a new lease. */
export interface Grant {
  readonly lease: number
  readonly ttlMs: Milliseconds
}

type ResultOf<Step extends TxnStep> = Extract<TxnStepResult, Pick<Step, 'type'>>

const nothing = (): undefined => undefined
const identity = <Response>(response: Response): Response => response

/** The calls of `StoreClient`, returning outcomes instead of rejecting. They are documented there. */
export class TryStoreClient {
  readonly #connection: StoreConnection
  readonly #namespace: Namespace | undefined

  constructor(connection: StoreConnection, namespace?: Namespace) {
    this.#connection = connection
    this.#namespace = namespace
  }

  namespace(prefix: string): TryStoreClient {
    if (!isText(prefix) || prefix === '')
      throw new InvalidOptionError('a prefix must be well-formed Unicode, and not empty')
    return new TryStoreClient(
      this.#connection,
      new Namespace((this.#namespace?.prefix ?? '') + prefix),
    )
  }

  get(key: string, options?: ReadOptions): Promise<StoreOutcome<string | null>> {
    return this.#execute({ type: 'get', key }, options, ({ value }) => value)
  }

  async getBytes(key: string, options?: ReadOptions): Promise<StoreOutcome<Uint8Array | null>> {
    const outcome = await this.get(key, options)
    if (outcome.type !== 'ok') return outcome
    const value = outcome.value === null ? null : bytesOfText(outcome.value)
    if (value !== undefined) return { type: 'ok', value }
    return failed('malformed', 'the value was not written as bytes: read it with get')
  }

  put(key: string, value: TextOrBytes): Promise<StoreOutcome<undefined>>
  put(
    key: string,
    value: TextOrBytes | undefined,
    options: PutOptions & CallOptions,
  ): Promise<StoreOutcome<PutResult>>
  put(
    key: string,
    value: TextOrBytes | undefined,
    options?: PutOptions & CallOptions,
  ): Promise<StoreOutcome<PutResult | undefined>> {
    if (value === undefined && options?.ignoreValue !== true)
      return Promise.resolve(failed('malformed', 'a put needs a value, or ignoreValue'))
    if (options === undefined)
      return this.#execute(
        { type: 'put', key, value: toStoredValue(value as TextOrBytes) },
        options,
        nothing,
      )
    const { signal, timeoutMs, ...rest } = options
    const given = value === undefined ? {} : { value: toStoredValue(value) }
    return this.#step({ type: 'put', key, ...given, ...rest }, { signal, timeoutMs })
  }

  delete(key: string, options?: CallOptions): Promise<StoreOutcome<boolean>> {
    return this.#execute({ type: 'delete', key }, options, ({ existed }) => existed)
  }

  deleteRange(
    range: KeyRange,
    options?: DeleteOptions & CallOptions,
  ): Promise<StoreOutcome<DeleteRangeResult>> {
    const { signal, timeoutMs, ...rest } = options ?? {}
    return this.#step({ type: 'delete-range', ...range, ...rest }, { signal, timeoutMs })
  }

  cas(
    key: string,
    from: TextOrBytes | null,
    to: TextOrBytes,
    options?: CallOptions,
  ): Promise<StoreOutcome<boolean>> {
    const op = { type: 'cas', key, from: toStoredValue(from), to: toStoredValue(to) } as const
    return this.#execute(op, options, ({ swapped }) => swapped)
  }

  increment(key: string, by = 1, options?: CallOptions): Promise<StoreOutcome<number>> {
    return this.#execute({ type: 'increment', key, by }, options, ({ count }) => count)
  }

  range(range: KeyRange, options?: RangeOptions & ReadOptions): Promise<StoreOutcome<RangeResult>> {
    const { signal, timeoutMs, from, ...rest } = options ?? {}
    return this.operate({ type: 'range', ...range, ...rest }, { signal, timeoutMs, from })
  }

  /** Ends after the last page, or after a failure. */
  async *parts(
    range: KeyRange,
    options: Pick<RangeOptions, 'revision'> & CallOptions = {},
  ): AsyncGenerator<StoreOutcome<RangeResult>, void, undefined> {
    const { signal, timeoutMs, ...rest } = options
    let op: RangeOp = { type: 'range', ...range, ...rest }
    for (;;) {
      const page: StoreOutcome<RangeResult> = await this.#execute(
        op,
        { signal, timeoutMs },
        identity,
      )
      yield page
      if (page.type !== 'ok' || page.value.next === undefined) return
      op = { ...op, key: page.value.next, revision: op.revision ?? page.value.revision }
    }
  }

  keyValue(key: string, options?: ReadOptions): Promise<StoreOutcome<KeyValue | null>> {
    return this.#execute({ type: 'range', key }, options, ({ kvs }) => kvs[0] ?? null)
  }

  txn(txn: Partial<Omit<TxnOp, 'type'>>, options?: CallOptions): Promise<StoreOutcome<TxnResult>> {
    const { compare = [], success = [], failure = [] } = txn
    // A misspelt field stays in the operation and is refused. Without it, a condition could be lost.
    return this.operate({ type: 'txn', ...txn, compare, success, failure }, options)
  }

  compact(revision: Revision, options?: CallOptions): Promise<StoreOutcome<undefined>> {
    return this.#execute({ type: 'compact', revision }, options, nothing)
  }

  grant(ttlMs: Milliseconds, options?: GrantOptions): Promise<StoreOutcome<Grant>> {
    warnOfMisspelling(options, ['id'])
    const op = { type: 'grant', lease: options?.id ?? 0, ttlMs } as const
    return this.#execute(op, options, (granted) => ({ lease: granted.lease, ttlMs: granted.ttlMs }))
  }

  revoke(lease: number, options?: CallOptions): Promise<StoreOutcome<undefined>> {
    return this.#execute({ type: 'revoke', lease }, options, nothing)
  }

  keepAlive(lease: number, options?: CallOptions): Promise<StoreOutcome<Milliseconds>> {
    return this.#execute({ type: 'keep-alive', lease }, options, ({ ttlMs }) => ttlMs)
  }

  timeToLive(
    lease: number,
    options?: { readonly keys?: boolean } & CallOptions,
  ): Promise<StoreOutcome<TimeToLive>> {
    warnOfMisspelling(options, ['keys'])
    return this.operate({ type: 'time-to-live', lease, keys: options?.keys ?? false }, options)
  }

  leases(options?: CallOptions): Promise<StoreOutcome<readonly number[]>> {
    return this.#execute({ type: 'leases' }, options, ({ leases }) => leases)
  }

  operate<Op extends StoreOp>(
    op: Op,
    options?: ReadOptions,
  ): Promise<StoreOutcome<AnswerTo[Op['type']]>> {
    if (op.type !== 'range') return this.#execute(op, options, identity)
    const left = countdown(options ?? {}, this.#connection.port)
    // Another node may not know the revision of the first page yet, so a later page is never stale.
    const from = options?.from === undefined ? undefined : 'any'
    const fetchPage = (page: RangeOp): Promise<StoreOutcome<RangeResult>> =>
      this.#execute(page, page === op ? options : { ...left(), from }, identity)
    return wholeRange(op, fetchPage) as Promise<StoreOutcome<AnswerTo[Op['type']]>>
  }

  /** Ends after a response of the type `compacted` or `refused`. */
  async *watch(
    range: KeyRange,
    options: WatchOptions = {},
  ): AsyncGenerator<WatchAnswer, void, undefined> {
    const problem = mistakeIn(options, watchRules)
    if (problem !== undefined) {
      yield { type: 'refused', text: problem }
      return
    }
    const namespace = this.#namespace
    // A watch may begin at the empty key, which lies before the namespace.
    const watched =
      range.key === '' && range.end !== undefined ? { ...range, key: everyKey.key } : range
    for await (const response of this.#connection.watch(
      namespace?.range(watched) ?? range,
      options,
    )) {
      if (namespace === undefined || response.type !== 'events') yield response
      else yield { ...response, events: response.events.map((event) => namespace.event(event)) }
    }
  }

  transferLeadership(
    to: NodeId,
    options?: CallOptions,
  ): Promise<Outcome<undefined, FailureCode | 'unknown-member'>> {
    return this.#connection.client.transferLeadership(to, options)
  }

  changeMembership(change: MembershipChange, options?: ChangeOptions): Promise<MembershipOutcome> {
    return this.#connection.client.changeMembership(change, options)
  }

  members(options?: CallOptions): Promise<Outcome<Configuration>> {
    return this.#connection.client.members(options)
  }

  async #execute<Op extends StoreOp, Value>(
    op: Op,
    options: ReadOptions | undefined,
    pick: (response: AnswerTo[Op['type']]) => Value,
  ): Promise<StoreOutcome<Value>> {
    if ('key' in op && op.key === '') return emptyKey
    const problem = options ? mistakeIn(options, callRules) : undefined
    if (problem !== undefined) return failed('malformed', problem)
    const namespace = this.#namespace
    // Prefixing would coerce any key to a string, so a malformed operation is passed on unchanged and
    // rejected.
    if (namespace === undefined || !isOperation(op))
      return toOutcome<Op['type'], Value>(
        op.type,
        await this.#connection.execute(op, options),
        pick,
      )
    const outcome = await this.#connection.execute(namespace.operation(op), options)
    return toOutcome<Op['type'], Value>(op.type, outcome, (response) =>
      pick(namespace.response(response)),
    )
  }

  /** Runs a single step as a transaction. */
  async #step<Step extends TxnStep>(
    step: Step,
    options: CallOptions,
  ): Promise<StoreOutcome<ResultOf<Step>>> {
    const outcome = await this.txn({ success: [step] }, options)
    if (outcome.type !== 'ok') return outcome
    const [result] = outcome.value.results
    if (result?.type !== step.type) return mismatched(step.type, result?.type ?? 'txn')
    return { type: 'ok', value: result as ResultOf<Step> }
  }
}
