import {
  DriverError,
  type SqlClient,
  type SqlDialect,
  type SqlDriver,
  sqlDriver,
} from '@lockstep/drivers'
import { checkSqlServer } from '@lockstep/drivers/internal'
import { TxError } from '../core/tx-error.ts'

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
 * Reports a MySQL or MariaDB whose crash can lose a prepared or committed branch, while the other branches
 * stay committed. The driver's `checksServer` decides whether that is a warning or a refusal.
 *
 * @throws {TxError} `invalid-option`.
 */
export function checkMysqlServer(driver: SqlDriver): Promise<void> {
  return checkSqlServer(driver, 'crash').catch(asInvalidOption)
}
