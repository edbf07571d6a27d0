import { ednOf } from '../../columns/value.ts'
import type { Model } from '../../model.ts'
import type { Judgement, ModelOptions } from '../judgement.ts'
import {
  badResponse,
  badRequest,
  historyOf,
  isAcknowledged,
  isPositive,
  type Request,
} from '../requests.ts'
import { checkWithModel } from './registers.ts'

type MutexOp = 'acquire' | 'release'

/** The state is whether the lock is held. As in Knossos, any client may release it. */
const mutex: Model<MutexOp, null, boolean> = {
  init: false,
  step: (isHeld, op) => (isHeld === (op === 'release') ? !isHeld : undefined),
  equal: (a, b) => a === b,
  hash: Number,
  effect: (op) => op,
  describe: (op, { known }, client) => `${op} by ${client}${known ? '' : ' (outcome unknown)'}`,
}

/** A lock that starts free, with `acquire` and `release`. A refused one is a `fail`. */
export function checkMutex(requests: readonly Request[], options: ModelOptions): Judgement {
  const name = ednOf(requests[0]?.argument)
  const history = historyOf(requests, (request): readonly [MutexOp, null] => {
    const { f, argument } = request
    if ((f !== 'acquire' && f !== 'release') || ednOf(argument) !== name)
      throw badRequest(request, 'acquire or release without a value, or always with the same one')
    if (!isAcknowledged(request) && !isPositive(request.response))
      throw badResponse(request, 'nil, true or a positive number')
    return [f, null]
  })
  return checkWithModel(mutex, history, options)
}
