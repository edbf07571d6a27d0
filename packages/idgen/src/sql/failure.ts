import { sqlFailureOf } from '@lockstep/drivers'
import { IdError, storeFailure } from '../id-error.ts'

/**
 * Turns the error of a failed statement into an `IdError`. `what` names the sequence or table, and
 * `remedy` says how to create it.
 */
export function sqlFailure(error: unknown, what: string, remedy: string): IdError {
  const failure = sqlFailureOf(error)
  if (failure === 'missing-table') {
    return new IdError('no-such-sequence', `there is no ${what}: ${remedy}`, { cause: error })
  }
  if (failure === 'sequence-exhausted') {
    return new IdError('sequence-exhausted', `${what} has reached its end`, { cause: error })
  }
  return storeFailure(`the database gave no ids of ${what}`, error)
}
