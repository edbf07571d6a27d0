import type { SqlConnection, SqlDriver } from '@lockstep/drivers'
import { handshakeIdOf, isProxied, withReserve } from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'

/** The timeout for the server to accept the kill request. */
const interruptMs: Milliseconds = 1_000

/**
 * Closes a connection whose statement is still running, and stops that statement. A server does not notice
 * a closed connection while a statement waits, and keeps the locks of its transaction. Never rejects.
 */
export async function interrupt(driver: SqlDriver, connection: SqlConnection): Promise<void> {
  const id = handshakeIdOf(connection.client)
  connection.release(true)
  if (id === undefined || !driver.isPool) return
  // If this fails, the server's own timeouts end the statement.
  const stopping = stopStatement(driver, id).catch(() => undefined)
  await endsWithin(stopping, { timeoutMs: interruptMs })
}

async function stopStatement(driver: SqlDriver, id: number): Promise<void> {
  const other = await withReserve(driver).connect()
  try {
    // Behind a proxy, this ID may belong to another session on the server.
    if (await isProxied(other)) return
    // To cancel only the statement would miss one that the server has not begun yet.
    await other.query(
      driver.dialect === 'postgres'
        ? `select pg_terminate_backend(${id})`
        : `kill connection ${id}`,
    )
  } finally {
    other.release()
  }
}
