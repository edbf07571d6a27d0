/**
 * Transaction isolation: which levels could have produced these responses?
 *
 * Adya (1999) defines each level by the anomalies that it forbids, and most anomalies are cycles of
 * dependencies between transactions. Clients cannot see dependencies, but Elle (Kingsbury and Alvaro 2020)
 * showed how to infer them from reads, if every write has a value of its own.
 *
 * Reads name their keys here, so there are no predicates and no phantoms.
 */
import { checkOptions, option } from '@lockstep/process/async'
import { callTableOf } from '../columns/call-table.ts'
import { decideIsolation, type IsolationOptions, type IsolationResult } from './decision.ts'
import { isolationLevels } from './levels.ts'
import type { TransactionHistory } from './transaction.ts'

/**
 * Checks the isolation of transactions. Where the history leaves the order of writes open, a search decides.
 * If that reaches `stepsMax`, the verdict is `unknown`. Otherwise the time grows about linearly with the
 * history.
 *
 * @throws `MalformedHistory` if no clients can have recorded this history, if a step does not belong to the
 * workload, or if two transactions write one value to one key.
 */
export function checkIsolation(
  history: TransactionHistory,
  options: IsolationOptions = {},
): IsolationResult {
  checkOptions(options, {
    workload: option.oneOf('list-append', 'rw-register'),
    level: option.oneOf(...isolationLevels),
    stepsMax: option.count(),
  })
  return decideIsolation(callTableOf(history), options)
}
