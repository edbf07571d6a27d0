import { PGlite } from '@electric-sql/pglite'
import { hasServer, startServer, usesMysql } from '@lockstep/servers'
import { createPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { createClient } from 'redis'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import {
  memoryCache,
  mysqlSource,
  Namespace,
  pgliteSource,
  postgresSource,
  redisCache,
  SqlSessionFactory,
  SqlSessionTemplate,
} from '../../src/sql-session/index.ts'
import { Cells, cellStatements } from '../sql-session/cells.ts'
import { sourceCases } from '../sql-session/source-cases.ts'

describe('PGlite', () => {
  let source
  beforeAll(async () => {
    const database = await PGlite.create()
    source = database
    return () => database.close()
  })
  sourceCases(() => source, 'bytea')
  describe('by its earlier adapter', () => {
    sourceCases(() => pgliteSource(source), 'bytea')
  })
})

describe.skipIf(!hasServer('postgres'))('PostgreSQL', () => {
  let pool: Pool
  beforeAll(async () => {
    const server = await startServer('postgres')
    pool = new Pool({ connectionString: server.url, max: 3 }).on('error', () => undefined)
    return () => pool.end().then(() => server.stop())
  })
  sourceCases(() => pool, 'bytea')
  describe('by its earlier adapter', () => {
    sourceCases(() => postgresSource(pool), 'bytea')
  })

  test('the database hears of isolation and reading, and a lock is never taken from a cache', async () => {
    const sql = new SqlSessionTemplate(
      new SqlSessionFactory({ environment: 'test', dataSource: pool }),
    )
    const counters = new Namespace('counters', { cache: memoryCache() })
    const mode = counters.select(
      'mode',
      "select current_setting('transaction_isolation') || current_setting('transaction_read_only') as mode",
    )
    const options = { isolation: 'repeatable read', isReadOnly: true } as const
    expect(await sql.transactions.run(() => sql.selectOne(mode), options)).toEqual({
      mode: 'repeatable readon',
    })
    await pool.query('create table counters as select 0 as n')
    const lock = counters.select('lock', 'select n from counters for update')
    const set = counters.update('set', 'update counters set n = #{n}')
    await sql.transactions.run(() => sql.selectOne(lock))
    const increment = async () => sql.update(set, { n: (await sql.selectOne(lock)).n + 1 })
    await Promise.all([1, 2, 3].map(() => sql.transactions.run(increment)))
    expect((await pool.query('select n from counters')).rows).toEqual([{ n: 3 }])
  })

  test('a connection that breaks between two statements fails its transaction, and no other', async () => {
    const backend = new Namespace('server').select<void, { pid: number }>(
      'backend',
      'select pg_backend_pid() as pid',
    )
    await using session = new SqlSessionFactory({
      environment: 'test',
      dataSource: pool,
    }).openSession()
    const first = await session.selectOne(backend, undefined)
    await pool.query('select pg_terminate_backend($1, 60000)', [first?.pid])
    await expect(session.commit()).rejects.toBeInstanceOf(Error)
    expect(await session.selectOne(backend, undefined)).not.toEqual(first)
  })
})

describe.skipIf(!hasServer('mariadb'))('MariaDB', () => {
  let source
  beforeAll(async () => {
    const server = await startServer('mariadb')
    const pool = createPool({ uri: server.url, connectionLimit: 3 })
    source = pool
    return () => pool.end().then(() => server.stop())
  })
  sourceCases(() => source, 'blob', !usesMysql)
  describe('by its earlier adapter', () => {
    sourceCases(() => mysqlSource(source), 'blob', !usesMysql)
  })

  test('each insert gets its own key, and a call gets the rows of its procedure', async () => {
    const sql = new SqlSessionTemplate(
      new SqlSessionFactory({ environment: 'test', dataSource: source }),
    )
    await source.query(`create table orders (id bigint auto_increment primary key, item int)
      auto_increment = 9007199254740993`)
    await source.query('create procedure listed() select id from orders order by item')
    const orders = new Namespace('orders')
    const insert = orders.update('insert', 'insert into orders (item) values (#{item})')
    const results = await Promise.all([1, 2, 3, 4].map((item) => sql.update(insert, { item })))
    expect(await sql.selectList(orders.select('listed', 'call listed()'), undefined)).toEqual(
      results.map(({ insertId }) => ({ id: insertId })),
    )
  })
})

test.skipIf(!hasServer('redis'))(
  'two programs share a cache in Redis, which has a size and an end',
  async () => {
    const server = await startServer('redis')
    onTestFinished(() => server.stop())
    const client = await createClient({ url: server.url }).connect()
    onTestFinished(() => client.close())
    const options = { key: 'cells', sizeMax: 2, flushIntervalMs: 600_000 }
    const program = (redis) => cellStatements({ cache: redisCache(redis, options) })
    const [first, second, cells] = [
      program(client),
      program((command) => client.sendCommand(command)),
      new Cells(),
    ]
    const sql = new SqlSessionTemplate(
      new SqlSessionFactory({ environment: 'test', dataSource: cells }),
    )

    for (const { read } of [first, second])
      expect(await sql.selectOne(read, { id: 1 })).toEqual({ value: 0 })
    expect(cells.reads).toBe(1)
    await sql.update(second.write, { id: 1, value: 7 })
    expect(await sql.selectOne(first.read, { id: 1 })).toEqual({ value: 7 })

    for (const id of [2, 3, 4]) await sql.selectOne(first.read, { id })
    expect(await client.hLen('cells')).toBe(2)
    expect(await client.pTTL('cells')).toBeGreaterThan(0)
  },
)
