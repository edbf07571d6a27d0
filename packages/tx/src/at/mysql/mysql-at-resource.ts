import { resourceDrivers } from '../../core/resource-drivers.ts'
import { MysqlTransactions } from '../../local/mysql/mysql-transactions.ts'
import {
  type MysqlConnection,
  type MysqlSession,
  mysqlSession,
  type MysqlSource,
} from '../../local/mysql/mysql-session.ts'
import { AutocommitResource } from '../autocommit/autocommit-resource.ts'
import type { Execute } from '../autocommit/engine.ts'
import type { AtOptions } from '../../local/lock-wait.ts'
import { mysqlEngine } from './mysql-engine.ts'

/**
 * A MySQL or MariaDB database that commits each statement immediately, and can undo it later (AT). `enable` sets up
 * the database, and `resolve` completes a rollback that found a dirty write.
 *
 * The pool is one of `mysql2/promise`. Two statements of a session can run on different connections, until one
 * uses a user variable, `GET_LOCK` or a sequence.
 * MySQL must be 8.0.29 or later. It shows triggers only to an account with the `TRIGGER` privilege, so AT needs that.
 *
 * A row's image takes twice its size, and must fit `max_allowed_packet`. Cascades, tables outside InnoDB and
 * generated key columns are refused. So is a statement that may change another database, also through a view, a routine, or a foreign key
 * that the user can see. An unreadable definition causes one warning, unless it is declared `READS SQL DATA` or
 * `NO SQL`.
 *
 * Other modes check the global locks at their commit, on a second connection, so their users must be able to read
 * `lockstep_change`. After a cascade, or beyond 1,000 rows, they wait for every lock of the database. With
 * `globalLockCheck: 'keys'`, they then wait only for those on rows that InnoDB has locked.
 */
export function mysqlAtResource<Connection extends MysqlConnection>(
  pool: MysqlSource<Connection>,
  options: AtOptions = {},
): AutocommitResource<MysqlSession<Connection>> {
  // An older snapshot would hide the global locks of others.
  const database = new MysqlTransactions<Connection>(pool, { isolation: 'read committed' })
  const resource = new AutocommitResource(
    database,
    mysqlEngine(database.builtOn),
    sessionOf<Connection>,
    options,
  )
  resourceDrivers.set(resource, database.builtOn)
  return resource
}

function sessionOf<Connection extends MysqlConnection>(
  execute: Execute<MysqlSession<Connection>>,
): MysqlSession<Connection> {
  return mysqlSession<Connection>((method, statement: unknown, given) => {
    if (typeof statement !== 'object' || statement === null)
      return execute(statement, given, (local, ...sent) => local[method](...sent))
    // ORMs give options such as `rowsAsArray` with the SQL.
    const { sql, values, ...options } = statement as Readonly<Record<string, unknown>>
    return execute(sql, given ?? values, (local, text, sent) =>
      local[method]({ ...options, sql: text } as never, sent),
    )
  })
}
