/** Services, ORMs and durable sagas share one server of each kind, because a server takes seconds to start. */
import { sqlDriver } from '@lockstep/drivers'
import { hasServer } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import type { Pool as MysqlPool } from 'mysql2/promise'
import type { Pool } from 'pg'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import {
  Barrier,
  mysqlAtResource,
  MysqlResource,
  PostgresAtResource,
  PostgresResource,
  SqlFences,
} from '../../../src/index.ts'
import { type Following, mysqlOrmPool, postgresOrmPool } from '../../../src/orm/index.ts'
import { sqlSagasHold } from '../../sql-sagas/cases.ts'
import { failuresHold, replicasHold, smallPoolsHold, type Stage } from '../across-cases.ts'
import { onePoolHolds } from '../one-pool-cases.ts'
import { ormsHold } from '../orm-cases.ts'
import { sequelizeOn } from '../orms.ts'
import { sharedServer } from '../shared-servers.ts'

const accounts = Array.from({ length: 20 }, (_, at) => `(${at + 1}, 0)`).join()

async function chainIn<One extends Pool | MysqlPool>(create: (name: string) => Promise<One>) {
  const pools = { root: await create('root'), b: await create('b'), c: await create('c') }
  for (const pool of Object.values(pools)) {
    await sqlDriver(pool).query('create table account (id int primary key, balance int not null)')
    await sqlDriver(pool).query(`insert into account values ${accounts}`)
  }
  return pools
}

async function inXa(pool: Pool, sql: string): Promise<void> {
  const branch = await new PostgresResource(pool).begin({
    id: 'lockstep/mixed/xa/1/xa',
    timeoutMs: 60_000,
  })
  try {
    await branch.session.query(sql)
  } finally {
    await branch.rollback()
  }
}

const items = 'create table item (id int primary key, amount int not null)'
const lockWait = { lockWaitMs: 30_000 }

/** Sequelize's own settings of a connection cannot reach a branch. */
function sequelizeSettingsHold(
  dialect: 'postgres' | 'mysql',
  pool: () => Following,
  sql: string,
  row: object,
): void {
  test('Sequelize keeps its parsers, and is refused with another time zone than the pool', async () => {
    const [same, other] = [sequelizeOn(dialect, pool()), sequelizeOn(dialect, pool(), '+08:00')]
    expect(await same.query(sql, { plain: true })).toEqual(row)
    await expect(other.authenticate()).rejects.toThrow("the pool's connections have another one")
    await Promise.all([same.close(), other.close()])
  })
}

describe.skipIf(!hasServer('postgres'))('PostgreSQL', () => {
  const create = sharedServer('postgres')
  let pools: Stage['pools']
  let pool: Pool
  beforeAll(async () => {
    pools = await chainIn(create)
    for (const one of Object.values(pools))
      await PostgresAtResource.enable(one as Pool, ['account'])
    pool = await create('orm', 30)
    await pool.query(items)
    await PostgresAtResource.enable(pool, ['item'])
  })

  describe.each([
    ['xa', (one: Pool) => new PostgresResource(one)],
    ['at', (one: Pool, wait = { lockWaitMs: 50 }) => new PostgresAtResource(one, wait)],
  ] as const)('in %s', (mode, resourceOf) => {
    replicasHold(() => ({ pools, resourceOf }))
    failuresHold(() => ({ pools, resourceOf }))
    describe('ORMs', () => {
      ormsHold('postgres', mode, () => ({
        pool,
        ormPool: postgresOrmPool(pool, 'db'),
        resource: resourceOf(pool, lockWait),
      }))
    })
  })

  describe.each([
    ['xa', (one: Pool, sql: string) => inXa(one, sql)],
    [
      'a saga step',
      (one: Pool, sql: string) =>
        new Barrier(new SqlFences(one)).run(sql, (db) => db.query(sql).then(() => 1)),
    ],
  ])('%s beside AT', (mode, write) => {
    test.each([
      'update item set amount = 7',
      'update item set id = 3 where id = 1',
      'insert into item values (2, 7)',
    ])('cannot run `%s` on locked rows, so that their rollback succeeds', async (sql) => {
      await new SqlFences(pool).create()
      await pool.query('delete from item; insert into item values (1, 10), (2, 20)')
      const at = await new PostgresAtResource(pool).begin({
        id: `lockstep/mixed/${mode.length}/${sql.length}/at`,
        timeoutMs: 60_000,
      })
      await at.session.query(
        'update item set amount = 0 where id = 1; delete from item where id = 2',
      )
      await at.changes()
      await at.prepare()
      await expect(write(pool, sql)).rejects.toThrow('has the global lock')
      await at.rollback()
      expect((await pool.query('select sum(amount)::int from item')).rows).toEqual([{ sum: 30 }])
      await write(pool, 'update item set amount = amount + 1')
    })
  })

  test('AT warns once of a table on which the other modes would ignore its locks', async () => {
    const warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
    await new PostgresAtResource(pool).prepared('')
    await pool.query('drop trigger lockstep_change_guard on item')
    const at = new PostgresAtResource(pool)
    for (let scans = 0; scans < 2; scans++) await at.prepared('')
    const texts = warned.mock.calls.map(([text]) => String(text))
    warned.mockRestore()
    await PostgresAtResource.enable(pool, ['item'])
    expect(texts).toEqual([expect.stringContaining('on item. Call enable() again')])
  })

  describe('on one small pool', () => {
    let small: Pool
    beforeAll(async () => void (small = await create('small', 3)))
    onePoolHolds('postgres', () => ({
      pool: small,
      ormPool: postgresOrmPool(small, 'db'),
      resource: new PostgresResource(small),
    }))

    test("a branch that has switched its role is prepared as the pool's, after its deferred triggers", async () => {
      await small.query(`create role tenant; create table seen (role text); grant all on stock, seen to tenant;
        create function note() returns trigger language plpgsql as 'begin insert into seen values (current_user); return null; end';
        create constraint trigger note after update on stock initially deferred for each row execute function note()`)
      const resource = new PostgresResource(small)
      const branch = await resource.begin({ id: 'role/1', timeoutMs: 60_000 })
      await branch.session.query('set local role tenant; update stock set free = 1')
      const evidence = await branch.changes()
      await branch.prepare()
      const { rows } = await small.query(
        "select owner = current_user as own from pg_prepared_xacts where gid = 'role/1'",
      )
      await resource.finish({ id: 'role/1', evidence }, 'commit')
      expect([rows, (await small.query('select role from seen')).rows]).toEqual([
        [{ own: true }],
        [{ role: 'tenant' }],
      ])
    })
  })

  const days = "select date '2026-01-02' as day, array[date '2026-01-02'] as days"
  sequelizeSettingsHold('postgres', () => postgresOrmPool(pool, 'db'), days, {
    day: '2026-01-02',
    days: ['2026-01-02'],
  })
  describe('durable sagas', () => {
    sqlSagasHold(() => pool, 5)
  })
})

describe.skipIf(!hasServer('mariadb'))('MariaDB', () => {
  const create = sharedServer('mariadb')
  let pools: Stage['pools']
  let pool: MysqlPool
  beforeAll(async () => {
    pools = await chainIn((name) => create(name, 4))
    pool = await create('orm', 30)
    await pool.query(items)
    await mysqlAtResource(pool).enable()
  })

  describe('in xa', () => {
    const stage = (): Stage => ({ pools, resourceOf: (one: MysqlPool) => new MysqlResource(one) })
    replicasHold(stage)
    smallPoolsHold(stage, 4)
  })

  describe('on one small pool', () => {
    let small: MysqlPool
    beforeAll(async () => void (small = await create('small', 3)))
    onePoolHolds('mysql', () => ({
      pool: small,
      ormPool: mysqlOrmPool(small, 'db'),
      resource: new MysqlResource(small),
    }))

    test('an ORM with another timezone than the pool gets a pool, and a warning', () => {
      const heard = warnings()
      const { createPool } = mysqlOrmPool(small, 'db').module
      for (const timezone of ['+13:37', 'local'])
        expect(createPool({ timezone })).toHaveProperty('getConnection')
      expect(heard).toEqual([expect.stringContaining('+13:37')])
    })
  })

  const modes = [
    ['xa', () => new MysqlResource(pool)],
    ['at', () => mysqlAtResource(pool, lockWait)],
  ] as const
  describe.each(modes)('ORMs in %s', (mode, resourceOf) => {
    ormsHold('mysql', mode, () => ({
      pool,
      ormPool: mysqlOrmPool(pool, 'db'),
      resource: resourceOf(),
    }))
  })

  sequelizeSettingsHold(
    'mysql',
    () => mysqlOrmPool(pool, 'db'),
    "select date '2026-01-02' as day",
    { day: '2026-01-02' },
  )
  describe('durable sagas', () => {
    sqlSagasHold(() => pool, 5)
  })
})
