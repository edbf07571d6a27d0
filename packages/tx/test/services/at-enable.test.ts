/** `enable` with few rights, beside other replicas, and beside running transactions. */
import { systemClock } from '@lockstep/process'
import { hasServer, usesMysql } from '@lockstep/servers'
import { createPool, type Pool as MysqlPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { mysqlAtResource, Outbox, PostgresAtResource, SqlFences } from '../../src/index.ts'
import { promised, undo } from '../at/autocommit-cases.ts'
import { counted } from './bank.ts'
import { serving } from './suite.ts'

const wallet = [
  'create table wallet (id int primary key, money int)',
  'insert into wallet values (1, 100)',
]
const spend = 'update wallet set money = money - 1'
const refusedWith = (remedy: string) => ({
  code: 'invalid-option',
  message: expect.stringContaining(remedy),
})

describe.skipIf(!hasServer('mariadb'))('in MariaDB', () => {
  const server = serving('mariadb', { 'log-bin': 'log', 'sync-binlog': '1' })
  let databases = 0

  /** A new database with a wallet, its administrator's pool, and what opens one for an account with some rights. */
  async function shop() {
    const name = `shop${++databases}`
    const open = (user: string, database: string, connectionLimit = 8) => {
      const uri = server().url.replace('root', user).replace(/\w+$/, database)
      const pool = createPool({ uri, connectionLimit })
      onTestFinished(() => pool.end())
      return pool
    }
    await open('root', 'test').query(`create database ${name}`)
    const root = open('root', name)
    for (const sql of wallet) await root.query(sql)
    const account = async (rights: string) => {
      const user = `${name}_${rights.length}`
      await root.query(`create user ${user}@'127.0.0.1'`)
      await root.query(
        `grant select, insert, update, delete${rights} on ${name}.* to ${user}@'127.0.0.1'`,
      )
      return open(user, name)
    }
    return { root, account, single: () => open('root', name, 1) }
  }
  const rowsOf = async (pool: MysqlPool, sql: string) => (await pool.query(sql))[0]
  const moneyIn = (pool: MysqlPool) => rowsOf(pool, 'select money from wallet')

  test('an account that may create nothing is told so, until the administrator has made the calls', async () => {
    const { root, account } = await shop()
    const app = await account(', trigger')
    const calls = (pool: MysqlPool) => [
      () => mysqlAtResource(pool).enable(),
      () => new SqlFences(pool).create(),
      () => new Outbox(pool).create(),
    ]
    await root.query('set global log_bin_trust_function_creators = 0')
    for (const call of calls(app))
      await expect(call()).rejects.toMatchObject(refusedWith('may create tables'))
    for (const call of [...calls(root), ...calls(app)]) await call()
    const at = mysqlAtResource(app)
    await undo(at, await promised(at, spend))
    expect(await moneyIn(root)).toEqual([{ money: 100 }])
    await root.query('create table late (id int primary key)')
    await expect(at.enable()).rejects.toMatchObject(
      refusedWith('Set log_bin_trust_function_creators'),
    )
  })

  test('an account without the right to triggers is told which one it needs', async () => {
    const { root, account } = await shop()
    await mysqlAtResource(root).enable()
    const at = mysqlAtResource(await account(''))
    const outcomeOf = (call: Promise<unknown>) => call.then(() => 'works', String)
    expect([
      await outcomeOf(at.enable()),
      await outcomeOf(promised(at, spend).then((id) => undo(at, id))),
    ]).toEqual(usesMysql ? [/GRANT TRIGGER/, /cannot see its triggers/] : ['works', 'works'])
    await root.query('set global log_bin_trust_function_creators = 1')
    await expect(at.disable()).rejects.toMatchObject(refusedWith('GRANT TRIGGER'))
    expect(await moneyIn(root)).toEqual([{ money: 100 }])
  })

  test('after each statement of enable, a change is refused or can be undone', async () => {
    const { root } = await shop()
    await mysqlAtResource(root).enable()
    const outcomes = new Set<string>()
    for (const migration of [
      'create trigger audit after update on wallet for each row set @seen = 1',
      'drop trigger audit',
    ]) {
      // This replica keeps the catalog from before the migration.
      const clock = Object.assign(Object.create(systemClock), { elapsed: () => 0 })
      const replica = mysqlAtResource(root, { clock })
      await promised(replica)
      await root.query(migration)
      const spendAndUndo = () =>
        promised(replica, spend).then(
          (id) => undo(replica, id),
          (error) => error.code,
        )
      const observed = counted(root, async (begin, statement) => {
        const result = await begin()
        if (/^(?:create|drop) trigger/.test(statement?.sql ?? ''))
          outcomes.add(await spendAndUndo())
        return result
      })
      await mysqlAtResource(observed).enable()
      expect(await moneyIn(root)).toEqual([{ money: 100 }])
    }
    expect(outcomes).toEqual(new Set(['cannot-undo', 'rolled-back']))
  })

  test('a table is refused while an interrupted enable has left it an outdated trigger', async () => {
    const { root } = await shop()
    await mysqlAtResource(root).enable()
    await root.query('alter table wallet add column more int')
    const interrupted = counted(root, (begin, statement) =>
      statement?.sql.startsWith('drop trigger') ? Promise.reject(new Error('crash')) : begin(),
    )
    await expect(mysqlAtResource(interrupted).enable()).rejects.toThrow('crash')
    await expect(promised(mysqlAtResource(root), spend)).rejects.toThrow('Call enable()')
  })

  test('replicas replace the triggers at the same time, while transactions run', async () => {
    const { root } = await shop()
    const at = mysqlAtResource(root)
    await at.enable()
    const ending = new AbortController()
    const spending = (async () => {
      while (!ending.signal.aborted) await undo(at, await promised(at, spend))
    })()
    await root.query('create table stock (id int primary key)')
    for (const column of ['a', 'b', 'c']) {
      await root.query(`alter table stock add column ${column} int`)
      await Promise.all([1, 2, 3, 4].map(() => mysqlAtResource(root).enable()))
      await undo(at, await promised(mysqlAtResource(root), 'insert into stock (id) values (1)'))
    }
    ending.abort()
    await spending
    expect([await moneyIn(root), await rowsOf(root, 'select * from stock')]).toEqual([
      [{ money: 100 }],
      [],
    ])
  })

  test('a pool whose queries return no rows by default is enabled', async () => {
    const pool = (await shop()).single()
    pool.on('connection', (connection) => void connection.query('set sql_select_limit = 0'))
    await pool.query('create table tag (id int primary key)')
    const at = mysqlAtResource(pool)
    await at.enable()
    await undo(at, await promised(at, 'insert into tag values (1)'))
    expect(await rowsOf(pool, 'select id from tag limit 1')).toEqual([])
  })

  test("the pool's next user has the settings of its connection, however the work of AT ended", async () => {
    const pool = (await shop()).single()
    const own =
      "time_zone = '+03:00', sql_mode = 'NO_ZERO_DATE,STRICT_ALL_TABLES', sql_select_limit = 7"
    pool.on('connection', (connection) => void connection.query(`set ${own}`))
    const settings = () =>
      rowsOf(
        pool,
        'select @@time_zone, @@sql_mode, @@sql_select_limit, @@foreign_key_checks, @lockstep_branch is null',
      )
    const before = await settings()
    await pool.query(
      'create table staff (id int primary key, boss int, foreign key (boss) references staff (id))',
    )
    const at = mysqlAtResource(pool)
    const undoAfter = async (change: string, foreign: string, failure: string) => {
      const id = await promised(at, change)
      await pool.query(foreign)
      await expect(undo(at, id)).rejects.toThrow(failure)
    }
    for (const step of [
      () => at.enable(),
      async () => undo(at, await promised(at, 'insert into staff values (1, 1)')),
      () => undoAfter(spend, spend, 'somebody else'),
      () =>
        undoAfter(
          'insert into staff values (1, 1)',
          'insert into staff values (2, 1)',
          'foreign key',
        ),
    ]) {
      await step()
      expect(await settings()).toEqual(before)
    }
  })

  test.each(usesMysql ? [] : ['MariaDB'])(
    'the triggers of earlier releases in %s are up to date',
    async () => {
      const { root } = await shop()
      await root.query(
        'create table kinds (id int primary key, a double, b json, c timestamp null)',
      )
      await root.query(
        'create table part (id int primary key references kinds (id) on delete cascade)',
      )
      await mysqlAtResource(root).enable()
      const sql = `select trigger_name as name from information_schema.triggers
        where trigger_schema = database() and event_object_table = 'kinds' order by name`
      expect(((await rowsOf(root, sql)) as { name: string }[]).map(({ name }) => name)).toEqual([
        'lockstep_delete_1xdqe7vz',
        'lockstep_guard_delete_2qcf0ujj',
        'lockstep_guard_insert_1pt2wouw',
        'lockstep_guard_update_8mwkshdp',
        'lockstep_insert_slwuh9j',
        'lockstep_update_6ui34tui',
      ])
    },
  )
})

describe.skipIf(!hasServer('postgres'))('in PostgreSQL', () => {
  const server = serving('postgres', { fsync: 'off' })

  test('a role that owns nothing is told so, whenever something is missing or outdated', async () => {
    const poolOf = (user: string) => {
      const pool = new Pool({ connectionString: server().url.replace(/\/\/\w+/, `//${user}`) })
      onTestFinished(() => pool.end())
      // `end` resolves before the connections have closed, so one may still see the server stop.
      return pool.on('error', () => {})
    }
    const [owner, app] = [poolOf('postgres'), poolOf('app')]
    const enable = (pool: Pool) => PostgresAtResource.enable(pool, ['wallet'])
    const refusal = refusedWith('as the owner')
    await owner.query(`${wallet.join(';')}; create role app login`)
    await expect(enable(app)).rejects.toMatchObject(refusal)
    await enable(owner)
    await owner.query('grant usage on schema lockstep to app')
    await enable(app)
    for (const damage of [
      'drop trigger lockstep_change on wallet',
      "create or replace function lockstep.forget(own text) returns boolean language sql as 'select true'",
    ]) {
      await owner.query(damage)
      await expect(enable(app)).rejects.toMatchObject(refusal)
      await enable(owner)
      await enable(app)
    }
    // A branch holds this lock until it commits, and `enable` must not wait for that.
    const branch = await owner.connect()
    await branch.query('begin; lock lockstep.change, wallet in row exclusive mode')
    await enable(owner).finally(() => branch.release(true))
  })
})
