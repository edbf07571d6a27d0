/**
 * Keeps the server connection of a pooler from prepare to commit.
 *
 * PgBouncer in transaction mode takes the server connection back after PREPARE TRANSACTION. Transactions
 * that wait for the prepared row then fill its pool, and COMMIT PREPARED waits behind them until they time
 * out. So an empty transaction follows the prepare in the same message, and pins the connection.
 */
import type { PostgresClient } from './postgres.ts'

/** The undocumented connection that `pg` passes to a query that submits itself, such as a `pg-cursor`. */
interface Wire {
  parse(message: { readonly text: string }): void
  bind(message: object): void
  execute(message: object): void
  sync(): void
}

/**
 * Ends the empty transaction, and runs a statement on the same server connection. Two queries would let the
 * pooler in between, and a string of two statements is a transaction block, which COMMIT PREPARED refuses.
 */
export function afterPin(
  client: PostgresClient,
  sql: string,
): Promise<{ command: string; rows: [] }> {
  return new Promise((resolve, reject) => {
    const pipeline = {
      submit(wire: Wire): void {
        for (const text of ['rollback', sql]) {
          wire.parse({ text })
          wire.bind({})
          wire.execute({})
        }
        wire.sync()
      },
      // With a `query_timeout`, `pg` wraps this function to clear its timer.
      callback: (error?: unknown): void =>
        error === undefined ? resolve({ command: '', rows: [] }) : reject(error),
      handleCommandComplete: (): void => undefined,
      handleReadyForQuery: (): void => pipeline.callback(),
      handleError: (error: unknown): void => pipeline.callback(error),
    }
    void client.query(pipeline as unknown as string)
  })
}
