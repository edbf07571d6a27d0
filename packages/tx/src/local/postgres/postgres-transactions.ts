import type { SqlDriver } from '@lockstep/drivers'
import { withCallerReserve } from '@lockstep/drivers/internal'
import { sqlOf } from '@lockstep/drivers/internal'
import { type Milliseconds, orAborted } from '@lockstep/process'
import { withBranchDeadline } from '../connection.ts'
import { driverOf } from '../client-checks.ts'
import type { LocalUse, SqlDatabase, SqlDialect, Statement } from '../port.ts'
import { LocalTransaction } from './local-transaction.ts'
import type { PostgresConnection, PostgresSession, PostgresSource } from './postgres-client.ts'

const dialect: SqlDialect = {
  now: 'extract(epoch from now())::bigint',
  name: 'text',
  counter: 'bigint generated always as identity',
  text: 'text',
  forUpdate: 'for update',
  unlessExists: (key) => `on conflict (${key}) do nothing`,
}

export class PostgresTransactions<Connection extends PostgresConnection = PostgresConnection>
  implements SqlDatabase<PostgresSession<Connection>>
{
  readonly dialect: SqlDialect = dialect
  /** @internal */
  readonly builtOn: SqlDriver<Connection>

  constructor(database: PostgresSource<Connection>) {
    this.builtOn = driverOf(database, 'postgres')
  }

  create(sql: string): Promise<void> {
    return withCallerReserve(this.builtOn).create(sql)
  }

  transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: PostgresSession<Connection>, run: Statement) => Promise<Value>,
    { branch, heard: onStatement, globalLockCheck }: LocalUse = {},
  ): Promise<Value> {
    const id = 'the local transaction of this session'
    return withBranchDeadline(branch ?? { timeoutMs }, async (deadline) => {
      const local = await LocalTransaction.begin(this.builtOn, deadline, {
        id,
        timeoutMs,
        branch,
        globalLockCheck,
      })
      const query = (...statement: Parameters<PostgresConnection['query']>): unknown => {
        onStatement?.(sqlOf(statement))
        return local.run(...statement)
      }
      const run: Statement = async (text, values) => {
        local.throwIfEnded()
        let number = 0
        const numbered = text.replaceAll('?', () => `$${++number}`)
        return (await local.own.query(numbered, values?.map(String))).rows
      }
      try {
        const session = { query: query as Connection['query'] }
        const value = await orAborted(work(session, run), deadline)
        local.close()
        await local.end('commit', 'COMMIT')
        return value
      } catch (error) {
        await local.rollback()
        throw error
      }
    })
  }
}
