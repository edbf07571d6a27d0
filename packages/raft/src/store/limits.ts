/**
 * Enforces the cost limits of one operation. It blocks the node, which would lose leadership after an
 * election timeout. So reads are paginated, and other costly operations are rejected before they take effect.
 */
import { unreachable } from '@lockstep/process'
import type { StoreLimits, WorkLimits } from './config.ts'
import type { History } from './history.ts'
import type { Revision } from './key-value.ts'
import type { KeyTable } from './keys.ts'
import type { DeleteRangeStep, PutStep, RangeOp, RefusalCode, TxnOp } from './operation.ts'
import { type KeyRange, overlap } from './range.ts'
import { countIn, keysIn, type RangeLimits, readRange, scannedMax } from './read-range.ts'
import { kvBytes, opBytes } from './size.ts'

export function limitFor(code: RefusalCode, limits: StoreLimits): number | undefined {
  if (code === 'no-space') return limits.quotaBytes
  if (code === 'too-many-keys') return limits.readKeysMax
  if (code === 'too-many-removals' || code === 'lease-full') return limits.removedKeysMax
  return code === 'too-large' ? limits.answerBytesMax : undefined
}

/** The state against which an operation's cost is estimated. */
export interface KeySpace {
  readonly keys: KeyTable
  readonly history: History
  readonly revision: Revision
}

/** The error code if a transaction's comparisons, including nested ones, cost too much. */
export function checkCompareCost(
  txn: TxnOp,
  keys: KeyTable,
  { readKeysMax }: WorkLimits,
): RefusalCode | undefined {
  const count = comparedBy(txn, keys)
  return count > readKeysMax ? 'too-many-keys' : undefined
}

function comparedBy({ compare, success, failure }: TxnOp, keys: KeyTable): number {
  let count = 0
  for (const one of compare) count += one.end === undefined ? 1 : countIn(keys, one)
  for (const step of success) if (step.type === 'txn') count += comparedBy(step, keys)
  for (const step of failure) if (step.type === 'txn') count += comparedBy(step, keys)
  return count
}

/** The error code if a transaction's steps cost too much. */
export function checkStepCost(
  steps: readonly (RangeOp | PutStep | DeleteRangeStep)[],
  state: KeySpace,
  limits: RangeLimits,
): RefusalCode | undefined {
  const { readKeysMax, removedKeysMax, answerBytesMax } = limits
  let read = 0
  let removed = 0
  for (const step of steps) {
    if (step.type === 'range') read += costOf(step, state, limits)
    else if (step.type === 'delete-range') removed += countIn(state.keys, step)
  }
  if (read > readKeysMax) return 'too-many-keys'
  if (removed > removedKeysMax) return 'too-many-removals'
  const isLarge = responseBytes(steps, state, limits) > answerBytesMax
  return isLarge ? 'too-large' : undefined
}

/** How many keys and changes a range scans. */
function costOf(op: RangeOp, { keys, history, revision }: KeySpace, limits: RangeLimits): number {
  const { revision: at = 0 } = op
  const undone = at === 0 || at >= revision ? 0 : history.countSince(at + 1)
  const keysMax = limits.stopsAtLimit === true ? scannedMax(op) : Infinity
  return undone + (op.countOnly === true ? 1 : Math.min(keysMax, countIn(keys, op)))
}

/**
 * An upper bound on the response size of these steps. A range that follows a write to its own keys counts
 * with one more key for each written one, because its limit may then choose others.
 */
function responseBytes(
  steps: readonly (RangeOp | PutStep | DeleteRangeStep)[],
  state: KeySpace,
  limits: RangeLimits,
): number {
  const written: { readonly range: KeyRange; readonly bytes: number }[] = []
  let bytes = 0
  for (const step of steps) {
    bytes += 32
    switch (step.type) {
      case 'range': {
        const own = written.filter(({ range }) => overlap(range, step))
        bytes += rangeBytes(
          own.length === 0 ? step : widened(step, own, state, limits),
          state,
          limits,
        )
        for (const write of own) bytes += write.bytes
        break
      }
      case 'put':
        if (step.prevKv === true) bytes += existingBytes(step, state)
        written.push({ range: { key: step.key }, bytes: writtenBytes(step, state, limits) })
        break
      case 'delete-range':
        if (step.prevKv === true) bytes += existingBytes(step, state)
        written.push({ range: step, bytes: 0 })
        break
      default:
        return unreachable(step)
    }
    if (bytes > limits.answerBytesMax) return bytes
  }
  return bytes
}

/** Widens a range's limit, so that its result before these writes includes every old key of its result after them. */
function widened(
  op: RangeOp,
  writes: readonly { readonly range: KeyRange }[],
  { keys }: KeySpace,
  { overcounts }: RangeLimits,
): RangeOp {
  const { limit = 0, ...unlimited } = op
  if (limit === 0 || overcounts === true) return unlimited
  return { ...op, limit: writes.reduce((sum, { range }) => sum + countIn(keys, range), limit) }
}

/** The bytes that a put may add to the result of a later range. */
function writtenBytes(step: PutStep, state: KeySpace, { overcounts }: RangeLimits): number {
  const keepsValue = step.ignoreValue === true && overcounts !== true
  return opBytes(step) + (keepsValue ? existingBytes({ key: step.key }, state) : 0)
}

function rangeBytes(op: RangeOp, state: KeySpace, limits: RangeLimits): number {
  if (op.countOnly === true) return 0
  const { kvs, next } = readRange(state.keys, state.history, state.revision, op, limits)
  if (next !== undefined) return Number.POSITIVE_INFINITY
  return kvs.reduce((sum, kv) => sum + kvBytes(kv), 0)
}

function existingBytes({ key, end }: KeyRange, { keys }: KeySpace): number {
  let bytes = 0
  for (const kv of keysIn(keys, end === undefined ? { key } : { key, end })) bytes += kvBytes(kv)
  return bytes
}
