import type { RunningServer } from '@lockstep/servers'
import { Client } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { createPostgresLocks, storedLocks } from '../../src/index.ts'
import { PostgresLockStore } from '../../src/postgres/postgres-lock-store.ts'

const patience = { timeout: 60_000 }

/** What locks do whatever the server, the role and the schema say. */
export function settingsHold(server: () => RunningServer): void {
  const connect = (options = '', user = 'postgres') =>
    new Client({ host: server().host, port: server().port, database: 'postgres', user, options })
  async function connected(options = ''): Promise<Client> {
    const client = connect(options)
    await client.connect()
    onTestFinished(() => client.end())
    return client
  }
  function locksWith(options = '', user = 'postgres', checksServer = true) {
    const clients: Client[] = []
    const own = () => clients[clients.push(connect(options, user)) - 1] as Client
    const store = new PostgresLockStore({ connect: own, checksServer })
    const locks = storedLocks({ store, answerMs: patience.timeout })
    onTestFinished(() => locks.close())
    return {
      locks,
      store,
      clients,
      tokenOf: (name: string) => locks.using(name, async ({ token }) => token),
    }
  }

  test('waiters do not block the index that the holder builds, and keep their order meanwhile', async () => {
    const admin = await connected()
    const first = await locksWith().locks.acquire('migrate')
    const waiting: Promise<number>[] = []
    const blocked = async () =>
      (await admin.query('select from pg_locks where not granted')).rowCount
    for (const count of [1, 2, 3]) {
      waiting.push(
        locksWith().locks.using('migrate', { waitMs: 3_600_000 }, async ({ token }) => token),
      )
      await expect.poll(blocked, { ...patience, interval: 5 }).toBe(count)
    }
    await admin.query('create table migrated as select 1 as n')
    await admin.query('create index concurrently on migrated (n)')
    await first.release()
    const tokens = await Promise.all(waiting)
    expect(tokens).toEqual(tokens.toSorted((a, b) => a - b))
  })

  test('nobody overtakes a waiter between two of its statements', async () => {
    const [admin, slow, other] = [await connected(), locksWith(), locksWith()]
    const first = await other.locks.acquire('paused')
    const waiting = slow.locks.acquire('paused', { waitMs: 3_600_000 })
    const blocked = async () =>
      (await admin.query('select from pg_locks where not granted')).rowCount
    await expect.poll(blocked, { ...patience, interval: 5 }).toBe(1)
    const [paused, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const client = slow.clients[0] as Client
    const query = client.query.bind(client)
    client.query = (...statement) => (
      paused.resolve(), resumed.promise.then(() => query(...statement))
    )
    await paused.promise
    await first.release()
    expect(await other.locks.tryAcquire('paused')).toBeUndefined()
    resumed.resolve()
    await waiting
  })

  test('a holder whose connection hangs ends it at the second attempt to release', async () => {
    const { clients, store } = locksWith()
    const claim = { resource: 'hanging', holder: 'a/1', ttlMs: 600_000, holdersMax: 1 }
    await store.ask(claim, false)
    Object.assign(clients[0] ?? {}, { query: () => new Promise(() => undefined) })
    void store.leave(claim)
    expect(await store.leave(claim)).toBe(false)
    await locksWith().locks.acquire('hanging', { waitMs: 60_000 })
  })

  test('a session has no timeouts and commits durably, whatever it has inherited', async () => {
    const { rows } = await (await connected()).query(
      "select name from pg_settings where name in ('statement_timeout', 'lock_timeout', 'transaction_timeout')",
    )
    const timeouts = rows.map(({ name }) => name)
    const { locks, clients } = locksWith(
      ['-c synchronous_commit=off', ...timeouts.map((name) => `-c ${name}=50s`)].join(' '),
    )
    await locks.acquire('inherited')
    const shown = await clients[0]?.query(
      'select current_setting(name) as value from unnest($1::text[]) as name',
      [[...timeouts, 'synchronous_commit']],
    )
    expect(shown?.rows.map(({ value }) => value)).toEqual([...timeouts.map(() => '0'), 'on'])
  })

  test('tokens rise among programs whose search_path finds other sequences', async () => {
    const admin = await connected()
    await admin.query('create role modest login; grant usage on sequence lock_tokens to modest')
    const [usual, tenant, modest] = [
      locksWith(),
      locksWith('-c search_path=tenant'),
      locksWith('', 'modest', false),
    ]
    // This server does not sync, and these tokens cannot follow the clock.
    await expect(locksWith('', 'modest').tokenOf('shared')).rejects.toMatchObject({
      code: 'invalid-option',
      message: expect.stringContaining('fsync = off'),
    })
    const tokens = [await usual.tokenOf('shared'), await modest.tokenOf('shared')]
    await admin.query('create schema tenant')
    await expect(tenant.locks.acquire('shared', { waitMs: 3_600_000 })).rejects.toThrow(
      'call createPostgresLocks',
    )
    await createPostgresLocks(await connected('-c search_path=tenant'))
    for (const { tokenOf } of [tenant, usual, tenant, usual]) tokens.push(await tokenOf('shared'))
    await expect(modest.tokenOf('shared')).rejects.toMatchObject({ code: 'invalid-option' })
    await admin.query(
      "drop schema tenant cascade; select setval('lock_tokens', nextval('lock_tokens') + 60000000)",
    )
    tokens.push(await modest.tokenOf('shared'), await usual.tokenOf('shared'))
    expect(tokens.filter((token, at) => token <= (tokens[at - 1] ?? 0))).toEqual([])
  })
}
