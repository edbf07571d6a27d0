/** Turns etcd's requests into operations of the store. */
import type { Mutable } from '../../../core/sessions/mutable.ts'
import type {
  Compare,
  DeleteRangeStep,
  PutStep,
  RangeOp,
  Sort,
  TxnOp,
  TxnStep,
} from '../../../store/operation.ts'
import type { KeyRange } from '../../../store/range.ts'
import { validateStep } from '../../../store/txn.ts'
import type {
  CompareRequest,
  DeleteRangeRequest,
  Int64,
  KeyRangeRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from '../wire/requests.ts'
import { errorOf, etcdError, invalid } from '../wire/status.ts'
import { textOfEnd, textOfEtcdBytes } from '../wire/text.ts'

/** The greatest number that the store accepts. No revision reaches it, and no lease has it as its id. */
export const numberMax: number = 2 ** 52 - 1

/** A revision or a limit. etcd reads a negative one as 0. */
export function countOf(given: Int64): number {
  return Math.min(Math.max(0, given.toNumber()), numberMax)
}

/** Converts a lease ID. An out-of-range one maps to an ID that never exists. */
export function leaseOf(given: Int64): number {
  const id = given.toNumber()
  return id < 0 ? numberMax : Math.min(id, numberMax)
}

export function keyRangeOf({ key, range_end: end }: KeyRangeRequest): KeyRange {
  const first = textOfEtcdBytes(key)
  return end.length === 0 ? { key: first } : { key: first, end: textOfEnd(end) }
}

const sortTargets = ['key', 'version', 'createRevision', 'modRevision', 'value'] as const

export function rangeOf(request: RangeRequest): RangeOp {
  const op: Mutable<RangeOp> = { type: 'range', key: textOfEtcdBytes(request.key) }
  if (request.range_end.length > 0) op.end = textOfEnd(request.range_end)
  setNumber(op, 'revision', countOf(request.revision))
  setNumber(op, 'limit', countOf(request.limit))
  setNumber(op, 'minModRevision', countOf(request.min_mod_revision))
  setNumber(op, 'minCreateRevision', countOf(request.min_create_revision))
  setNumber(op, 'maxModRevision', maximumOf(request.max_mod_revision))
  setNumber(op, 'maxCreateRevision', maximumOf(request.max_create_revision))
  const sort = sortOf(request)
  if (sort !== undefined) op.sort = sort
  if (request.keys_only) op.keysOnly = true
  if (request.count_only) op.countOnly = true
  return op
}

/** In a request, 0 means that the option is not given. */
function setNumber<Name extends string>(
  op: Partial<Record<Name, number>>,
  name: Name,
  value: number,
): void {
  if (value !== 0) op[name] = value
}

/** No key passes a negative maximum, and none has revision 1. */
function maximumOf(given: Int64): number {
  const maximum = given.toNumber()
  return maximum < 0 ? 1 : Math.min(maximum, numberMax)
}

function sortOf({ sort_order: order, sort_target: target }: RangeRequest): Sort | undefined {
  const by = sortTargets[target]
  if (by === undefined || order < 0 || order > 2) throw etcdError('invalid-sort')
  if (order === 2) return { by, order: 'descending' }
  return by === 'key' ? undefined : { by, order: 'ascending' }
}

export function putOf(request: PutRequest): PutStep {
  const step: Mutable<PutStep> = {
    type: 'put',
    key: textOfEtcdBytes(request.key),
  }
  if (!request.ignore_value || request.value.length > 0) step.value = textOfEtcdBytes(request.value)
  const lease = leaseOf(request.lease)
  if (lease !== 0) step.lease = lease
  if (request.prev_kv) step.prevKv = true
  if (request.ignore_value) step.ignoreValue = true
  if (request.ignore_lease) step.ignoreLease = true
  return step
}

export function deleteOf(request: DeleteRangeRequest): DeleteRangeStep {
  return { type: 'delete-range', ...keyRangeOf(request), ...(request.prev_kv && { prevKv: true }) }
}

/** The maximum number of comparisons or steps along one chain of nested transactions. */
const operationsMax = 128

export function txnOf(
  { compare, success, failure }: TxnRequest,
  max: number = operationsMax,
): TxnOp {
  const left = max - Math.max(compare.length, success.length, failure.length)
  if (left < 0) throw etcdError('too-many-operations')
  return {
    type: 'txn',
    compare: compare.map(compareOf),
    success: success.map((step) => stepOf(step, left)),
    failure: failure.map((step) => stepOf(step, left)),
  }
}

/** Whether the client lets this node serve a transaction from its own state. */
export function isSerializable({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].every((step) => step.request_range?.serializable === true)
}

/** Rejects a step that is invalid in every state. etcd reports these errors before others. */
export function validated<Step extends Exclude<TxnStep, TxnOp>>(step: Step): Step {
  const code = validateStep(step)
  if (code !== undefined) throw errorOf({ code, text: code })
  return step
}

function stepOf(step: RequestOp, max: number): TxnStep {
  if (step.request_range !== null) return validated(rangeOf(step.request_range))
  if (step.request_put !== null) return validated(putOf(step.request_put))
  if (step.request_delete_range !== null) return validated(deleteOf(step.request_delete_range))
  if (step.request_txn !== null) return txnOf(step.request_txn, max)
  throw etcdError('key-not-found')
}

const relations = ['equal', 'greater', 'less', 'not-equal'] as const
const targets = [
  ['version', 'version'],
  ['createRevision', 'create_revision'],
  ['modRevision', 'mod_revision'],
  ['value', 'value'],
  ['lease', 'lease'],
] as const

function compareOf(request: CompareRequest): Compare {
  const is = relations[request.result]
  const names = targets[request.target]
  if (is === undefined || names === undefined)
    throw invalid('a comparison has an unknown result or target')
  if (request.key.length === 0) throw etcdError('empty-key')
  const range = keyRangeOf(request)
  if (names[0] === 'value') {
    return {
      ...range,
      is,
      target: 'value',
      than: textOfEtcdBytes(request.value ?? Buffer.alloc(0)),
    }
  }
  const [target, field] = names
  const than = request[field]?.toNumber() ?? 0
  if (than >= 0) return { ...range, is, target, than: Math.min(than, numberMax) }
  // All numbers of a key are greater than a negative one, and less than `numberMax`.
  const isTrue = is === 'greater' || is === 'not-equal'
  return { ...range, is: 'less', target, than: isTrue ? numberMax : 0 }
}
