import { PGlite } from '@electric-sql/pglite'
import { hasServer, startServer } from '@lockstep/servers'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { postgresLiteral, sqlDriver, sqlFailureOf } from '../../src/index.ts'
import { twinOf } from '../../src/internal.ts'
import { sqlCases } from '../sql-cases.ts'

describe('PGlite', () => {
  const client = new PGlite()
  afterAll(() => client.close())
  sqlCases(() => sqlDriver(client))
})

describe.skipIf(!hasServer('postgres'))('PostgreSQL', () => {
  let server
  const clients = []
  const opened = (Kind, options = {}) => {
    const client = new Kind({ connectionString: server.url, ...options })
    clients.push(client.on('error', () => {}))
    return client
  }
  const setting = (text) => sqlDriver(opened(pg.Pool, { options: `-c ${text}` }))
  beforeAll(async () => void (server = await startServer('postgres')))
  afterAll(async () => {
    await Promise.all(clients.map((client) => client.end()))
    await server.stop()
  })

  describe('by a pool', () => {
    sqlCases(() => sqlDriver(opened(pg.Pool)))
  })

  describe('by a client with its own type parsers', () => {
    sqlCases(async () => {
      const types = { getTypeParser: (oid) => (oid === 23 ? BigInt : (text) => Buffer.from(text)) }
      const client = opened(pg.Client, { types })
      await client.connect()
      return sqlDriver(client)
    })
  })

  /** Opens pools of two connections for a new role. */
  async function limitedTo(limit: number) {
    const url = Object.assign(new URL(server.url), { username: `limited${limit}` })
    await opened(pg.Pool).query(`create role ${url.username} login connection limit ${limit}`)
    return () => opened(pg.Pool, { connectionString: url.href, max: 2 })
  }

  test.for([2, 3])('a twin leaves the pool its share of %i connections', async (limit) => {
    const pool = (await limitedTo(limit))()
    const held = []
    while (held.length < limit - 1) held.push(await twinOf(pool).connect())
    const work = await Promise.allSettled([1, 2, 3].map(() => pool.query('select 1')))
    for (const connection of held) connection.release(true)
    expect(work.filter(({ status }) => status === 'rejected')).toEqual([])
  })

  test('a twin takes an idle connection of the pool when others have reached the limit', async () => {
    const pools = [1, 2].map(await limitedTo(4))
    await Promise.all([...pools, ...pools].map((pool) => pool.query('select 1')))
    const connection = await twinOf(pools[0]).connect()
    expect(pools[0].idleCount).toBe(1)
    connection.release(true)
  })

  test('eight programs create the same objects at once', async () => {
    const drivers = Array.from({ length: 8 }, () => sqlDriver(opened(pg.Pool)))
    await Promise.all(drivers.map((driver) => driver.server()))
    for (let round = 0; round < 5; round++) {
      const statements = [
        `create schema if not exists race${round}`,
        `create table if not exists race${round}.t (id serial primary key)`,
        `create or replace function race${round}.f() returns int language sql as 'select 1'`,
      ]
      await Promise.all(drivers.map((driver) => driver.create(...statements)))
    }
  })

  test('concurrent updates all count where transactions are serializable', async () => {
    const driver = setting('default_transaction_isolation=serializable')
    await driver.create('create table counter as select 0 as n')
    await Promise.all(
      Array.from({ length: 40 }, () => driver.query('update counter set n = n + 1')),
    )
    expect((await driver.query('select n from counter')).rows).toEqual([{ n: '40' }])
  })

  test("Lockstep's statements commit durably, and the application's keep their setting", async () => {
    const driver = setting('synchronous_commit=off')
    const sql = "select current_setting('synchronous_commit') as sync"
    expect(await driver.query('select 1 from nowhere').catch(sqlFailureOf)).toBe('missing-table')
    expect((await driver.query(sql)).rows).toEqual([{ sync: 'on' }])
    expect((await driver.execute(sql)).rows).toEqual([{ sync: 'off' }])
  })

  test('so do they on a single connection', async () => {
    const client = opened(pg.Client, { options: '-c synchronous_commit=off' })
    await client.connect()
    const sql = "select current_setting('synchronous_commit') as sync"
    expect((await sqlDriver(client).query(sql)).rows).toEqual([{ sync: 'on' }])
    await sqlDriver(client)
      .query('select 1 / 0')
      .catch(() => {})
    expect((await client.query(sql)).rows).toEqual([{ sync: 'off' }])
  })

  test.for(['on', 'off'])(
    'a literal is exact with standard_conforming_strings %s',
    async (value) => {
      const text = String.raw`a\'; \n''`
      const driver = setting(`standard_conforming_strings=${value}`)
      expect((await driver.query(`select ${postgresLiteral(text)} as text`)).rows).toEqual([
        { text },
      ])
    },
  )

  test('a connection that breaks while it is lent, or arrives too late, is not lost to the pool', async () => {
    const pool = opened(pg.Pool, { max: 1 })
    const driver = sqlDriver(pool)
    const held = await driver.connect()
    const leave = new AbortController()
    const waiting = driver.connect(leave.signal)
    leave.abort(new Error('left'))
    await expect(waiting).rejects.toThrow('left')
    const ended = new Promise((resolve) => held.client.on('end', resolve))
    await setting('lock_timeout=0').query(`select pg_terminate_backend(${held.client.processID})`)
    await ended
    held.release()
    expect((await driver.query('select 1 as one')).rows).toEqual([{ one: '1' }])
  })
})
