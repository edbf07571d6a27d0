import { type Milliseconds, unreachable } from '@lockstep/process'
import type { KeyValue, Revision } from './key-value.ts'
import type { MemberUrls } from './members.ts'
import type { KeyRange } from './range.ts'

/** An operation on one key. Keys and values are strings; `null` means a missing key. */
export type KvOp =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'delete'; readonly key: string }
  /** Writes `to` if the key holds `from`. */
  | {
      readonly type: 'cas'
      readonly key: string
      readonly from: string | null
      readonly to: string
    }

/** The result of an operation on one key. */
export type KvValue =
  | { readonly type: 'value'; readonly value: string | null }
  | { readonly type: 'done' }
  | { readonly type: 'deleted'; readonly existed: boolean }
  | { readonly type: 'swapped'; readonly swapped: boolean }

/** How the keys of a range are sorted. Equal ones stay in the order of their keys. */
export interface Sort {
  readonly by: 'key' | 'value' | 'version' | 'createRevision' | 'modRevision'
  readonly order: 'ascending' | 'descending'
}

/** Options of a range read. */
export interface RangeOptions {
  /** The past revision that is read; the newest one if not given. */
  readonly revision?: Revision
  /** The maximum number of keys to return; unlimited if omitted or 0. */
  readonly limit?: number
  readonly sort?: Sort
  readonly minModRevision?: Revision
  readonly maxModRevision?: Revision
  readonly minCreateRevision?: Revision
  readonly maxCreateRevision?: Revision
  /** Returns every value as an empty string. */
  readonly keysOnly?: boolean
  /** Returns only the number of keys. */
  readonly countOnly?: boolean
}

/** Reads the keys of a range. */
export interface RangeOp extends KeyRange, RangeOptions {
  readonly type: 'range'
}

/** Options of a put. */
export interface PutOptions {
  /** The new lease of the key; none if not given or 0. */
  readonly lease?: number
  /** Returns the previous key-value pair. */
  readonly prevKv?: boolean
  /** Keeps the value, and changes the rest. The key must exist. */
  readonly ignoreValue?: boolean
  /** Keeps the lease. The key must exist. */
  readonly ignoreLease?: boolean
}

/** Writes a key within a transaction; `value` is left out with `ignoreValue`. */
export interface PutStep extends PutOptions {
  readonly type: 'put'
  readonly key: string
  readonly value?: string
}

/** Options of a delete. */
export interface DeleteOptions {
  /** Returns the deleted key-value pairs. */
  readonly prevKv?: boolean
}

/** Removes the keys of a range within a transaction. */
export interface DeleteRangeStep extends KeyRange, DeleteOptions {
  readonly type: 'delete-range'
}

/** A step of a transaction. Each step sees what the steps before it wrote. */
export type TxnStep = RangeOp | PutStep | DeleteRangeStep | TxnOp

/** A condition on a key, or on all keys of a range. */
export type Compare = KeyRange & {
  readonly is: 'equal' | 'not-equal' | 'less' | 'greater'
} & (
    | { readonly target: 'value'; readonly than: string }
    | {
        readonly target: 'version' | 'createRevision' | 'modRevision' | 'lease'
        readonly than: number
      }
  )

/** Does `success` if every condition holds, otherwise `failure`, all in one revision. */
export interface TxnOp {
  readonly type: 'txn'
  readonly compare: readonly Compare[]
  readonly success: readonly TxnStep[]
  readonly failure: readonly TxnStep[]
}

/** An operation of the store. */
export type StoreOp =
  | KvOp
  | RangeOp
  | TxnOp
  /** Adds to the integer in a key. A missing key counts as 0, and a key keeps its lease. */
  | { readonly type: 'increment'; readonly key: string; readonly by: number }
  /** Removes the history before a revision. */
  | { readonly type: 'compact'; readonly revision: Revision }
  /** Grants a lease; the store chooses an id for 0. */
  | { readonly type: 'grant'; readonly lease: number; readonly ttlMs: Milliseconds }
  /** Revokes a lease and removes its keys. */
  | { readonly type: 'revoke'; readonly lease: number }
  /** Renews a lease. */
  | { readonly type: 'keep-alive'; readonly lease: number }
  | { readonly type: 'time-to-live'; readonly lease: number; readonly keys?: boolean }
  | { readonly type: 'leases' }
  /** Raises or clears the alarm that refuses all writes which take space. */
  | { readonly type: 'alarm'; readonly noSpace: boolean }
  /** Publishes a member's URLs to all nodes. */
  | { readonly type: 'publish'; readonly member: MemberUrls }

/** The result of a range read. */
export interface RangeResult {
  readonly type: 'range'
  /** The newest revision, also if a past one was read. */
  readonly revision: Revision
  readonly kvs: readonly KeyValue[]
  /** The number of keys in the range, before limit and filters. */
  readonly count: number
  /** Whether the limit cut keys off. */
  readonly more: boolean
  /** The first key of the next page. Only `StoreClient.parts` returns pages; `range` joins them. */
  readonly next?: string
}

/** The result of a put within a transaction. */
export interface PutResult {
  readonly type: 'put'
  readonly revision: Revision
  readonly prevKv?: KeyValue
}

/** The result of a delete within a transaction. */
export interface DeleteRangeResult {
  readonly type: 'delete-range'
  readonly revision: Revision
  readonly deleted: number
  readonly prevKvs?: readonly KeyValue[]
}

/** The result of a transaction: whether its conditions held, and a result for each step. */
export interface TxnResult {
  readonly type: 'txn'
  readonly revision: Revision
  readonly succeeded: boolean
  readonly results: readonly TxnStepResult[]
}

/** The result of a step of a transaction. */
export type TxnStepResult = RangeResult | PutResult | DeleteRangeResult | TxnResult

/** The remaining time of a lease. */
export interface TimeToLive {
  readonly type: 'time-to-live'
  readonly revision: Revision
  /** -1 when there is no such lease. */
  readonly ttlMs: Milliseconds
  /** The granted TTL. */
  readonly grantedMs: Milliseconds
  readonly keys?: readonly string[]
}

/** Why the store refused an operation. Nothing was changed. */
export type RefusalCode =
  | 'compacted'
  | 'future-revision'
  | 'empty-key'
  | 'key-not-found'
  | 'value-provided'
  | 'lease-provided'
  | 'lease-not-found'
  | 'lease-exists'
  | 'ttl-too-large'
  | 'duplicate-key'
  | 'too-many-operations'
  /** The operation would scan too many keys. */
  | 'too-many-keys'
  /** The operation would remove too many keys. */
  | 'too-many-removals'
  | 'lease-full'
  /** The key holds no integer, or the sum would be too large. */
  | 'not-a-counter'
  /** The response would be too large. */
  | 'too-large'
  /** The store has reached its quota, and the alarm is not cleared yet. */
  | 'no-space'

/** A refusal, with the store's revision and how far it is compacted. */
export interface Refused {
  readonly type: 'refused'
  readonly code: RefusalCode
  readonly revision: Revision
  readonly compacted: Revision
  /** The limit that the operation would break, if it is one of the store's settings. */
  readonly max?: number
}

/** The result of any store operation. */
export type StoreValue =
  | KvValue
  | RangeResult
  | TxnResult
  | { readonly type: 'increment'; readonly count: number }
  | { readonly type: 'compact'; readonly revision: Revision }
  | {
      readonly type: 'grant'
      readonly revision: Revision
      readonly lease: number
      readonly ttlMs: Milliseconds
    }
  | { readonly type: 'revoke'; readonly revision: Revision }
  /** `ttlMs` is 0 when there is no such lease. */
  | { readonly type: 'keep-alive'; readonly revision: Revision; readonly ttlMs: Milliseconds }
  | TimeToLive
  | { readonly type: 'leases'; readonly revision: Revision; readonly leases: readonly number[] }
  | Refused

type ValueOf<Type extends StoreValue['type']> = Extract<StoreValue, { readonly type: Type }>

/** The result type of each successful operation. */
export interface AnswerTo {
  get: ValueOf<'value'>
  put: ValueOf<'done'>
  delete: ValueOf<'deleted'>
  cas: ValueOf<'swapped'>
  range: RangeResult
  txn: TxnResult
  increment: ValueOf<'increment'>
  compact: ValueOf<'compact'>
  grant: ValueOf<'grant'>
  revoke: ValueOf<'revoke'>
  'keep-alive': ValueOf<'keep-alive'>
  'time-to-live': TimeToLive
  leases: ValueOf<'leases'>
  alarm: ValueOf<'done'>
  publish: ValueOf<'done'>
}

/** Whether a value is the result type of this operation. */
export function isResultOf<Type extends StoreOp['type']>(
  value: StoreValue,
  type: Type,
): value is StoreValue & AnswerTo[Type] {
  return value.type === (resultTypes[type] ?? type)
}

const resultTypes: Readonly<Partial<Record<StoreOp['type'], StoreValue['type']>>> = {
  get: 'value',
  put: 'done',
  delete: 'deleted',
  cas: 'swapped',
  alarm: 'done',
  publish: 'done',
}

/** An operation that can be read-only. */
export type ReadOp = Extract<
  StoreOp,
  { readonly type: 'get' | 'range' | 'txn' | 'time-to-live' | 'leases' }
>

/** The operation if it only reads, so that it needs no entry in the log. */
export function readIn(op: StoreOp): ReadOp | undefined {
  switch (op.type) {
    case 'get':
    case 'range':
    case 'time-to-live':
    case 'leases':
      return op
    case 'txn':
      return op.success.every(onlyReads) && op.failure.every(onlyReads) ? op : undefined
    case 'put':
    case 'delete':
    case 'cas':
    case 'increment':
    case 'compact':
    case 'grant':
    case 'revoke':
    case 'keep-alive':
    case 'alarm':
    case 'publish':
      return undefined
    default:
      return unreachable(op)
  }
}

function onlyReads(step: TxnStep): boolean {
  return step.type === 'range' || (step.type === 'txn' && readIn(step) !== undefined)
}
