/** What work may do in a unit, and what follows the unit's end. */
import { messageOf } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { attemptAll } from '../ioc/attempts.ts'
import type { TransactionAttributes } from './attributes.ts'
import { type Isolation, isolations } from './isolation.ts'
import { limited, until } from './limits.ts'
import { TransactionError } from './transaction-error.ts'
import type { Unit } from './unit.ts'

/** @throws {TransactionError} `no-isolation`. */
export function checkIsolation(
  { isolation }: Unit<unknown>,
  requested: Isolation | undefined,
): void {
  if (requested === undefined) return
  if (isolation !== undefined && isolations.indexOf(isolation) >= isolations.indexOf(requested))
    return
  const message = `this work needs ${requested}, but would join a transaction that has not asked for it; give the level to the outer work, or use requires-new`
  throw new TransactionError('no-isolation', message)
}

/** Runs all hooks, even if some of them fail. */
export async function runHooks({ afterCommit }: Unit<unknown>): Promise<void> {
  const errors = await attemptAll(afterCommit)
  if (errors.length === 0) return
  const message = `the transaction has committed, but a hook has failed: ${messageOf(errors[0])}`
  throw new TransactionError('after-commit-failed', message, { cause: errors[0] })
}

/** Runs the hooks that do not depend on the outcome, and so cannot change it. */
export async function runCompletionHooks({ afterCompletion }: Unit<unknown>): Promise<void> {
  for (const error of await attemptAll(afterCompletion))
    warn(`a hook of afterCompletion has failed: ${messageOf(error)}`)
}

/**
 * The error for work that has outlived a rollback. Without a transaction, its changes would stay:
 *
 * 1. The work waits for `Promise.all([debit(), credit()])`.
 * 2. `debit` fails, and the transaction is rolled back.
 * 3. `credit` continues, and writes.
 */
export function endedError({ state, failures }: Unit<unknown>): TransactionError {
  if (state === 'committed') {
    const text =
      "this service has voted in its caller's transaction, so no more work can join it; do the work before the handler returns, or use requires-new"
    return new TransactionError('no-transaction', text)
  }
  const message =
    'the transaction of this work was rolled back; for changes that must stay, use requires-new'
  return new TransactionError('rolled-back', message, { cause: failures[0] })
}

/** Runs work that participates in a unit. If it fails, the unit becomes rollback-only. */
export async function participate<R>(
  unit: Unit<unknown>,
  work: () => R | Promise<R>,
  { undoes }: TransactionAttributes,
): Promise<R> {
  try {
    return await work()
  } catch (error) {
    if (undoes === undefined || undoes(error)) unit.fail(error)
    throw error
  }
}

/** Runs work in the transaction of other work, within its own limits. */
export function join<R>(
  unit: Unit<unknown>,
  work: () => R | Promise<R>,
  attributes: TransactionAttributes,
): Promise<R> {
  const limitedWork = (): R | Promise<R> =>
    limited(attributes, (limit) => until(limit, unit, work)())
  return participate(unit, limitedWork, attributes)
}
