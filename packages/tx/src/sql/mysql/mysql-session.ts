import type { MysqlPool, SqlDriver } from '@lockstep/drivers'
import type { StatementGuard } from '../statement-guard.ts'

/** The functions of a connection of `mysql2/promise` that this package uses. */
export interface MysqlConnection {
  query(sql: string, values?: unknown): Promise<readonly [result: unknown, ...rest: unknown[]]>
  execute(sql: string, values?: unknown): Promise<readonly [result: unknown, ...rest: unknown[]]>
  /** Gives the connection back to its pool. */
  release(): void
  /** Closes the connection at once. */
  destroy(): void
}

/** A MariaDB or MySQL database: a pool of `mysql2/promise`, or its driver. */
export type MysqlSource<Connection extends MysqlConnection = MysqlConnection> =
  | MysqlPool<Connection>
  | SqlDriver<Connection>
  | SqlDriver

/** Runs statements of one transaction. Both functions are those of the connection. */
export type MysqlSession<Connection extends MysqlConnection> = Pick<Connection, 'query' | 'execute'>

/** The session of one transaction on a connection. */
export function guardedSession<Connection extends MysqlConnection>(
  connection: Connection,
  guard: StatementGuard,
): MysqlSession<Connection> {
  const session: MysqlSession<MysqlConnection> = {
    query: (...statement) => guard.run(() => connection.query(...statement)),
    execute: (...statement) => guard.run(() => connection.execute(...statement)),
  }
  return session as MysqlSession<Connection>
}
