/** The stores on tables that an operator has made, and for roles with few rights. */
import type { SqlClient } from '@lockstep/drivers'
import { createPostgresLocks, postgresLocks } from '@lockstep/lock'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { DatabaseSequence, NativeSequence, SqlSegmentStore } from '../../../src/index.ts'
import { createTables, strict, token } from './stores.ts'

const refusedFor = (text: string) => ({
  code: 'invalid-option',
  message: expect.stringContaining(text),
})

const next = (database: SqlClient, table = 'lockstep_sequences') =>
  new DatabaseSequence({ ...strict, database, name: 'orders', table }).next()

describe.skipIf(!hasServer('postgres'))('PostgreSQL', () => {
  let server: RunningServer
  let databases = 0
  const poolAt = (database: string, user = 'postgres') => {
    const pool = new pg.Pool({ host: server.host, port: server.port, database, user })
    onTestFinished(() => pool.end())
    return pool.on('error', () => {})
  }
  /** A new database with all stores, for a role that may use them and create nothing. */
  const prepared = async (sql: string) => {
    const name = `d${++databases}`
    await poolAt('postgres').query(`create database ${name}`)
    const admin = poolAt(name)
    await Promise.all([createTables(admin), createPostgresLocks(admin)])
    await admin.query(`create role ${name} login; create sequence orders; ${sql};
      revoke create on schema public from public;
      grant all on all tables in schema public to ${name};
      grant usage on all sequences in schema public to ${name}`)
    return { admin, database: poolAt(name, name) }
  }
  const native = (database: SqlClient, name = 'orders', checksServer = true) =>
    new NativeSequence({ database, name, checksServer }).next()
  beforeAll(async () => {
    // Nothing but a commit flushes the log.
    const settings = { wal_writer_delay: '10s', autovacuum: 'off' }
    server = await startServer('postgres', { settings })
  })
  afterAll(() => server.stop())

  const forbidding = (name: string) => `do $$ declare one regprocedure; begin
    for one in select oid from pg_proc where proname = '${name}' loop
      execute 'revoke execute on function ' || one || ' from public'; end loop; end $$`
  const withoutMessages = forbidding('pg_logical_emit_message')

  test.for([
    ['that may emit no message', withoutMessages],
    [
      'on a server that hides its log',
      `alter function pg_current_wal_flush_lsn rename to hidden;
      create function pg_catalog.pg_current_wal_flush_lsn() returns pg_lsn language plpgsql
        as $$ begin raise exception 'not here' using errcode = '55000'; end $$`,
    ],
  ] as const)('a role %s repeats no id and no token after a crash', async ([, sql]) => {
    const { admin, database } = await prepared(sql)
    const draws = {
      orders: native,
      lock_tokens: async () => (await token(postgresLocks({ ...strict, database }))).value,
    }
    for (const [name, draw] of Object.entries(draws)) {
      await draw(database)
      await admin.query(`begin; select nextval('${name}') from generate_series(1, 40); rollback`)
      const before = await draw(database)
      await server.kill()
      await server.restart()
      await expect.poll(() => draw(database), { timeout: 30_000 }).toBeDefined()
      expect(await draw(database)).toBeGreaterThan(before + 1n)
    }
  })

  test('a role that cannot flush at all is refused, unless it accepts the risk', async () => {
    const { database } = await prepared(`${withoutMessages}; ${forbidding('lo_create')}`)
    await expect(native(database)).rejects.toMatchObject(refusedFor('EXECUTE'))
    await expect(token(postgresLocks({ ...strict, database }))).rejects.toMatchObject(
      refusedFor('EXECUTE'),
    )
    await token(postgresLocks({ database, checksServer: false }))
    const client = await database.connect()
    await client.query('begin')
    expect(await native(client, 'orders', false).finally(() => client.release(true))).toBe(1n)
  })

  test.for([true, false])(
    'all parts of a table are checked; the catalog is open: %s',
    async (isOpen) => {
      const like = '(like lockstep_sequences including all)'
      const { database } = await prepared(`create unlogged table frail ${like};
      create table split ${like} partition by hash (name);
      create unlogged table part partition of split for values with (modulus 1, remainder 0);
      create view seen as select * from frail; create sequence ring cycle;
      create view sound as select * from lockstep_sequences;
      ${isOpen ? '' : 'revoke select on pg_class, pg_sequence from public'}`)
      await Promise.all([next(database), native(database), isOpen && next(database, 'sound')])
      for (const table of ['frail', 'split'])
        await expect(next(database, table)).rejects.toMatchObject(refusedFor('unlogged'))
      await expect(next(database, 'seen')).rejects.toMatchObject(
        refusedFor(isOpen ? 'frail' : 'view'),
      )
      await expect(native(database, 'ring')).rejects.toMatchObject(refusedFor('NO CYCLE'))
    },
  )

  test('tokens that rest on their sequence alone need a sound one', async () => {
    const { admin, database } = await prepared('alter sequence lock_tokens cycle')
    await expect(token(postgresLocks({ ...strict, database }))).rejects.toMatchObject(
      refusedFor('NO CYCLE'),
    )
    await token(postgresLocks({ database: admin }))
    const { rows } = await admin.query('show server_version_num')
    // Earlier versions have no unlogged sequences.
    if (Number(rows[0].server_version_num) < 150_000) return
    await admin.query(
      'alter sequence lock_tokens no cycle; alter sequence lock_tokens set unlogged',
    )
    await expect(token(postgresLocks({ ...strict, database }))).rejects.toMatchObject(
      refusedFor('unlogged'),
    )
  })

  test('create() needs the right to create only for a table that is missing', async () => {
    const { database } = await prepared('')
    await createTables(database)
    await expect(
      new DatabaseSequence({ database, name: 'a', table: 'missing' }).create(),
    ).rejects.toThrow('permission denied')
  })
})

describe.skipIf(!hasServer('mariadb'))('MariaDB', () => {
  let server: RunningServer
  let admin: mysql.Connection
  const connected = async (uri = server.url) => {
    const client = await mysql.createConnection(uri)
    onTestFinished(() => client.end())
    return client
  }
  beforeAll(async () => {
    server = await startServer('mariadb')
    admin = await mysql.createConnection({ uri: server.url, multipleStatements: true })
    await createTables(admin)
  })
  afterAll(() => admin.end().then(() => server.stop()))

  test('a view is as sound as its tables, and a temporary table is refused', async () => {
    await admin.query(`create table frail like lockstep_sequences; alter table frail engine MEMORY;
      create view seen as select * from frail; create view sound as select * from lockstep_sequences`)
    const database = await connected()
    await next(database, 'sound')
    await expect(next(database, 'seen')).rejects.toMatchObject(refusedFor('MEMORY'))
    await database.query('create temporary table lockstep_sequences like frail')
    await expect(next(database)).rejects.toMatchObject(refusedFor('temporary'))
  })

  test('create() works for a user who may only use the tables', async () => {
    await admin.query(
      `create user modest@'127.0.0.1'; grant select, insert, update on test.* to modest@'127.0.0.1'`,
    )
    await createTables(await connected(server.url.replace(/\/\/[^@]*@/, '//modest@')))
  })

  test('a column that is too small gives no segment, whatever the sql_mode is', async () => {
    await admin.query(`create table small like leaf_alloc; alter table small modify max_id int not null;
      insert into small (biz_tag, max_id, step) values ('a', 2147483640, 10)`)
    const database = await connected()
    await database.query("set sql_mode = ''")
    await expect(new SqlSegmentStore({ database, table: 'small' }).load('a')).rejects.toThrow(
      'Out of range',
    )
  })

  test('a pool cluster and its namespaces are treated like a pool', async () => {
    const usual = 'set global autocommit = 1, global innodb_flush_log_at_trx_commit = 1'
    onTestFinished(async () => void (await admin.query(usual)))
    const clustered = () => {
      const cluster = mysql.createPoolCluster()
      cluster.add('main', { uri: server.url })
      onTestFinished(() => cluster.end())
      return [cluster.of('main'), cluster]
    }
    await admin.query('set global autocommit = 0')
    for (const database of clustered()) {
      const id = await next(database)
      const [rows] = await admin.query(
        "select last_id from lockstep_sequences where name = 'orders'",
      )
      expect(rows).toEqual([{ last_id: Number(id) }])
    }
    await admin.query('set global innodb_flush_log_at_trx_commit = 0')
    for (const database of clustered())
      await expect(next(database)).rejects.toMatchObject(refusedFor('flush_log_at_trx_commit'))
  })
})
