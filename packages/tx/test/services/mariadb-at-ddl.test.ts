/** How AT notices a migration between two statements, and what that costs the server. */
import { hasServer, usesMysql } from '@lockstep/servers'
import { createPool } from 'mysql2/promise'
import { describe, expect, onTestFinished, test } from 'vitest'
import { mysqlAtResource } from '../../src/index.ts'
import { promised } from '../at/autocommit-cases.ts'
import { sharedServer } from './shared-servers.ts'

describe.skipIf(!hasServer('mariadb'))("AT's check for DDL in MariaDB", () => {
  const databaseOf = sharedServer('mariadb')
  let databases = 0

  /** One connection, and a catalog that never expires. `bind` changes the values of prepared statements. */
  async function shop(bind = (values) => values) {
    const name = `ddl${++databases}`
    const pool = await databaseOf(name, 1)
    const rows = async (sql) => (await pool.query(sql))[0]
    await rows('create table stock (sku int primary key, n int)')
    await rows('insert into stock values (1, 100)')
    let fingerprints = 0
    const getConnection = async () => {
      const connection = await pool.getConnection()
      const query = (sql, values) => {
        if (String(sql).includes(' as fingerprint')) fingerprints++
        return connection.query(sql, values)
      }
      const execute = (sql, values) => connection.execute(sql, bind(values))
      return Object.create(connection, { query: { value: query }, execute: { value: execute } })
    }
    const clock = { elapsed: () => 0, sleep: () => Promise.resolve() }
    const open = () =>
      mysqlAtResource({ getConnection, escapeId: () => '' }, { clock, lockWaitMs: 0 })
    const at = open()
    await at.enable()
    /** Resolves with how often it has read a fingerprint. */
    const take = async (resource = at) => {
      const before = fingerprints
      const id = await promised(resource, 'update stock set n = n - 1 where sku = 1')
      await resource.finish({ id, evidence: '' }, 'commit')
      return fingerprints - before
    }
    return { at, open, name, pool, rows, take }
  }

  test('MySQL reads a fingerprint only after DDL, and MariaDB for each statement', async () => {
    const { rows, take } = await shop()
    await take()
    const quiet = await take()
    await rows('create index by_count on stock (n)')
    expect([quiet, await take(), await take()]).toEqual(usesMysql ? [0, 1, 0] : [1, 1, 1])
  })

  test("a server that does not show that it chooses a variable's type anew keeps the fingerprint", async () => {
    const { take } = await shop((values) => values.map(String))
    await take()
    expect([await take(), await take()]).toEqual([1, 1])
  })

  test.each([
    ['drop trigger RECORDER'],
    ['create trigger own before update on stock for each row set new.n = new.n'],
    ['alter table stock add changed timestamp(6) null on update current_timestamp(6)'],
    ['alter table stock drop primary key, add primary key (sku, n)'],
    [
      'create table copy like stock',
      'insert into copy select * from stock',
      'rename table stock to old, copy to stock',
    ],
    [
      'drop table stock',
      'create table stock (sku int primary key, n int) select 1 as sku, 97 as n',
    ],
  ])('no resource on the connection changes a table unrecorded after: %s', async (...migration) => {
    const { at, open, rows, take } = await shop()
    const second = open()
    for (const resource of [at, second, at]) await take(resource)
    const [{ name }] = await rows(`select trigger_name as name from information_schema.triggers
      where trigger_schema = database() and trigger_name like 'lockstep_update%'`)
    for (const sql of migration) await rows(sql.replace('RECORDER', name))
    for (const resource of [at, second])
      await expect(take(resource)).rejects.toMatchObject({ code: 'cannot-undo' })
    expect(await rows('select n from stock')).toEqual([{ n: 97 }])
  })

  test.each(['stock', 'shelf'])('a change of two tables notices DDL on %s', async (table) => {
    const { at, rows } = await shop()
    await rows('create table shelf (sku int primary key, n int) select 1 as sku, 100 as n')
    await at.enable()
    const both =
      'update stock join shelf using (sku) set stock.n = stock.n - 1, shelf.n = shelf.n - 1'
    await at.finish({ id: await promised(at, both), evidence: '' }, 'commit')
    await rows(`create trigger own before update on ${table} for each row set new.n = new.n`)
    await expect(promised(at, both)).rejects.toMatchObject({ code: 'cannot-undo' })
  })

  test('an account that may only insert into a table can do so', async () => {
    const { name, pool, rows } = await shop()
    await rows(`create user ${name}@'127.0.0.1'`)
    await rows(`grant insert, trigger on stock to ${name}@'127.0.0.1'`)
    for (const table of ['change', 'branch', 'layout', 'undone'])
      await rows(`grant all on lockstep_${table} to ${name}@'127.0.0.1'`)
    const { port } = pool.pool.config.connectionConfig
    const own = createPool({ host: '127.0.0.1', port, user: name, database: name })
    onTestFinished(() => own.end())
    await promised(
      mysqlAtResource(own),
      'insert into stock values (2, 0)',
      'insert into stock values (3, 0)',
    )
    expect(await rows('select row_key from lockstep_change')).toHaveLength(2)
  })

  test('the test of a prepared condition leaves no statement on the server', async () => {
    const { at, rows } = await shop()
    await promised(at, 'update stock set n = 0 where sku = 1')
    const counts = []
    for (const id of ['first', 'second']) {
      const part = await at.begin({ id, timeoutMs: 60_000 })
      const change = part.session.execute('update stock set n = 1 where n > ?', [50])
      await expect(change).rejects.toMatchObject({ code: 'row-locked' })
      await part.rollback()
      counts.push(await rows("show global status like 'Prepared_stmt_count'"))
    }
    expect(counts[1]).toEqual(counts[0])
  })

  test('an idle connection holds at most 2 MB of the server, after changes of 25 tables', async () => {
    const { at, rows } = await shop()
    const tables = Array.from({ length: 25 }, (_, number) => `orders_${number}`)
    for (const table of tables) await rows(`create table ${table} (id int primary key)`)
    await at.enable(tables)
    await promised(at, ...tables.map((table) => `insert into ${table} values (1)`))
    const [{ bytes }] = await rows(
      usesMysql
        ? `select sum(current_number_of_bytes_used) as bytes from performance_schema.memory_summary_by_thread_by_event_name
           where thread_id = ps_current_thread_id() and event_name like 'memory/sql/Prepared%'`
        : 'select memory_used as bytes from information_schema.processlist where id = connection_id()',
    )
    expect(Number(bytes)).toBeGreaterThan(0)
    expect(Number(bytes)).toBeLessThan(2e6)
  })
})
