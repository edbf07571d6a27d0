/**
 * Keeps the server connection of a pooler from the vote to the decision.
 *
 * PgBouncer in transaction mode takes the server connection back after PREPARE TRANSACTION. Transactions
 * that wait for the prepared row then fill its pool, and COMMIT PREPARED waits behind them until they time
 * out. So an empty transaction follows the vote in the same message, and pins the connection.
 */
import type { SqlDriver } from '@lockstep/drivers'
import type { Signal } from '@lockstep/process'
import { isProxied } from '../interrupt.ts'
import type { PostgresConnection, PostgresResult } from './postgres-client.ts'

/** What `pg` hands to a statement that submits itself, as it does to `pg-cursor`. */
interface Wire {
  parse(message: { readonly text: string }): void
  bind(message: object): void
  execute(message: object): void
  sync(): void
}

const pooled = new WeakMap<SqlDriver, boolean>()

/** Whether a pooler stands before the database. Asks until it has one answer. */
export async function hasPooler(driver: SqlDriver, deadline: Signal): Promise<boolean> {
  const known = driver.isPool ? pooled.get(driver) : false
  if (known !== undefined) return known
  const connection = await driver.connect(deadline)
  const found = await isProxied(connection).finally(() => connection.release())
  pooled.set(driver, found)
  return found
}

/**
 * Ends the empty transaction, and runs a statement on the same server connection. Two queries would let the
 * pooler in between, and a string of two statements is a transaction block, which COMMIT PREPARED refuses.
 */
export function afterPin(client: PostgresConnection, sql: string): Promise<PostgresResult> {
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
