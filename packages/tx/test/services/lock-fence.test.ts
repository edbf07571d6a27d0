/** `passSqlFence` with every way to reach a transaction. */
import { DatabaseSync } from 'node:sqlite'
import { PGlite } from '@electric-sql/pglite'
import { type SqlClient, sqlDriver } from '@lockstep/drivers'
import {
  memoryCache,
  Namespace,
  SqlSessionFactory,
  SqlSessionTemplate,
} from '@lockstep/framework/sql-session'
import { createSqlFence, passSqlFence, type TransactionSession } from '@lockstep/lock'
import { hasServer } from '@lockstep/servers'
import type { Pool as MysqlPool } from 'mysql2/promise'
import { afterAll, beforeAll, describe, expect, expectTypeOf, test } from 'vitest'
import {
  Coordinator,
  mysqlAtResource,
  MysqlResource,
  PostgresAtResource,
  PostgresResource,
  type Resource,
  SqlFences,
  sqliteAtResource,
  TccResource,
} from '../../src/index.ts'
import { type Following, mysqlOrmPool, postgresOrmPool } from '../../src/orm/index.ts'
import { MemoryLog } from '../memory-resource.ts'
import { sharedServer } from './shared-servers.ts'

interface Database {
  readonly pool: SqlClient
  readonly ormPool: SqlClient & Following
  readonly xa: Resource<TransactionSession>
  readonly at: Resource<TransactionSession>
  readonly fences: SqlFences<TransactionSession>
}

type Target = Parameters<typeof passSqlFence>[0]

const templateOn = (dataSource: SqlClient): SqlSessionTemplate =>
  new SqlSessionTemplate(new SqlSessionFactory({ environment: 'shop', dataSource }))

/** Each has a new log, so it needs a name of its own. */
let coordinators = 0
const open = (db: Resource<TransactionSession>) =>
  Coordinator.open({ name: `shop-${++coordinators}`, resources: { db }, log: new MemoryLog() })

let resources = 0

/** `transact` runs its work in a new transaction. */
async function expectFence(
  transact: (work: (target: Target) => Promise<void>) => Promise<unknown>,
): Promise<void> {
  const resource = `it's \\ 锁 ${++resources}`
  const pass = (target: Target, token: number) => passSqlFence(target, { resource, token })
  await transact(async (target) => {
    await pass(target, 2)
    await pass(target, 2)
  })
  const failing = transact((target) => pass(target, 3).then(() => Promise.reject(new Error('no'))))
  await expect(failing).rejects.toThrow('no')
  await transact(async (target) => {
    await expect(pass(target, 1)).rejects.toMatchObject({ code: 'lost' })
    await pass(target, 2)
  })
}

function fitsEverySession(create: () => Promise<Database>): void {
  let database: Database
  beforeAll(async () => {
    database = await create()
    await database.fences.create()
  })

  test.each(['pool', 'ormPool'] as const)('a local transaction on the %s', async (source) => {
    const sql = templateOn(database[source])
    await expectFence((work) => sql.transactions.run(() => work(sql)))
    const factory = new SqlSessionFactory({ environment: 'shop', dataSource: database[source] })
    await expectFence(async (work) => {
      await using session = factory.openSession()
      await work(session)
      await session.commit()
    })
    const one = new Namespace('any').select('one', 'select 1 as one')
    expect(await sql.selectOne(one, undefined)).toEqual({ one: 1 })
  })

  test.each(['xa', 'at'] as const)('a branch in %s', async (mode) => {
    const { ormPool } = database
    const sql = templateOn(ormPool)
    await using coordinator = await open(database[mode])
    await expectFence((work) => coordinator.run(async (one) => work(await one.on('db')), { mode }))
    await expectFence((work) => coordinator.run(() => work(ormPool), { mode }))
    await expectFence((work) => coordinator.run(() => work(sql), { mode }))
    await expectFence((work) =>
      coordinator.run(() => sql.transactions.run(() => work(sql)), { mode }),
    )
    const apart = coordinator.run(
      () => passSqlFence(templateOn(database.pool), { resource: 'apart', token: 1 }),
      { mode },
    )
    await expect(apart).rejects.toThrow(/independently of the global transaction/)
  })

  test('a session reads no row that was cached before the fence', async () => {
    const driver = sqlDriver(database.pool)
    await driver.query('create table stock (amount int)')
    await driver.query('insert into stock values (1)')
    const read = new Namespace('stock', { cache: memoryCache() }).select(
      'read',
      'select * from stock',
    )
    const sql = templateOn(database.pool)
    await sql.selectOne(read, undefined)
    await driver.query('update stock set amount = 0')
    await sql.transactions.run(async () => {
      expect(await sql.selectOne(read, undefined)).toEqual({ amount: 1 })
      await passSqlFence(sql, { resource: 'cached', token: 1 })
      const fresh = await sql.selectOne(read, undefined)
      expect(fresh).toEqual({ amount: 0 })
      await passSqlFence(sql, { resource: 'cached', token: 1 })
      // The first-level cache would return the same object.
      expect(await sql.selectOne(read, undefined)).not.toBe(fresh)
    })
  })

  test('an action of TCC', async () => {
    const { ormPool, fences } = database
    let action: (session: TransactionSession) => Promise<void>
    const none = (): Promise<void> => Promise.resolve()
    const db = new TccResource(fences, {
      sell: { try: (session) => action(session), confirm: none, cancel: none },
    })
    const log = new MemoryLog()
    await using coordinator = await Coordinator.open({ name: 'shop', resources: { db }, log })
    for (const target of [undefined, ormPool, templateOn(ormPool)]) {
      await expectFence((work) => {
        action = (session) => ormPool.inSession(session, () => work(target ?? session))
        return coordinator.run(async (one) => (await one.on('db')).sell(undefined), { mode: 'tcc' })
      })
    }
  })

  test('no transaction is refused', async () => {
    const { pool, ormPool } = database
    for (const target of [pool, ormPool, templateOn(pool), templateOn(ormPool)]) {
      const passing = passSqlFence(target, { resource: 'alone', token: 1 })
      await expect(passing).rejects.toThrow(/needs a transaction/)
    }
  })
}

/** A transaction that was told `lost` still keeps the next one out. `isLocked` matches the error of that one. */
async function expectLostToLock(db: Resource<TransactionSession>, isLocked: RegExp): Promise<void> {
  await using coordinator = await open(db)
  const passing = (token: number) =>
    coordinator.run(async (one) => passSqlFence(await one.on('db'), { resource: 'kept', token }), {
      mode: 'at',
    })
  await passing(2)
  await coordinator.run(
    async (one) => {
      const stale = passSqlFence(await one.on('db'), { resource: 'kept', token: 1 })
      await expect(stale).rejects.toMatchObject({ code: 'lost' })
      await expect(passing(3)).rejects.toMatchObject({
        kind: 'conflict',
        message: expect.stringMatching(isLocked),
      })
    },
    { mode: 'at' },
  )
  await passing(3)
}

test('a template and the pools for ORMs fit without a cast', () => {
  expectTypeOf<SqlSessionTemplate>().toExtend<Target>()
  expectTypeOf<ReturnType<typeof mysqlOrmPool<MysqlPool['pool']>>>().toExtend<SqlClient>()
})

describe.skipIf(!hasServer('postgres'))('the fence in PostgreSQL', () => {
  const create = sharedServer('postgres')
  fitsEverySession(async () => {
    const pool = await create('shop')
    await createSqlFence(pool)
    await PostgresAtResource.enable(pool, ['lock_fences'])
    const [xa, at] = [new PostgresResource(pool), new PostgresAtResource(pool)]
    return { pool, ormPool: postgresOrmPool(pool, 'db'), xa, at, fences: new SqlFences(pool) }
  })

  test('AT says that lock_fences must be enabled', async () => {
    const pool = await create('forgotten')
    await createSqlFence(pool)
    await PostgresAtResource.enable(pool, [])
    await using coordinator = await open(new PostgresAtResource(pool))
    const passing = coordinator.run(
      async (one) => passSqlFence(await one.on('db'), { resource: 'tea', token: 1 }),
      { mode: 'at' },
    )
    await expect(passing).rejects.toThrow("PostgresAtResource.enable(pool, ['lock_fences'])")
  })
})

describe.skipIf(!hasServer('mariadb'))('the fence in MariaDB or MySQL', () => {
  const create = sharedServer('mariadb')
  fitsEverySession(async () => {
    const pool = await create('shop')
    await createSqlFence(pool)
    const [xa, at] = [new MysqlResource(pool), mysqlAtResource(pool)]
    await at.enable()
    return { pool, ormPool: mysqlOrmPool(pool, 'db'), xa, at, fences: new SqlFences(pool) }
  })

  test('an XA branch that has read before the last commit is refused', async () => {
    const pool = await create('snapshots')
    await createSqlFence(pool)
    await using coordinator = await open(new MysqlResource(pool))
    const selling = coordinator.run(async (late) => {
      const session = await late.on('db')
      await session.query('select count(*) from lock_fences')
      await coordinator.run(async (early) =>
        passSqlFence(await early.on('db'), { resource: 'tea', token: 1 }),
      )
      await passSqlFence(session, { resource: 'tea', token: 2 })
    })
    await expect(selling).rejects.toMatchObject({ name: 'LockError', kind: 'conflict' })
  })

  test('a fence that comes first fixes no snapshot, by any way to the transaction', async () => {
    const pool = await create('first')
    await createSqlFence(pool)
    await pool.query('create table coupon (buyer int)')
    const ormPool = mysqlOrmPool(pool, 'db')
    const sql = templateOn(ormPool)
    const coupons = new Namespace('coupons').select('all', 'select * from coupon')
    const seenAfter = async (target: Target) => {
      await passSqlFence(target, { resource: 'tea', token: 1 })
      await pool.query('insert into coupon values (1)')
      return (await sql.selectList(coupons, undefined)).length
    }
    await using coordinator = await open(new MysqlResource(pool))
    expect([
      await sql.transactions.run(() => seenAfter(sql)),
      await coordinator.run(() => seenAfter(sql)),
      await coordinator.run(() => seenAfter(ormPool)),
      await coordinator.run(async (one) => seenAfter(await one.on('db'))),
    ]).toMatchObject([1, { value: 2 }, { value: 3 }, { value: 4 }])
  })

  test('a stale holder has the global lock of the fence in AT', async () => {
    const pool = await create('stale')
    await createSqlFence(pool)
    const at = mysqlAtResource(pool)
    await at.enable()
    await expectLostToLock(at, /has changed the row .* of lock_fences/)
  })

  test('a SQL session in a branch reads exact ids, and leaves few prepared statements', async () => {
    const pool = await create('exact', 1)
    const sql = templateOn(mysqlOrmPool(pool, 'db'))
    const next = new Namespace('ids').select<{ id: bigint; list: readonly string[] }>(
      'next',
      "select #{id} + 1 as id from dual where 'a' in (#{list})",
    )
    await using coordinator = await open(new MysqlResource(pool))
    await coordinator.run(async () => {
      for (let length = 1; length <= 70; length++) {
        const parameters = { id: 2137116354182909952n, list: Array<string>(length).fill('a') }
        expect(await sql.selectOne(next, parameters)).toEqual({ id: '2137116354182909953' })
      }
    })
    const { rows } = await sqlDriver(pool).query("show session status like 'Com_stmt_close'")
    expect(Number(rows[0]?.['Value'])).toBeGreaterThan(0)
  })
})

describe('the fence in PGlite', () => {
  let pool: PGlite
  afterAll(() => pool.close())
  fitsEverySession(async () => {
    const startParams = [...PGlite.defaultStartParams, '-c', 'max_prepared_transactions=16']
    pool = await PGlite.create({ startParams })
    await createSqlFence(pool)
    await PostgresAtResource.enable(pool, ['lock_fences'])
    const [xa, at] = [new PostgresResource(pool), new PostgresAtResource(pool)]
    return { pool, ormPool: postgresOrmPool(pool, 'db'), xa, at, fences: new SqlFences(pool) }
  })
})

test('the fence in SQLite fits a SQL session and an AT branch', async () => {
  using client = new DatabaseSync(':memory:')
  await createSqlFence(client)
  const sql = templateOn(sqlDriver(client))
  await expectFence((work) => sql.transactions.run(() => work(sql)))
  await expect(passSqlFence(sql, { resource: 'r', token: 1 })).rejects.toThrow(
    /needs a transaction/,
  )
  const at = sqliteAtResource(client)
  await at.enable()
  await expectLostToLock(at, /has changed the row .* of lock_fences/)
  await using coordinator = await open(at)
  await expectFence((work) =>
    coordinator.run(async (one) => work(await one.on('db')), { mode: 'at' }),
  )
})
