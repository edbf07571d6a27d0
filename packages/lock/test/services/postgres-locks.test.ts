import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { Client, Pool } from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { createPostgresLocks, postgresLocks } from '../../src/index.ts'
import { PostgresLockStore } from '../../src/postgres/postgres-lock-store.ts'
import type { StoredLocks } from '../../src/core/stored-locks.ts'
import { locksHold } from '../lock-suite.ts'
import { locksOutliveHolders, locksSurviveCrashes } from './crash-suite.ts'
import { settingsHold } from './postgres-settings.ts'
import { poolersHold } from './pooler-suite.ts'
import { RealBench } from './real-bench.ts'
import { locksExcludeReleased } from './released.ts'

const patience = { timeout: 60_000 }

describe.skipIf(!hasServer('postgres'))('locks in PostgreSQL', () => {
  let server: RunningServer
  let admin: Client
  const connect = (): Client => new Client({ connectionString: server.url })
  beforeAll(async () => {
    // Without this, each start after a crash would sync the whole data directory.
    server = await startServer('postgres', { settings: { fsync: 'off', max_connections: '200' } })
    admin = connect()
    admin.on('error', () => undefined)
    await admin.connect()
    await createPostgresLocks(admin)
    await createPostgresLocks(admin)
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
    locksExcludeReleased(
      () => bench,
      async (resource) => {
        const old = connect()
        await old.connect()
        const key = "hashtextextended('lockstep/' || $1, 0)"
        const { rows } = await old.query(
          `select nextval('lock_tokens') as token where pg_try_advisory_lock(${key})`,
          [resource],
        )
        return rows.length === 0
          ? old.end()
          : { token: Number(rows[0].token), release: () => old.end() }
      },
    )

    describe.skipIf(!hasServer('pgbouncer'))('through PgBouncer in session mode', () => {
      let pooler: RunningServer
      const pooled = new RealBench(
        () => new PostgresLockStore({ connect: () => new Client(pooler.url) }),
      )
      beforeAll(async () => {
        const settings = {
          server_port: String(server.port),
          pool_mode: 'session',
          default_pool_size: '80',
        }
        pooler = await startServer('pgbouncer', { settings })
      })
      afterAll(async () => {
        await pooled.close()
        await pooler.stop()
      })
      locksHold(() => pooled, 'pooled ')
    })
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
    expect(await client().tryAcquire('left', { ttlMs: 600_000 })).toBeUndefined()
    const left = Array.from({ length: 5 }, () =>
      client().acquire('left', { waitMs: 50, ttlMs: 600_000 }),
    )
    const ends = await Promise.allSettled(left)
    expect(ends.map(({ status }) => status)).toEqual(left.map(() => 'rejected'))
    await expect.poll(others, patience).toBe(1)
    expect(await lock.release()).toBe(true)
    await expect.poll(others, patience).toBe(0)
  })

  test('the callers of one process take three connections for a lock, however many they are', async () => {
    const locks = client()
    const first = await locks.acquire('crowd')
    const crowd = Array.from({ length: 12 }, () =>
      locks.using('crowd', { waitMs: 60_000 }, async ({ token }) => token),
    )
    await bench.settle()
    expect(await others()).toBe(3)
    await first.release()
    expect(new Set(await Promise.all(crowd)).size).toBe(12)
    await expect.poll(others, patience).toBe(0)
  })

  test('a waiter whose connection is ended connects again', async () => {
    const first = await client().acquire('reconnected')
    const waiting = client().acquire('reconnected', { waitMs: 60_000 })
    const sql =
      "select pg_terminate_backend(pid) from pg_locks where locktype = 'advisory' and not granted"
    await expect.poll(async () => (await admin.query(sql)).rowCount, patience).toBe(1)
    await first.release()
    expect(await (await waiting).release()).toBe(true)
  })

  settingsHold(() => server)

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

  test('each holder and waiter gets a connection with the settings of the pool, and closes it', async () => {
    // With this parser, a false that is read as the client gives it would count as a grant.
    const types = { getTypeParser: () => String }
    const pool = new Pool({ connectionString: server.url, types })
    let open = 0
    pool.on('connect', (opened) => {
      open++
      opened.on('end', () => open--)
    })
    onTestFinished(() => pool.end())
    await using locks = postgresLocks({ database: pool, answerMs: patience.timeout })
    const first = await locks.acquire('pooled')
    expect([open, pool.totalCount]).toEqual([1, 0])
    expect(await locks.tryAcquire('pooled')).toBeUndefined()
    const second = locks.acquire('pooled', { waitMs: patience.timeout })
    await first.release()
    expect((await second).token).toBeGreaterThan(first.token)
    await (await second).release()
    await expect.poll(() => open, patience).toBe(0)
    expect(() => postgresLocks({ database: admin })).toThrow('give a Pool')
  })

  test('a server before version 14 is refused', async () => {
    const old = (): Client => {
      const connection = connect()
      const query = connection.query.bind(connection)
      connection.query = (sql) => query(sql.replace("current_setting('server_version')", "'13.9'"))
      return connection
    }
    await expect(
      postgresLocks({ connect: old, answerMs: patience.timeout }).acquire('old'),
    ).rejects.toMatchObject({
      code: 'invalid-option',
      cause: { code: 'unsupported-server' },
    })
  })

  test('a lock for several holders is refused', async () => {
    const shared = client().acquire('shared', { holdersMax: 2 })
    await expect(shared).rejects.toMatchObject({ code: 'invalid-option' })
  })

  describe.skipIf(!hasServer('pgbouncer'))('behind PgBouncer', () => {
    poolersHold(() => server)
  })

  locksSurviveCrashes(
    () => server,
    () => bench,
  )
})
