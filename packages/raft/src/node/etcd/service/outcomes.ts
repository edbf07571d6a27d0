import { failed, type Outcome } from '../../../core/client/outcome.ts'
import { answerTo, type StoreOutcome } from '../../../store/client/refused.ts'
import type { AnswerTo, StoreOp, StoreValue } from '../../../store/operation.ts'
import { errorOf, etcdError } from '../wire/status.ts'

/** The answer of the store to an operation, or its refusal as a failure. */
export function answerIn<Op extends StoreOp>(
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
  return answerTo<Op['type'], AnswerTo[Op['type']]>(op.type, outcome, (answer) => answer)
}

/** The value of an outcome. Throws etcd's error if there is none. */
export function valueOf<Value>(outcome: StoreOutcome<Value>): Value {
  if (outcome.type === 'ok') return outcome.value
  throw outcome.type === 'unknown' ? etcdError('timeout') : errorOf(outcome)
}
