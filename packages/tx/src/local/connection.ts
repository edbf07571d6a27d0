import type { SqlConnection, SqlDriver } from '@lockstep/drivers'
import { type Signal, systemClock } from '@lockstep/process'
import type { BranchOptions } from '../core/resource.ts'
import { deadlineOf } from '../core/timeout.ts'
import { permitFor } from './branch-permits.ts'

/** A branch's timeout, and the identity of its global transaction. */
export type BranchWait = Pick<BranchOptions, 'timeoutMs' | 'lifetime'> &
  Partial<Pick<BranchOptions, 'id'>>

export interface TransactionConnection<Client> extends SqlConnection<Client> {
  /** Whether the pool has a connection left for the log while this one waits for the decision. */
  readonly leavesSpare: boolean
}

/**
 * Takes a connection for a local transaction. As the branch of a global one, it waits for a permit first.
 *
 * @throws {TxError} `overloaded` to break a deadlock.
 * @throws the reason of the deadline.
 */
export async function connectionTo<Client>(
  driver: SqlDriver<Client>,
  deadline: Signal,
  branch: BranchWait | undefined,
): Promise<TransactionConnection<Client>> {
  if (branch !== undefined)
    return await connectWithPermit(driver, branch.lifetime ?? deadline, deadline)
  return { ...(await driver.connect(deadline)), leavesSpare: false }
}

/** Runs work with a signal that is aborted on timeout, or with the global transaction. */
export async function withBranchDeadline<Value>(
  { timeoutMs, lifetime }: BranchWait,
  work: (deadline: Signal) => Promise<Value>,
): Promise<Value> {
  const deadline = deadlineOf(systemClock, timeoutMs, lifetime)
  try {
    return await work(deadline)
  } finally {
    deadline.clear()
  }
}

async function connectWithPermit<Client>(
  driver: SqlDriver<Client>,
  transaction: object,
  signal: Signal,
): Promise<TransactionConnection<Client>> {
  const permit = await permitFor(driver, transaction, signal)
  try {
    const connection = await driver.connect(signal)
    const release = (isBroken?: boolean): void => {
      connection.release(isBroken)
      permit.release()
    }
    return { ...connection, release, leavesSpare: permit.leavesSpare }
  } catch (error) {
    permit.release()
    throw error
  }
}
