import type { SqlClient } from '@lockstep/drivers'
import type { Locks } from '@lockstep/lock'
import { systemClock } from '@lockstep/process'
import { onTestFinished } from 'vitest'
import {
  DatabaseSequence,
  LeasedWorker,
  SqlRedisFloor,
  SqlSegmentStore,
  SqlWorkerLeases,
  SqlWorkerRegistry,
  type WorkerLeases,
} from '../../../src/index.ts'
import type { Grant, Store } from './crossing.ts'

let nodes = 0

/** The option under which a risky server is refused. */
export const strict = { checksServer: true }

/** Leases a worker id, and keeps renewing it for as long as its connection lasts. */
export async function leased(leases: WorkerLeases): Promise<Grant> {
  const worker = await LeasedWorker.open({ leases })
  onTestFinished(() => void worker.close().catch(() => undefined))
  return {
    value: BigInt(worker.workerId),
    isHeld: () => systemClock.elapsed() < worker.heldUntilMs(),
  }
}

/** Takes a lock, and closes the locks. */
export async function token(locks: Locks, ttlMs = 10_000): Promise<Grant> {
  try {
    await using lock = await locks.acquire('orders', { ttlMs, waitMs: 60_000 })
    return { value: BigInt(lock.token) }
  } finally {
    await locks.close()
  }
}

/** Creates the tables while the server has its default settings. */
export async function createTables(database: SqlClient): Promise<void> {
  await new DatabaseSequence({ database, name: 'orders' }).create()
  await new SqlSegmentStore({ database }).create('orders', { step: 10 })
  await new SqlRedisFloor({ database }).create()
  await new SqlWorkerLeases({ database }).create()
  await new SqlWorkerRegistry({ database }).create()
}

export const tables: Readonly<Record<string, Store<SqlClient>>> = {
  DatabaseSequence: async (database) => ({
    value: await new DatabaseSequence({ ...strict, database, name: 'orders' }).next(),
  }),
  SqlSegmentStore: async (database) => ({
    value: (await new SqlSegmentStore({ ...strict, database }).load('orders')).first,
  }),
  SqlRedisFloor: async (database) => ({
    value: BigInt((await new SqlRedisFloor({ ...strict, database }).begin('orders')).era),
  }),
  SqlWorkerLeases: async (database) => {
    const lent = await new SqlWorkerLeases({ ...strict, database, leaseMs: 3_600_000 }).lend()
    return { value: BigInt(lent!.workerId) }
  },
  SqlWorkerRegistry: async (database) => ({
    value: BigInt(
      (await new SqlWorkerRegistry({ ...strict, database }).register(`n${++nodes}`)).workerId,
    ),
  }),
}
