import {
  type SqlClient,
  type SqlConnection,
  type SqlDialect,
  type SqlDriver,
  sqlDriver,
} from '@lockstep/drivers'
import { Cancellation } from '@lockstep/process'
import { TxError } from '../core/tx-error.ts'

/**
 * The driver of a client that must be of one dialect.
 *
 * @throws {TxError} `invalid-option`.
 */
export function driverOf<Client>(client: SqlClient, dialect: SqlDialect): SqlDriver<Client> {
  const driver = sqlDriver(client) as SqlDriver<Client>
  if (driver.dialect !== dialect)
    throw new TxError('invalid-option', `this needs a ${dialect} database, not ${driver.dialect}`)
  // Only closing a connection resets its variables and frees its prepared branch.
  if (dialect === 'mysql' && driver.connectionsMax === 1)
    throw new TxError('invalid-option', 'transactions need a pool of mysql2, not one connection')
  return driver
}

const never = new Cancellation()

/**
 * Takes a connection for a transaction. The wait for a database's only connection has no limit, because
 * each transaction in the queue may take as long as its own timeout.
 */
export function connectionTo<Client>(driver: SqlDriver<Client>): Promise<SqlConnection<Client>> {
  return driver.connect(driver.connectionsMax === 1 ? never : undefined)
}
