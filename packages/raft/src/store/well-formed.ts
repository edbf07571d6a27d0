import {
  type Check,
  count,
  type Fields,
  flag,
  hasFields,
  isRecord,
  isText,
  type KnownFields,
  listOf,
  oneOf,
  oneOfTypes,
  optional,
  passes,
  positive,
  record,
  text,
  textOrNull,
  whole,
} from '@lockstep/process/validation'

/** How deep transactions may be nested, the outermost one included. */
export const txnDepthMax = 8

const range: KnownFields = { key: text, end: optional(text) }

/** A range of keys. */
export const keyRange: Check = record(range)

/** A filter of a watch. */
export const watchFilter: Check = record({
  noPut: optional(flag),
  noDelete: optional(flag),
  prevKv: optional(flag),
})

const columns = ['key', 'value', 'version', 'createRevision', 'modRevision'] as const

const rangeOp: KnownFields = {
  ...range,
  revision: optional(count),
  limit: optional(count),
  sort: optional(record({ by: oneOf(...columns), order: oneOf('ascending', 'descending') })),
  minModRevision: optional(count),
  maxModRevision: optional(count),
  minCreateRevision: optional(count),
  maxCreateRevision: optional(count),
  keysOnly: optional(flag),
  countOnly: optional(flag),
}

const putStep: KnownFields = {
  key: text,
  value: optional(text),
  lease: optional(count),
  prevKv: optional(flag),
  ignoreValue: optional(flag),
  ignoreLease: optional(flag),
}

const comparison: KnownFields = { ...range, is: oneOf('equal', 'not-equal', 'less', 'greater') }
const compareValue = record({ ...comparison, target: oneOf('value'), than: text })
const compareNumber = record({
  ...comparison,
  target: oneOf('value', 'version', 'createRevision', 'modRevision', 'lease'),
  than: count,
})
const compare: Check = (value) =>
  isRecord(value) && value['target'] === 'value' ? compareValue(value) : compareNumber(value)

const tooDeep: Check = () => ` must not nest more than ${txnDepthMax} transactions`

/** A transaction with up to `levels` levels of nested ones. */
function txnOf(levels: number): KnownFields {
  const step = oneOfTypes({
    range: rangeOp,
    put: putStep,
    'delete-range': { ...range, prevKv: optional(flag) },
    txn: levels === 0 ? tooDeep : txnOf(levels - 1),
  })
  return { compare: listOf(compare), success: listOf(step), failure: listOf(step) }
}

const lease: KnownFields = { lease: count }

const short: Check = (value) =>
  isText(value) && value.length <= 256 ? undefined : ' must be a string of at most 256 characters'

/** The URLs of a member. */
export const memberUrls: Check = record({
  id: short,
  peerUrls: listOf(short, 8),
  clientUrls: listOf(short, 8),
})

/** An operation of the store. */
export const operation: Check = oneOfTypes({
  get: { key: text },
  put: { key: text, value: text },
  delete: { key: text },
  cas: { key: text, from: textOrNull, to: text },
  range: rangeOp,
  txn: txnOf(txnDepthMax),
  increment: { key: text, by: whole },
  compact: { revision: count },
  grant: { ...lease, ttlMs: whole },
  revoke: lease,
  'keep-alive': lease,
  'time-to-live': { ...lease, keys: optional(flag) },
  leases: {},
  alarm: { noSpace: flag },
  publish: { member: memberUrls },
})

/** Whether an untrusted value is a well-formed store operation. */
export function isOperation(op: unknown): boolean {
  return isPutOrGet(op) || passes(operation, op)
}

/** A fast path for the most frequent operations. */
function isPutOrGet(op: unknown): boolean {
  if (!isRecord(op) || !isText(op['key'])) return false
  if (op['type'] === 'put') return isText(op['value']) && hasFields(op, 3)
  return op['type'] === 'get' && hasFields(op, 2)
}

const keyValueFields: KnownFields = {
  key: text,
  value: text,
  createRevision: positive,
  modRevision: positive,
  version: positive,
  lease: count,
}

/** A key with its value. */
const keyValue: Check = record(keyValueFields)

/** A key with its value in a snapshot. */
export const packedKeyValue: Check = record({ ...keyValueFields, utf8Bytes: optional(count) })

const keyValueOrNull: Check = (value) => (value === null ? undefined : keyValue(value))
const changeOfKey = record({ revision: positive, before: keyValueOrNull, after: keyValueOrNull })

/** A change of a key. */
export const keyChange: Check = (value) => changeOfKey(value) ?? changesSomething(value)

const sharedState: Check = (value) =>
  value === null || value === 'shared' ? undefined : packedKeyValue(value)
const sharedChangeOfKey = record({
  revision: positive,
  key: text,
  before: sharedState,
  after: sharedState,
})

/** A change of a key in a snapshot. */
export const sharedKeyChange: Check = (value) => sharedChangeOfKey(value) ?? changesSomething(value)

function changesSomething(value: unknown): string | undefined {
  const { before, after } = value as Fields
  return before === null && after === null ? ' must change something' : undefined
}

/** A lease. */
export const leaseState: Check = record({ id: positive, ttlMs: positive, expiresAt: count })

/** An event of a watch. */
export const watchEvent: Check = oneOfTypes({
  put: { kv: keyValue, prevKv: optional(keyValue) },
  delete: { key: text, modRevision: positive, prevKv: optional(keyValue) },
})

const rangeResult: KnownFields = {
  revision: positive,
  kvs: listOf(keyValue),
  count,
  more: flag,
  next: optional(text),
}

/** The result of a transaction with up to `levels` levels of nested ones. */
function txnResultOf(levels: number): KnownFields {
  const result = oneOfTypes({
    range: rangeResult,
    put: { revision: positive, prevKv: optional(keyValue) },
    'delete-range': { revision: positive, deleted: count, prevKvs: optional(listOf(keyValue)) },
    txn: levels === 0 ? tooDeep : txnResultOf(levels - 1),
  })
  return { revision: positive, succeeded: flag, results: listOf(result) }
}

/** The result of a store operation. */
const storeValue: Check = oneOfTypes({
  value: { value: textOrNull },
  done: {},
  deleted: { existed: flag },
  swapped: { swapped: flag },
  range: rangeResult,
  txn: txnResultOf(txnDepthMax),
  increment: { count: whole },
  compact: { revision: positive },
  grant: { revision: positive, lease: positive, ttlMs: positive },
  revoke: { revision: positive },
  'keep-alive': { revision: positive, ttlMs: count },
  'time-to-live': {
    revision: positive,
    ttlMs: whole,
    grantedMs: count,
    keys: optional(listOf(text)),
  },
  leases: { revision: positive, leases: listOf(positive) },
  refused: { code: text, revision: positive, compacted: count, max: optional(count) },
})

/** Whether a value is a well-formed result, with a fast path for puts and gets. */
export function isStoreValue(value: unknown): boolean {
  if (!isRecord(value)) return false
  if (value['type'] === 'done') return hasFields(value, 1)
  if (value['type'] === 'value' && isText(value['value'])) return hasFields(value, 2)
  return passes(storeValue, value)
}
