import { failed, type Outcome } from '../../../core/client/outcome.ts'
import { toOutcome, type StoreOutcome } from '../../../store/client/outcome.ts'
import type { AnswerTo, StoreOp, StoreValue } from '../../../store/operation.ts'
import { errorOf, etcdError } from '../wire/status.ts'

/** Converts the store's response to an outcome, in which a refusal is a failure. */
export function storeOutcomeOf<Op extends StoreOp>(
  op: Op,
  outcome: Outcome<StoreValue>,
): StoreOutcome<AnswerTo[Op['type']]> {
  const value = outcome.type === 'ok' ? outcome.value : undefined
  // etcd's error of this name would blame the request.
  if (value?.type === 'refused' && value.code === 'too-large') {
    return failed(
      'malformed',
      `the response would have more than ${value.max} bytes: ask for less at once`,
    )
  }
  return toOutcome<Op['type'], AnswerTo[Op['type']]>(op.type, outcome, (response) => response)
}

/** The value of an outcome. Throws etcd's error if there is none. */
export function valueOf<Value>(outcome: StoreOutcome<Value>): Value {
  if (outcome.type === 'ok') return outcome.value
  throw outcome.type === 'unknown' ? etcdError('timeout') : errorOf(outcome)
}
