import { Semaphore } from '@lockstep/process/async'
import type { PostgresConnection, PostgresPool } from './postgres-pool.ts'

/** The functions of a PGlite that this package uses. */
export interface PgliteClient {
  query(sql: string, values: string[]): Promise<{ readonly rows: readonly unknown[] }>
  /** Runs several statements, and returns a result for each. */
  exec(sql: string): Promise<readonly { readonly rows: readonly unknown[] }[]>
}

/**
 * Makes a pool of a PGlite, for `PostgresResource`. A PGlite has one connection, so its transactions
 * run one after the other.
 *
 * The PGlite needs `startParams` with `-c`, `max_prepared_transactions=16` after its own defaults.
 * Nobody else should use it while a coordinator runs.
 */
export class PglitePool implements PostgresPool {
  readonly #client: PgliteClient
  readonly #turns = new Semaphore()

  constructor(client: PgliteClient) {
    this.#client = client
  }

  async connect(): Promise<PostgresConnection> {
    const endTurn = await this.#turns.acquire()
    return {
      query: (sql, values) => this.#run(sql, values),
      release: (isBroken = false) => {
        // The connection stays, so the next transaction must not find the rest of this one.
        if (isBroken) void this.#client.exec('rollback').then(endTurn, endTurn)
        else endTurn()
      },
      on: () => undefined,
      removeListener: () => undefined,
    }
  }

  async query(sql: string, values?: string[]): ReturnType<PostgresPool['query']> {
    const connection = await this.connect()
    try {
      return await connection.query(sql, values)
    } finally {
      connection.release()
    }
  }

  async #run(sql: string, values?: string[]): ReturnType<PostgresPool['query']> {
    const result =
      values === undefined
        ? (await this.#client.exec(sql)).at(-1)
        : await this.#client.query(sql, values)
    // PGlite does not report the answer to a command. A failed transaction never comes so far: the
    // question for its changes is refused before.
    const [command = ''] = sql.trim().split(/\s/)
    return { command: command.toUpperCase(), rows: result?.rows ?? [] }
  }
}
