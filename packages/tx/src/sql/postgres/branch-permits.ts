import { Semaphore } from '@lockstep/process/async'
import type { PostgresPool } from './postgres-pool.ts'

const placesByPool = new WeakMap<object, Semaphore>()

/**
 * The places of a pool for parts of transactions: all connections but one. The last one serves the log,
 * recovery, and the end of parts. Without it, transactions could wait for each other until their timeout:
 *
 * 1. A part has promised to commit, and keeps the lock of a row.
 * 2. Other parts take all connections, and wait for this row.
 * 3. The decision finds no connection.
 *
 * Returns `undefined` for a pool that does not tell its size, or has no connection to spare.
 */
export function placesOf(pool: Pick<PostgresPool, 'options'>): Semaphore | undefined {
  const { max = 0 } = pool.options ?? {}
  if (max < 3) return undefined
  const places = placesByPool.get(pool) ?? new Semaphore(max - 1)
  placesByPool.set(pool, places)
  return places
}
