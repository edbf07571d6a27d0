/**
 * Validates transactions, and evaluates their comparisons.
 *
 * One branch must not write a key twice, or write and remove it. So a revision changes each key at most once.
 * The steps of a transaction within a branch count as that branch's own. Only one of two branches is taken,
 * so both may use the same key.
 */
import { unreachable } from '@lockstep/process'
import type { KeyValue } from './key-value.ts'
import type { Compare, StoreOp, PutStep, RefusalCode, TxnOp, TxnStep } from './operation.ts'
import { valuePrefix } from './packed-value.ts'
import { type KeyRange, overlap } from './range.ts'

/** The maximum number of comparisons, and of steps per branch. */
const listMax = 128
/** The maximum number of steps, including those of nested transactions. */
const stepsMax = 1024

/** The error code of a transaction that is invalid in every state, or `undefined`. */
export function validateTxn(txn: TxnOp): RefusalCode | undefined {
  return countOf(txn) > stepsMax ? 'too-many-operations' : validateNested(txn)
}

function countOf({ success, failure }: TxnOp): number {
  let count = success.length + failure.length
  for (const step of success) if (step.type === 'txn') count += countOf(step)
  for (const step of failure) if (step.type === 'txn') count += countOf(step)
  return count
}

function validateNested(txn: TxnOp): RefusalCode | undefined {
  const { compare, success, failure } = txn
  if (Math.max(compare.length, success.length, failure.length) > listMax) {
    return 'too-many-operations'
  }
  if (compare.some(({ key }) => key === '')) return 'empty-key'
  for (const step of [...success, ...failure]) {
    const problem = step.type === 'txn' ? validateNested(step) : validateStep(step)
    if (problem !== undefined) return problem
  }
  return hasDuplicate(success) || hasDuplicate(failure) ? 'duplicate-key' : undefined
}

/** A single step cannot collide with another, and every put of an etcd client is one. */
function hasDuplicate(steps: readonly TxnStep[]): boolean {
  return steps.length > 1 && writesOf(steps) === undefined
}

/** The error code of a key operation that is invalid in every state, or `undefined`. */
export function validateStep(
  step: Extract<TxnStep | StoreOp, { readonly key: string }>,
): RefusalCode | undefined {
  if (step.key === '') return 'empty-key'
  return step.type === 'put' ? validatePut(step) : undefined
}

function validatePut({
  value,
  ignoreValue,
  lease = 0,
  ignoreLease,
}: PutStep): RefusalCode | undefined {
  if (ignoreValue === true && value !== undefined) return 'value-provided'
  if (ignoreLease === true && lease !== 0) return 'lease-provided'
  return undefined
}

/**
 * Whether a condition holds for the keys of its range. An empty range counts as one key whose
 * numbers are 0 and that has no value.
 */
export function holds(compare: Compare, kvs: Iterable<KeyValue>): boolean {
  let isEmpty = true
  for (const kv of kvs) {
    isEmpty = false
    // One character beyond the operand decides the comparison.
    const found =
      compare.target === 'value' ? valuePrefix(kv, compare.than.length + 1) : kv[compare.target]
    if (!holdsFor(compare, found)) return false
  }
  return !isEmpty || (compare.target !== 'value' && holdsFor(compare, 0))
}

function holdsFor({ is, than }: Compare, found: string | number): boolean {
  switch (is) {
    case 'equal':
      return found === than
    case 'not-equal':
      return found !== than
    case 'less':
      return found < than
    case 'greater':
      return found > than
    default:
      return unreachable(is)
  }
}

/** Evaluates the comparisons of a transaction and its nested ones up front, and returns a lookup of the results. */
export function evaluate(op: TxnOp, succeeds: (txn: TxnOp) => boolean): (txn: TxnOp) => boolean {
  const decisions = new Map<TxnOp, boolean>()
  const decide = (txn: TxnOp): void => {
    decisions.set(txn, succeeds(txn))
    for (const step of [...txn.success, ...txn.failure]) if (step.type === 'txn') decide(step)
  }
  decide(op)
  return (txn) => decisions.get(txn) === true
}

/** Replaces a transaction's comparisons with a fixed result. */
export function withFixedResult(txn: TxnOp, succeeds: boolean): TxnOp {
  const never: Compare = { key: '\0', target: 'version', is: 'less', than: 0 }
  return { ...txn, compare: succeeds ? [] : [never] }
}

/** All steps of a branch, with those of the transactions within it. */
export function* stepsTaken(
  steps: readonly TxnStep[],
  succeeds: (txn: TxnOp) => boolean,
): Generator<Exclude<TxnStep, TxnOp>> {
  for (const step of steps) {
    if (step.type === 'txn')
      yield* stepsTaken(succeeds(step) ? step.success : step.failure, succeeds)
    else yield step
  }
}

/** The keys that a branch may write or remove. */
interface Writes {
  readonly puts: Set<string>
  readonly removed: KeyRange[]
}

/**
 * The keys that a branch may write or remove; `undefined` if it may write a key twice, or write and
 * remove it.
 */
function writesOf(steps: readonly TxnStep[]): Writes | undefined {
  const all: Writes = { puts: new Set(), removed: [] }
  for (const step of steps) {
    const more = writesOfStep(step)
    if (more === undefined || !add(all, more)) return undefined
  }
  return all
}

function writesOfStep(step: TxnStep): Writes | undefined {
  if (step.type === 'range') return { puts: new Set(), removed: [] }
  if (step.type === 'put') return { puts: new Set([step.key]), removed: [] }
  if (step.type === 'delete-range') return { puts: new Set(), removed: [step] }
  const success = writesOf(step.success)
  const failure = writesOf(step.failure)
  if (success === undefined || failure === undefined) return undefined
  return {
    puts: new Set([...success.puts, ...failure.puts]),
    removed: [...success.removed, ...failure.removed],
  }
}

/** Adds the keys of another step. Returns whether no key is in both. */
function add(all: Writes, more: Writes): boolean {
  for (const key of more.puts) {
    if (all.puts.has(key) || all.removed.some((range) => overlap(range, { key }))) return false
  }
  for (const range of more.removed) {
    for (const key of all.puts) if (overlap(range, { key })) return false
  }
  for (const key of more.puts) all.puts.add(key)
  all.removed.push(...more.removed)
  return true
}
