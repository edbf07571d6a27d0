/**
 * What one operation may cost. A node does nothing else meanwhile, and longer than an election
 * timeout would cost it the lead. So reads come in parts, and what has no parts is refused before
 * anything is done.
 */
import { unreachable } from '@lockstep/process'
import type { StoreLimits, WorkLimits } from './config.ts'
import type { History } from './history.ts'
import type { Revision } from './key-value.ts'
import type { KeyTable } from './keys.ts'
import type { DeleteRangeStep, PutStep, RangeOp, RefusalCode, TxnOp } from './operation.ts'
import { type KeyRange, overlap } from './range.ts'
import { countIn, keysIn, type RangeLimits, readRange } from './read-range.ts'
import { kvBytes, opBytes } from './size.ts'

/** The limit that a refusal names. */
export function limitBehind(code: RefusalCode, limits: StoreLimits): number | undefined {
  if (code === 'no-space') return limits.quotaBytes
  if (code === 'too-many-keys') return limits.readKeysMax
  if (code === 'too-many-removals' || code === 'lease-full') return limits.removedKeysMax
  return code === 'too-large' ? limits.answerBytesMax : undefined
}

/** The state that an operation would meet. */
export interface Ground {
  readonly keys: KeyTable
  readonly history: History
  readonly revision: Revision
}

/** Why the conditions of a transaction cost too much, with those of all within it. */
export function excessOfConditions(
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

/** Why the steps of a transaction cost too much. */
export function excessOfSteps(
  steps: readonly (RangeOp | PutStep | DeleteRangeStep)[],
  ground: Ground,
  limits: RangeLimits,
): RefusalCode | undefined {
  const { readKeysMax, removedKeysMax, answerBytesMax } = limits
  let read = 0
  let removed = 0
  for (const step of steps) {
    if (step.type === 'range') read += costOf(step, ground)
    else if (step.type === 'delete-range') removed += countIn(ground.keys, step)
  }
  if (read > readKeysMax) return 'too-many-keys'
  if (removed > removedKeysMax) return 'too-many-removals'
  const isLarge = answerBytes(steps, ground, limits) > answerBytesMax
  return isLarge ? 'too-large' : undefined
}

/** How many keys and changes a range looks at. */
function costOf(op: RangeOp, { keys, history, revision }: Ground): number {
  const { revision: at = 0 } = op
  const undone = at === 0 || at >= revision ? 0 : history.countSince(at + 1)
  return undone + (op.countOnly === true ? 1 : countIn(keys, op))
}

/**
 * At least as many bytes as the answers to some steps will have. A range that follows a write to
 * its own keys counts with one more key for each written one, because its limit may then choose others.
 */
function answerBytes(
  steps: readonly (RangeOp | PutStep | DeleteRangeStep)[],
  ground: Ground,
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
          own.length === 0 ? step : widened(step, own, ground, limits),
          ground,
          limits,
        )
        for (const write of own) bytes += write.bytes
        break
      }
      case 'put':
        if (step.prevKv === true) bytes += keptBytes(step, ground)
        written.push({ range: { key: step.key }, bytes: writtenBytes(step, ground, limits) })
        break
      case 'delete-range':
        if (step.prevKv === true) bytes += keptBytes(step, ground)
        written.push({ range: step, bytes: 0 })
        break
      default:
        return unreachable(step)
    }
    if (bytes > limits.answerBytesMax) return bytes
  }
  return bytes
}

/** A range whose answer before some writes has all the keys that they leave in its answer. */
function widened(
  op: RangeOp,
  writes: readonly { readonly range: KeyRange }[],
  { keys }: Ground,
  { overcounts }: RangeLimits,
): RangeOp {
  const { limit = 0, ...unlimited } = op
  if (limit === 0 || overcounts === true) return unlimited
  return { ...op, limit: writes.reduce((sum, { range }) => sum + countIn(keys, range), limit) }
}

/** What a put may add to the answer of a later range. */
function writtenBytes(step: PutStep, ground: Ground, { overcounts }: RangeLimits): number {
  const keepsValue = step.ignoreValue === true && overcounts !== true
  return opBytes(step) + (keepsValue ? keptBytes({ key: step.key }, ground) : 0)
}

function rangeBytes(op: RangeOp, ground: Ground, limits: RangeLimits): number {
  if (op.countOnly === true) return 0
  const { kvs, next } = readRange(ground.keys, ground.history, ground.revision, op, limits)
  if (next !== undefined) return Number.POSITIVE_INFINITY
  return kvs.reduce((sum, kv) => sum + kvBytes(kv), 0)
}

/** The bytes of the keys of a range. */
function keptBytes({ key, end }: KeyRange, { keys }: Ground): number {
  let bytes = 0
  for (const kv of keysIn(keys, end === undefined ? { key } : { key, end })) bytes += kvBytes(kv)
  return bytes
}
