import type { SqlDriver } from '@lockstep/drivers'
import { Semaphore } from '@lockstep/process/async'

const permitsByDriver = new WeakMap<object, Semaphore>()

/**
 * The permits of a pool for parts of transactions: all connections but one. The last one serves the log,
 * recovery, and the end of parts. Without it, transactions could wait for each other until their timeout:
 *
 * 1. A part has promised to commit, and keeps the lock of a row.
 * 2. Other parts take all connections, and wait for this row.
 * 3. The decision finds no connection.
 *
 * Returns `undefined` for a pool that does not tell its size, or has no connection to spare.
 */
export function permitsOf(driver: SqlDriver): Semaphore | undefined {
  const { connectionsMax = 0 } = driver
  if (connectionsMax < 3) return undefined
  const permits = permitsByDriver.get(driver) ?? new Semaphore(connectionsMax - 1)
  permitsByDriver.set(driver, permits)
  return permits
}
