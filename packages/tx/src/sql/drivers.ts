import {
  DriverError,
  type SqlClient,
  type SqlConnection,
  type SqlDialect,
  type SqlDriver,
  sqlDriver,
} from '@lockstep/drivers'
import { checkSqlServer } from '@lockstep/drivers/internal'
import { type Signal, systemClock } from '@lockstep/process'
import type { BranchOptions } from '../core/resource.ts'
import { deadlineOf } from '../core/timeout.ts'
import { TxError } from '../core/tx-error.ts'
import { permitFor } from './branch-permits.ts'

/**
 * The driver of a client whose connections belong to this package.
 *
 * @throws {TxError} `invalid-option` for the ORM pool, which would lend a branch its own connection.
 */
export function ownDriverOf(client: SqlClient): SqlDriver {
  if (!('inSession' in Object(client))) return sqlDriver(client)
  throw new TxError('invalid-option', 'this pool is for the ORM. Give Lockstep the real pool')
}

/**
 * The driver of a client that must be of one dialect.
 *
 * @throws {TxError} `invalid-option`.
 */
export function driverOf<Client>(client: SqlClient, dialect: SqlDialect): SqlDriver<Client> {
  const driver = ownDriverOf(client) as SqlDriver<Client>
  if (driver.dialect !== dialect)
    throw new TxError('invalid-option', `this needs a ${dialect} database, not ${driver.dialect}`)
  // Only closing a connection resets its variables and frees its prepared branch.
  if (dialect === 'mysql' && !driver.isPool)
    throw new TxError('invalid-option', 'transactions need a pool of mysql2, not one connection')
  return driver
}

/** Rethrows an error, and converts a driver's setup error to `invalid-option`. */
export function asInvalidOption(cause: unknown): never {
  const isSetup = cause instanceof DriverError && cause.code.startsWith('unsupported-')
  throw isSetup ? new TxError('invalid-option', cause.message, { cause }) : cause
}

/**
 * Refuses a MySQL or MariaDB whose crash can lose a prepared or committed branch, while the other branches
 * stay committed.
 *
 * @throws {TxError} `invalid-option`.
 */
export function checkMysqlServer(driver: SqlDriver): Promise<void> {
  return checkSqlServer(driver, 'crash').catch(asInvalidOption)
}

/** A branch's timeout, and the identity of its global transaction. */
export type BranchWait = Pick<BranchOptions, 'timeoutMs' | 'lifetime'> &
  Partial<Pick<BranchOptions, 'id'>>

/** The connection of one transaction. */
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
  if (branch !== undefined) return await permitted(driver, branch.lifetime ?? deadline, deadline)
  return { ...(await driver.connect(deadline)), leavesSpare: false }
}

/** Runs work with a signal that is aborted on timeout, or with the global transaction. */
export async function within<Value>(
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

async function permitted<Client>(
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
