/** This package's own prepared statements. */
import type { SqlConnection, SqlDriver } from '@lockstep/drivers'
import { notePrepared } from '@lockstep/drivers/internal'
import type { Statement } from '../port.ts'

type Rows = Awaited<ReturnType<Statement>>
type Values = readonly (string | number)[]

interface Client {
  /** A pool wraps the same connection anew for each caller. */
  readonly connection?: object
  execute(options: object, values: Values): Promise<readonly [Rows]>
  unprepare?(options: object): void
}

/** `ER_MAX_PREPARED_STMT_COUNT_REACHED` */
const tooManyPrepared = 1461
const withoutPrepared = new WeakSet<SqlDriver>()
const defaultCast = (_field: unknown, next: () => unknown): unknown => next()

/** A pool's own `typeCast` is written for text, and would misread the binary row. Only a function replaces it. */
function optionsOf(sql: string): object {
  return { sql, rowsAsArray: false, nestTables: false, typeCast: defaultCast }
}

/** The prepared statements of a connection that leads directly to its server. */
export class PreparedQueries {
  readonly #driver: SqlDriver
  readonly #client: Client

  constructor(driver: SqlDriver, connection: SqlConnection) {
    this.#driver = driver
    this.#client = connection.client as Client
  }

  /** Identifies the server's session, or only its pool if a wrapper hides the connection. */
  get session(): object {
    return this.#client.connection ?? this.#driver
  }

  get canClose(): boolean {
    return this.#client.unprepare !== undefined
  }

  /** Prepares the query at its first use. `undefined` once the server has had no room for a statement. */
  async execute(sql: string, values: Values = []): Promise<Rows | undefined> {
    if (withoutPrepared.has(this.#driver)) return undefined
    const options = optionsOf(sql)
    try {
      notePrepared(this.#client, options)
      return (await this.#client.execute(options, values))[0]
    } catch (error) {
      if (Reflect.get(Object(error), 'errno') !== tooManyPrepared) throw error
      withoutPrepared.add(this.#driver)
      return undefined
    }
  }

  /** Frees the statement, if it is prepared. This takes no round trip. */
  close(sql: string): void {
    this.#client.unprepare?.(optionsOf(sql))
  }
}
