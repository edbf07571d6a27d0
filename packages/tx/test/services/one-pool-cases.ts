/** Decisions, leases and SQL sessions on the pool that the application uses too. */
import { type SqlClient, sqlDriver } from '@lockstep/drivers'
import {
  memoryCache,
  Namespace,
  SqlSessionFactory,
  SqlSessionTemplate,
} from '@lockstep/framework/sql-session'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import { Coordinator, type Resource, Saga, SqlFences } from '../../src/index.ts'
import { type Following, outsideTransaction } from '../../src/orm/index.ts'
import { Markers } from '../../src/local/markers.ts'
import { transactionsOf } from '../../src/local/transactions-of.ts'
import { SqlSagas } from '../../src/sql-sagas/index.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'
import { sequelizeOn } from './orms.ts'

/** A pool of three connections to an empty database. */
interface Stage {
  readonly pool: SqlClient
  readonly ormPool: Following
  readonly resource: Resource
}

const failing = () => Promise.reject(new Error('no'))

export function onePoolHolds(dialect: 'postgres' | 'mysql', stage: () => Stage): void {
  const query = (sql: string) => sqlDriver(stage().pool).query(sql)
  const free = async () => Number((await query('select free from stock')).rows[0]?.free)
  const takeAll = () => Promise.all([1, 2, 3].map(() => sqlDriver(stage().pool).connect()))
  const globally = async (work) => {
    const resources = { db: stage().resource, other: new MemoryResource() }
    await using coordinator = await Coordinator.open({
      name: 'shop',
      resources,
      log: new MemoryLog(),
    })
    return await coordinator.run(async (one) => ((await one.on('other')).write(), await work(one)))
  }
  const templateOn = (dataSource) =>
    new SqlSessionTemplate(new SqlSessionFactory({ environment: 'shop', dataSource }))
  const plain = new Namespace('stock')
  const sell = plain.update('sell', 'update stock set free = free - #{count}')

  beforeAll(() =>
    query('create table stock (id int primary key, free int)').then(() =>
      query('insert into stock values (1, 0)'),
    ),
  )
  beforeEach(async () => void (await query('update stock set free = 100')))

  test('a prepared branch is found and ended although the pool has no connection left', async () => {
    const { resource } = stage()
    const id = 'lockstep/pool/life/1/db'
    const branch = await resource.begin({ id, timeoutMs: 60_000, isDetached: true })
    await branch.session.query('update stock set free = 99')
    const evidence = await branch.changes()
    await branch.prepare()
    const taken = await takeAll()
    try {
      expect(await resource.prepared('lockstep/pool/')).toEqual([id])
      await expect.poll(() => resource.finish({ id, evidence }, 'commit')).toBe('committed')
    } finally {
      for (const connection of taken) connection.release()
    }
    expect(await free()).toBe(99)
  })

  test('recovery lists fences and markers although the pool has no connection left', async () => {
    const fences = new SqlFences(stage().pool)
    const markers = new Markers(transactionsOf(stage().pool), 'lockstep_branch')
    await Promise.all([fences.create(), markers.create()])
    const taken = await takeAll()
    try {
      expect([await fences.trying('lockstep/'), await markers.search('lockstep/')]).toEqual([
        [],
        [],
      ])
    } finally {
      for (const connection of taken) connection.release()
    }
  })

  test('an engine of sagas renews its lease although the pool has no connection left', async () => {
    const sagas = [Saga.named('order').step('ship', { run: () => 1 })]
    await using _ = await SqlSagas.open({
      name: 'shop',
      sagas,
      database: stage().pool,
      leaseMs: 300,
      checksServer: false,
    })
    const taken = await takeAll()
    const latest = async () =>
      Number(
        (
          await taken[0].query(
            "select max(expires) as at from lockstep_saga_engine where app <> '*'",
          )
        ).rows[0].at,
      )
    try {
      const before = await latest()
      await expect.poll(latest).toBeGreaterThan(before)
    } finally {
      for (const connection of taken) connection.release()
    }
  })

  test("a SQL session on the ORM's pool ends with the global transaction", async () => {
    const sql = templateOn(stage().ormPool)
    await globally(() => sql.transactions.run(() => sql.update(sell, { count: 1 })))
    await expect(globally(() => sql.update(sell, { count: 10 }).then(failing))).rejects.toThrow(
      'no',
    )
    await expect(
      globally(() => sql.update(plain.update('wrong', 'update nothing set a = 1'))),
    ).rejects.toThrow('nothing')
    expect(await free()).toBe(99)
  })

  test('one on the real pool writes there only if it is told to leave', async () => {
    const sql = templateOn(stage().pool)
    const selling = () => sql.update(sell, { count: 1 })
    for (const work of [selling, () => sql.transactions.run(selling)]) {
      await expect(globally(work)).rejects.toMatchObject({ code: 'global-transaction' })
    }
    await expect(globally(() => outsideTransaction(selling).then(failing))).rejects.toThrow('no')
    expect(await free()).toBe(99)
  })

  test('a second-level cache keeps nothing of a global transaction, which cannot clear it', async () => {
    const sql = templateOn(stage().ormPool)
    const cached = new Namespace('cached', { cache: memoryCache() })
    const read = cached.select('read', 'select free from stock')
    const work = async () => {
      await sql.update(sell, { count: 1 })
      expect(await sql.selectOne(read)).toEqual({ free: 99 })
      await sql.update(cached.update('empty', 'update stock set free = 0'))
    }
    await expect(globally(work)).rejects.toMatchObject({ code: 'global-transaction' })
    expect(await sql.selectOne(read)).toEqual({ free: 100 })
  })

  test('Sequelize connects in a transaction although the pool has no connection left', async () => {
    const db = sequelizeOn(dialect, stage().ormPool)
    const taken = await takeAll()
    try {
      await stage().ormPool.inSession(taken[0].client, () => db.query('update stock set free = 99'))
    } finally {
      for (const connection of taken) connection.release()
    }
    await db.close()
    expect(await free()).toBe(99)
  })

  test('no setting of a transaction keeps a client of Sequelize out of later global ones', async () => {
    const db = sequelizeOn(dialect, stage().ormPool)
    const level = 'TRANSACTION ISOLATION LEVEL READ COMMITTED'
    await expect(db.query(`SET SESSION ${level}`)).rejects.toThrow('only one of')
    await db.query(`SET ${level}`)
    await expect(
      globally(() => db.query('update stock set free = 0').then(failing)),
    ).rejects.toThrow('no')
    await db.close()
    expect(await free()).toBe(100)
  })
}
