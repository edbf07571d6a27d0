import type { Milliseconds } from '@lockstep/process'
import type { SqlDatabase, SqlDialect, Statement } from '../sql-database.ts'
import { LocalTransaction } from './local-transaction.ts'
import type { PostgresConnection, PostgresPool } from './postgres-pool.ts'
import type { PostgresSession } from '../../xa/postgres-resource.ts'

const dialect: SqlDialect = {
  now: 'extract(epoch from now())::bigint',
  name: 'text',
  counter: 'bigint generated always as identity',
  text: 'text',
  forUpdate: 'for update',
  unlessExists: (key) => `on conflict (${key}) do nothing`,
}

/** Local transactions in PostgreSQL, by a pool of `pg` or a `PglitePool`. */
export class PostgresDatabase<Connection extends PostgresConnection = PostgresConnection>
  implements SqlDatabase<PostgresSession<Connection>>
{
  readonly dialect: SqlDialect = dialect
  readonly #pool: PostgresPool<Connection>

  constructor(pool: PostgresPool<Connection>) {
    this.#pool = pool
  }

  async transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: PostgresSession<Connection>, run: Statement) => Promise<Value>,
  ): Promise<Value> {
    const id = 'the local transaction of this session'
    const local = await LocalTransaction.begin(this.#pool, { id, timeoutMs })
    const query = (...statement: Parameters<PostgresConnection['query']>): unknown =>
      local.run(...statement)
    try {
      const session = { query: query as Connection['query'] }
      const value = await work(session, (text, values) => rowsOf(local.connection, text, values))
      local.close()
      await local.end('commit', 'COMMIT')
      return value
    } catch (error) {
      if (!local.isEnded) await local.end('rollback', 'ROLLBACK').catch(() => undefined)
      throw error
    }
  }
}

async function rowsOf(
  connection: Pick<PostgresConnection, 'query'>,
  text: string,
  values: Parameters<Statement>[1],
): ReturnType<Statement> {
  let number = 0
  const numbered = text.replaceAll('?', () => `$${++number}`)
  const { rows } = await connection.query(numbered, values?.map(String))
  return rows as Awaited<ReturnType<Statement>>
}
