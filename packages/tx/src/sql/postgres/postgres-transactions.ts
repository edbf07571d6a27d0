import type { SqlDriver } from '@lockstep/drivers'
import type { Milliseconds } from '@lockstep/process'
import { driverOf } from '../drivers.ts'
import type { SqlDatabase, SqlDialect, Statement } from '../sql-database.ts'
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

/** Local transactions in PostgreSQL. */
export class PostgresTransactions<Connection extends PostgresConnection = PostgresConnection>
  implements SqlDatabase<PostgresSession<Connection>>
{
  readonly dialect: SqlDialect = dialect
  readonly #driver: SqlDriver<Connection>

  constructor(database: PostgresSource<Connection>) {
    this.#driver = driverOf(database, 'postgres')
  }

  create(sql: string): Promise<void> {
    return this.#driver.create(sql)
  }

  async transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: PostgresSession<Connection>, run: Statement) => Promise<Value>,
  ): Promise<Value> {
    const id = 'the local transaction of this session'
    const local = await LocalTransaction.begin(this.#driver, { id, timeoutMs })
    const query = (...statement: Parameters<PostgresConnection['query']>): unknown =>
      local.run(...statement)
    const run: Statement = async (text, values) => {
      let number = 0
      const numbered = text.replaceAll('?', () => `$${++number}`)
      return (await local.own.query(numbered, values?.map(String))).rows
    }
    try {
      const session = { query: query as Connection['query'] }
      const value = await work(session, run)
      local.close()
      await local.end('commit', 'COMMIT')
      return value
    } catch (error) {
      if (!local.isEnded) await local.end('rollback', 'ROLLBACK').catch(() => undefined)
      throw error
    }
  }
}
