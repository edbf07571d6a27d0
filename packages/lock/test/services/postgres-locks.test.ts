import { postgresDatabase } from '@lockstep/idgen'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { Client } from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  createPostgresLocks,
  type PostgresConnection,
  PostgresLockStore,
} from '../../src/postgres/postgres-lock-store.ts'
import { StoredLocks } from '../../src/stored-locks.ts'
import { locksHold } from '../lock-suite.ts'
import { locksOutliveHolders, locksSurviveCrashes } from './crash-suite.ts'
import { RealBench } from './real-bench.ts'

const patience = { timeout: 60_000 }

describe.skipIf(!hasServer('postgres'))('locks in PostgreSQL', () => {
  let server: RunningServer
  let admin: Client
  const connect = (): Client => new Client({ connectionString: server.url })
  beforeAll(async () => {
    // Without this, each start after a crash would sync the whole data directory.
    server = await startServer('postgres', { settings: { fsync: 'off' } })
    admin = connect()
    admin.on('error', () => undefined)
    await admin.connect()
    await createPostgresLocks(postgresDatabase(admin))
    await createPostgresLocks(postgresDatabase(admin))
  })
  afterAll(async () => {
    await bench.close()
    await admin.end()
    await server.stop()
  })

  const bench = new RealBench(() => new PostgresLockStore({ connect }))
  const client = (): StoredLocks => bench.client()

  describe.concurrent('while the server runs', () => {
    locksOutliveHolders(
      'postgres',
      () => [server],
      () => bench,
    )
    locksHold(() => bench)
  })

  const others = async (): Promise<number> => {
    const { rows } = await admin.query(
      "select count(*)::int as count from pg_stat_activity where backend_type = 'client backend'",
    )
    return (rows[0] as { readonly count: number }).count - 1
  }

  test('a caller that gives up leaves no connection behind, though the lock stays taken', async () => {
    await expect.poll(others, patience).toBe(0)
    const lock = await client().acquire('left')
    const left = Array.from({ length: 5 }, () => client().acquire('left', { waitMs: 50 }))
    const ends = await Promise.allSettled(left)
    expect(ends.map(({ status }) => status)).toEqual(left.map(() => 'rejected'))
    await expect.poll(others, patience).toBe(1)
    expect(await lock.release()).toBe(true)
    await expect.poll(others, patience).toBe(0)
  })

  test('a holder hears at once that the server has ended its connection', async () => {
    const lock = await client().acquire('ended', { ttlMs: 60_000 })
    await admin.query(
      'select pg_terminate_backend(pid) from pg_stat_activity where pid <> pg_backend_pid()',
    )
    await expect
      .poll(() => lock.signal.reason, patience)
      .toMatchObject({ code: 'lost', message: expect.stringMatching(/session/) })
    expect(lock.isHeld()).toBe(false)
  })

  test('a lock for several holders is refused', async () => {
    const shared = client().acquire('shared', { holdersMax: 2 })
    await expect(shared).rejects.toMatchObject({ code: 'invalid-option' })
  })

  test('a pooler that moves statements between connections is refused', async () => {
    const pooled = (): PostgresConnection => {
      const behind = [connect(), connect()] as const
      let asked = 0
      return {
        connect: () => Promise.all(behind.map((one) => one.connect())),
        end: async () => void (await Promise.all(behind.map((one) => one.end()))),
        on: (event, heard) => behind.map((one) => one.on(event, heard)),
        query: (sql, values) => (behind[++asked % 2] as Client).query(sql, values),
      }
    }
    const locks = new StoredLocks({
      store: new PostgresLockStore({ connect: pooled }),
      answerMs: 60_000,
    })
    await expect(locks.acquire('pooled')).rejects.toMatchObject({
      message: expect.stringMatching(/a pooler/),
    })
    await expect.poll(others, patience).toBe(0)
  })

  locksSurviveCrashes(
    () => server,
    () => bench,
  )
})
