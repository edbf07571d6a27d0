import { type SqlDriver, sqlFailureOf, type SqlResult, type TextRow } from '@lockstep/drivers'
import { DurableSql, isPermissionDenied } from '@lockstep/drivers/internal'
import { withQueryTimeout } from '../local/query-timeout.ts'
import { transactionsOf } from '../local/transactions-of.ts'
import { asInvalidOption } from '../local/client-checks.ts'
import { createTable, type SqlDialect } from '../local/port.ts'

/** The milliseconds since 1970 by the server's clock, whatever the time zone of the session. */
const nowMs = {
  postgres: '(extract(epoch from clock_timestamp()) * 1000)::bigint',
  mysql: "(timestampdiff(microsecond, '1970-01-01', utc_timestamp(3)) div 1000)",
  sqlite: "cast((julianday('now') - 2440587.5) * 86400000 as integer)",
}

/** Runs the statements of an engine, each in a transaction of its own. */
export class Statements {
  readonly dialect: SqlDialect
  readonly nowMs: string
  readonly isPostgres: boolean
  readonly #driver: SqlDriver
  readonly #durable: DurableSql

  constructor(driver: SqlDriver, checksServer: boolean | undefined) {
    this.dialect = transactionsOf(driver).dialect
    this.nowMs = nowMs[driver.dialect]
    this.isPostgres = driver.dialect === 'postgres'
    this.#durable = new DurableSql(driver, { checksServer, table: 'lockstep_saga' })
    this.#driver = this.#durable.driver
  }

  /** A `?` stands for each value. */
  run(sql: string, values: readonly (string | number)[] = []): Promise<SqlResult<TextRow>> {
    let position = 0
    const own = sql.replaceAll('?', () => this.#driver.placeholder(++position))
    return withQueryTimeout(this.#durable.query(own, values.map(String)).catch(asInvalidOption))
  }

  /** Creates the tables unless they exist, so that a role without that privilege can use them. */
  async create(): Promise<void> {
    try {
      return void (await this.run('select life from lockstep_saga_engine where 1 = 0'))
    } catch (error) {
      if (sqlFailureOf(error) !== 'missing-table' && !isPermissionDenied(error)) throw error
    }
    const { name, text } = this.dialect
    const database = transactionsOf(this.#driver)
    // No index begins with `app`. Until it has statistics, PostgreSQL would read all sagas by that one.
    const sagas = `
      app ${name} not null,
      id ${name} not null,
      run ${name} not null unique,
      plan ${name} not null,
      origin ${text} not null,
      state varchar(12) not null,
      due bigint not null,
      progress ${text} not null,
      owner ${name} not null,
      version bigint not null,
      inbox ${text} not null,
      pokes bigint not null,
      primary key (id, app),
      unique (state, app, due, id)`
    await createTable(database, 'lockstep_saga', sagas)
    const engines = `life ${name} primary key, app ${name} not null, plans ${text} not null, expires bigint not null`
    await createTable(database, 'lockstep_saga_engine', engines)
  }
}

/** The placeholders of a list. No column holds the empty string that stands for an empty list. */
export function listOf(values: readonly string[]): string {
  return values.length === 0 ? "('')" : `(${values.map(() => '?').join(', ')})`
}
