import {
  type AnswerTo,
  isResultOf,
  type KvValue,
  type RefusalCode,
  type Refused,
  type StoreOp,
  type StoreValue,
} from '../operation.ts'
import { type FailureCode, failed, type Outcome } from '../../core/client/outcome.ts'

const texts: Readonly<Record<RefusalCode, string>> = {
  compacted: 'the revision was compacted',
  'future-revision': 'the revision does not exist yet',
  'empty-key': 'a key is needed',
  'key-not-found': 'ignoreValue and ignoreLease need a key that exists',
  'value-provided': 'a value was given together with ignoreValue',
  'lease-provided': 'a lease was given together with ignoreLease',
  'lease-not-found': 'there is no such lease; it may have expired',
  'lease-exists': 'there is a lease with this id already; ask for another id, or for 0',
  'ttl-too-large': 'the TTL of a lease is at most nine billion seconds',
  'duplicate-key': 'one branch of the transaction writes a key twice, or writes and removes it',
  'too-many-operations':
    'the transaction is too large: a list has at most 128 elements, and all steps are at most 1024',
  'too-many-keys': 'the transaction looks at too many keys: give it smaller ranges',
  'too-many-removals': 'too many keys would be removed at once: remove them in smaller ranges',
  'lease-full': 'the lease has too many keys: spread them over several leases',
  'not-a-counter': 'a counter holds a whole number in decimal digits, between -2^52 and 2^52',
  'too-large': 'the response would be too large: ask for less at once',
  'no-space': 'the store is full: compact its history or remove keys, and then clear the alarm',
}

/** The outcome of a store operation. */
export type StoreOutcome<Value = KvValue> = Outcome<Value, FailureCode | RefusalCode>

export const emptyKey: StoreOutcome<never> = failed('empty-key', texts['empty-key'])

/** Converts the store's response to an outcome. `pick` extracts the caller's value. */
export function toOutcome<Type extends StoreOp['type'], Value>(
  type: Type,
  outcome: Outcome<StoreValue>,
  pick: (response: AnswerTo[Type]) => Value,
): StoreOutcome<Value> {
  if (outcome.type !== 'ok') return outcome
  const { value } = outcome
  if (value.type === 'refused') return refusedOutcome(value)
  return isResultOf(value, type) ? { type: 'ok', value: pick(value) } : mismatched(type, value.type)
}

/** The outcome of an operation whose response has the wrong type. */
export function mismatched(expected: string, actual: string): StoreOutcome<never> {
  const text = `the cluster answered a ${expected} with a ${actual}: are its nodes of another version?`
  return { type: 'unknown', code: 'timeout', text }
}

export function refusedOutcome(refused: Refused): StoreOutcome<never> {
  const { code, revision, compacted, max } = refused
  if (code === 'compacted' || code === 'future-revision') {
    const limits = { from: Math.max(1, compacted), to: revision }
    const text = `${texts[code]}; revisions ${limits.from} to ${revision} can be read`
    return { ...failed(code, text), limits }
  }
  if (max === undefined) return failed(code, texts[code])
  const unit = code === 'too-large' || code === 'no-space' ? ' bytes' : ''
  return { ...failed(code, `${texts[code]}; the maximum is ${max}${unit}`), limits: { max } }
}
