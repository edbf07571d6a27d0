/** AT beside other transactions, other tables and migrations. */
import { hasServer } from '@lockstep/servers'
import type { Pool as MysqlPool } from 'mysql2/promise'
import type { Pool } from 'pg'
import { beforeAll, describe, expect, test } from 'vitest'
import { mysqlAtResource, MysqlResource, PostgresResource } from '../../src/index.ts'
import { connectionStateHolds } from '../at/connection-state-cases.ts'
import { type LivingDatabase, undecided } from '../at/living-database.ts'
import { keyCheckHolds } from '../at/key-check-cases.ts'
import { lockingReadsHold } from '../at/locking-read-cases.ts'
import { migrationsHold } from '../at/migration-cases.ts'
import { undecidedChangesHold } from '../at/undecided-cases.ts'
import { everydayStatementsHold } from '../at/everyday-statement-cases.ts'
import { counted } from './bank.ts'
import { livingMysql, livingPostgres } from './living-servers.ts'
import { sharedServer } from './shared-servers.ts'

type Observe = Parameters<typeof counted>[1]

/** `observed` makes a resource at READ COMMITTED whose statements go through a function. */
function livingDatabaseHolds(
  database: LivingDatabase,
  observed: (observe: Observe) => Parameters<typeof undecided>[0],
): void {
  undecidedChangesHold(database, 'sample')
  everydayStatementsHold(database)
  lockingReadsHold(database)
  keyCheckHolds(database)
  migrationsHold(database)
  connectionStateHolds(database)

  test('a statement is repeated if a change comes just before it, and goes just after it', async () => {
    await database.plain().query('create table seat (id int primary key, price int)')
    await database.plain().query('insert into seat values (1, 10), (2, 10)')
    await database.enable(['seat'])
    const raise = 'update seat set price = price + 1 where price > 0'
    let runs = 0
    const resource = observed(async (begin, statement) => {
      if (statement?.sql !== raise || runs++ > 0) return await begin()
      const { end } = await undecided(database.at(0), (db) =>
        db.query('delete from seat where id = 1'),
      )
      const result = await begin()
      await end('rollback')
      return result
    })
    await (await undecided(resource, (db) => db.query(raise))).end('commit')
    const { rows } = await database.driver().query('select price from seat')
    expect([runs, rows]).toEqual([2, [{ price: '11' }, { price: '11' }]])
  })

  test('a statement is not repeated for a rollback in another table', async () => {
    for (const table of ['cart', 'visit'])
      await database.plain().query(`create table ${table} (id int primary key)`)
    await database.enable(['cart', 'visit'])
    const clear = 'delete from cart'
    let runs = 0
    const resource = observed(async (begin, statement) => {
      if (statement?.sql === clear && runs++ === 0) {
        const { end } = await undecided(database.at(0), (db) =>
          db.query('insert into visit values (1)'),
        )
        await end('rollback')
      }
      return await begin()
    })
    await (await undecided(resource, (db) => db.query(clear))).end('commit')
    expect(runs).toBe(1)
  })
}

describe.skipIf(!hasServer('mariadb'))('in MariaDB', () => {
  const create = sharedServer('mariadb')
  let pool: MysqlPool
  beforeAll(async () => {
    pool = await create('living')
    await pool.query('alter database living character set utf8mb4')
  })
  livingDatabaseHolds(
    livingMysql(() => pool),
    (observe) => mysqlAtResource(counted(pool, observe), { lockWaitMs: 60_000 }),
  )

  test('the check fixes no snapshot, leaves row_count() alone, and does not block enable', async () => {
    const own = await create('unseen')
    await own.query('create table item (id int primary key, n int) select 1 as id, 0 as n')
    await mysqlAtResource(own).enable()
    const { value, end } = await undecided(new MysqlResource(own), async (db) => {
      await db.query('select n from item where id = 1 for update')
      await own.query('insert into item values (2, 0)')
      await mysqlAtResource(own).enable()
      await db.query('update item set n = 1 where id in (1)')
      return await db.query('select row_count() as changed, count(*) as seen from item')
    })
    await end('commit')
    expect(Object(value)[0]).toEqual([{ changed: 1, seen: 2 }])
  })

  test('an upsert counts once, also if its key cannot be tested', async () => {
    await pool.query(
      'create table page (id serial primary key, url text, hits int, unique (url(50)))',
    )
    await mysqlAtResource(pool).enable(['page'])
    const sql = 'insert into page (url, hits) values (?, 1) on duplicate key update hits = hits + 1'
    for (const [at, resource] of [mysqlAtResource(pool), new MysqlResource(pool)].entries())
      await (await undecided(resource, (db) => db.query(sql, [`/${at}`]))).end('commit')
    expect((await pool.query('select hits from page'))[0]).toEqual([{ hits: 1 }, { hits: 1 }])
  })

  test('transactions that keep their connections leave one to the pool', async () => {
    const small = await create('small', 3)
    const at = mysqlAtResource(small)
    await at.enable()
    const work = () =>
      undecided(at, async (db) => {
        await db.query('select @rank := 0')
        return await small.query('select 1')
      })
    await expect(Promise.all([work(), work(), work()])).resolves.toHaveLength(3)
  })

  test('a table that is not in the list gets no trigger, and its catalog is never sent', async () => {
    const own = await create('listed')
    await own.query('create table ticket (id int primary key, n bigint) select 1 as id, 100 as n')
    await own.query('create table item (id int primary key)')
    let replies = ''
    const at = mysqlAtResource(
      counted(own, async (begin, statement) => {
        const result = await begin()
        if (statement !== undefined) replies += JSON.stringify(Object(result)[0])
        return result
      }),
    )
    await at.enable(['item'])
    await (await undecided(at, (db) => db.query('insert into item values (1)'))).end('rollback')
    expect([replies.includes('item'), replies.includes('ticket')]).toEqual([true, false])
    expect((await own.query('update ticket set n = last_insert_id(n + 1)'))[0]).toMatchObject({
      insertId: 101,
    })
  })
})

describe.skipIf(!hasServer('postgres'))('in PostgreSQL', () => {
  const create = sharedServer('postgres')
  let pool: Pool
  beforeAll(async () => void (pool = await create('living')))
  livingDatabaseHolds(
    livingPostgres(() => pool),
    (observe) => new PostgresResource(counted(pool, observe)),
  )
})
