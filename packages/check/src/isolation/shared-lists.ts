import type { History } from '@lockstep/process'
import { callTableOf } from '../columns/call-table.ts'
import type { ListPrefix } from '../columns/list-prefix.ts'
import { decideIsolation, type IsolationResult } from './decision.ts'
import type { Step } from './transaction.ts'

/** A step whose read may name a prefix of a list instead of repeating it. */
export type SharedStep = Step | readonly ['r', key: string, seen: ListPrefix]

/** As `checkIsolation`, for lists that are never retired. Written out, their reads grow with the square of the history. */
export function checkSharedLists(
  history: History<readonly SharedStep[], readonly SharedStep[]>,
): IsolationResult {
  return decideIsolation(callTableOf(history), {})
}
