import type { SqlConnection, SqlDriver } from '@lockstep/drivers'
import type { Statement } from '../port.ts'
import type { StatementGuard } from '../statement-guard.ts'
import { DdlProbe } from './ddl-probe.ts'
import { PreparedQueries } from './prepared-queries.ts'

/** Runs this package's statements on a connection. With `preparing`, the driver's server may keep prepared ones. */
export function statementOn(
  connection: SqlConnection,
  guard: StatementGuard,
  preparing: SqlDriver | undefined,
): Statement {
  const query = (sql: string, values?: readonly (string | number)[]) =>
    connection.query(sql, values?.map(String))
  const run: Statement = async (sql, values) => (await guard.run(() => query(sql, values))).rows
  const counted: Statement['counted'] = async (sql, values) =>
    (await guard.run(() => query(sql, values))).changed
  if (preparing === undefined) return Object.assign(run, { counted })
  const prepared = new PreparedQueries(preparing, connection)
  const probe = new DdlProbe(connection, prepared, guard)
  return Object.assign(run, {
    counted,
    prepared: async (sql, values) =>
      (await guard.run(() => prepared.execute(sql, values?.map(String)))) ?? run(sql, values),
    isAtVersion: (...given) => probe.isAtVersion(...given),
  } satisfies Partial<Statement>)
}
