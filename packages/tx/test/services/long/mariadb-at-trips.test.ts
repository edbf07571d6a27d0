import { systemClock } from '@lockstep/process'
import { hasServer } from '@lockstep/servers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { mysqlAtResource } from '../../../src/index.ts'
import { forgetPlans } from '../../../src/local/undecided/plan-cache.ts'
import { promised, undo } from '../../at/autocommit-cases.ts'
import { sharedServer } from '../shared-servers.ts'

describe.skipIf(!hasServer('mariadb'))('the round trips of AT in MariaDB', () => {
  const databaseOf = sharedServer('mariadb')
  let databases = 0

  /** A shop whose resource has a clock that stands still, and a pool that notes each statement. */
  async function shop({ size = 1, isProxied = false, setUp = 'do 0' } = {}) {
    const name = `trips${++databases}`
    const pool = await databaseOf(name, size)
    const rows = async (sql) => (await pool.query(sql))[0]
    await rows('create table stock (sku int primary key, n int, code int unique)')
    await rows('create table account (id int primary key, n int)')
    await rows('create table orders (id int primary key, sku int)')
    await rows('insert into stock values (1, 100, 1)')
    await rows('insert into account values (1, 100)')
    await rows(setUp)
    const sent = []
    /** The branches that have rolled back an attempt, as after a global lock. */
    const refused = new Set()
    const getConnection = async () => {
      const connection = await pool.getConnection()
      let branch
      const noting = (method) => (sql, values) => {
        sent.push(sql.sql ?? sql)
        branch ??= /@lockstep_branch = '(.+?)'/.exec(sent.at(-1))?.[1]
        if (branch !== undefined && sent.at(-1) === 'rollback') refused.add(branch)
        return connection[method](sql, values)
      }
      return Object.create(connection, {
        query: { value: noting('query') },
        execute: { value: noting('execute') },
        ...(isProxied && { threadId: { value: -1 } }),
      })
    }
    const time = { ms: 0 }
    const clock = { elapsed: () => time.ms, sleep: (ms) => systemClock.sleep(ms) }
    const at = mysqlAtResource({ getConnection, escapeId: () => '' }, { clock })
    await at.enable()
    const idle = (ms = 1_500) => {
      time.ms += ms
      forgetPlans()
    }
    const commit = (id) => at.finish({ id, evidence: '' }, 'commit')
    return { at, name, pool, rows, sent, refused, idle, commit }
  }

  const purchase = (order) => [
    'select n from stock where sku = 1',
    'update stock set n = n - 1 where sku = 1 and n >= 1',
    'update account set n = n - 5 where id = 1 and n >= 5',
    `insert into orders values (${order}, 1)`,
  ]

  test('a purchase takes 24, and 30 after an idle second', async () => {
    const { at, sent, idle, commit } = await shop()
    const tripsOf = async (order) => {
      sent.length = 0
      await commit(await promised(at, ...purchase(order)))
      // The shapes of tables and the driver's probe expire by the machine's clock.
      const own = sent.filter((sql) => !sql.startsWith('select version()'))
      const shapes = own.filter((sql) => sql.includes(' as part,')).length
      return { shapes, others: own.length - shapes }
    }
    await tripsOf(1)
    expect((await tripsOf(2)).others).toBe(24)
    idle()
    expect(await tripsOf(3)).toEqual({ shapes: 3, others: 27 })
  })

  test.each([false, true])(
    'a statement runs as READ COMMITTED, and leaves no setting (proxy: %s)',
    async (isProxied) => {
      const { at, rows, sent } = await shop({ isProxied })
      await undo(at, await promised(at, ...purchase(1)))
      expect(await rows('select n, @lockstep_branch as branch from stock')).toEqual([
        { n: 100, branch: null },
      ])
      expect(sent.some((sql) => sql.includes('@@autocommit = 0'))).toBe(!isProxied)
      const level = `(select trx_isolation_level from information_schema.innodb_trx
        where trx_mysql_thread_id = connection_id())`
      // The server fills that table anew only after 100 ms.
      await systemClock.sleep(110)
      const part = await at.begin({ id: 'level', timeoutMs: 60_000 })
      const [[seen]] = await part.session.query(`select ${level} as level from stock for update`)
      await part.rollback()
      await systemClock.sleep(110)
      for (const sql of ['start transaction', 'select * from stock for update']) await rows(sql)
      const [after] = await rows(`select ${level} as level`)
      await rows('rollback')
      expect([seen.level, after.level]).toEqual(['READ COMMITTED', 'REPEATABLE READ'])
    },
  )

  test.each([
    ['commit', 1],
    ['commit', 0],
    ['rollback', 1],
    ['rollback', 0],
  ])(
    "a statement's %s leaves its connection as it was (autocommit: %i)",
    async (end, autocommit) => {
      const { at, rows, name } = await shop()
      const other = await databaseOf(`${name}_other`, 1)
      await rows(`set autocommit = ${autocommit}`)
      const row = end === 'commit' ? '(2, 0)' : '(2, 0), (1, 0)'
      const outcome = await promised(at, `insert into account values ${row}`).catch(
        (error) => error,
      )
      expect(outcome.errno).toBe(end === 'commit' ? undefined : 1062)
      const [seen] = await other.query(`select id from ${name}.account where id = 2`)
      expect(seen).toHaveLength(end === 'commit' ? 1 : 0)
      expect(await rows('select @@autocommit + 0 as autocommit')).toEqual([{ autocommit }])
      for (const sql of ['start transaction', 'select n from stock']) await rows(sql)
      await other.query(`update ${name}.stock set n = 0`)
      // Only REPEATABLE READ, the server's default, misses that change.
      expect(await rows('select n from stock')).toEqual([{ n: 100 }])
    },
  )

  test("a change does not commit another's open transaction", async () => {
    const { at, rows } = await shop()
    await promised(at, 'update stock set n = 1')
    for (const sql of ['start transaction', 'update account set n = 0']) await rows(sql)
    await expect(promised(at, 'insert into stock values (2, 2, 2)')).rejects.toMatchObject({
      errno: 1568,
    })
    expect(await rows('select n from account')).toEqual([{ n: 100 }])
  })

  test.each([
    ['update stock set n = 0', false],
    ['update stock set n = 0 where sku = 2', false],
    ['update stock set n = 0 where sku = 2', true],
    ['delete from orders', false],
    ['insert into stock values (1, 1, 1)', false],
  ])(
    'a later write on the connection is not recorded after: %s (proxy: %s)',
    async (sql, isProxied) => {
      const { at, rows, commit } = await shop({ isProxied })
      // The second time, the server has prepared the summary.
      for (let round = 1; round <= 2; round++) {
        await promised(at, sql).then(commit, (error) => expect(error.errno).toBe(1062))
        await rows('update account set n = n + 1')
        expect(await rows('select * from lockstep_change')).toEqual([])
      }
    },
  )

  test.each([false, true])(
    'a query reads committed rows, whatever level its connection has by then (proxy: %s)',
    async (isProxied) => {
      const { at, rows, sent, name } = await shop({ isProxied })
      await promised(at, 'select n from stock')
      await rows('set session transaction isolation level read uncommitted')
      const other = await (await databaseOf(`${name}_other`, 1)).getConnection()
      onTestFinished(() => other.destroy())
      await other.query('start transaction')
      await other.query(`update ${name}.stock set n = -1`)
      const part = await at.begin({ id: 'reader', timeoutMs: 60_000 })
      const [seen] = await part.session.query('select n from stock')
      await part.rollback()
      expect(seen).toEqual([{ n: 100 }])
      expect(sent.some((sql) => sql.endsWith('read only'))).toBe(!isProxied)
    },
  )

  test.each([
    ['select 1', undefined],
    ['select n from stock', undefined],
    ['select missing from stock', 1054],
  ])('the connection can write again after: %s', async (sql, errno) => {
    const { at, rows } = await shop()
    const outcome = await promised(at, sql).catch((error) => error)
    expect(outcome.errno).toBe(errno)
    expect(await rows('update stock set n = 1')).toMatchObject({ affectedRows: 1 })
  })

  test("a query is refused in the snapshot of another's open transaction", async () => {
    const { at, rows } = await shop()
    await promised(at, 'select n from stock')
    for (const sql of ['set autocommit = 0', 'select n from stock']) await rows(sql)
    await expect(promised(at, 'select n from stock')).rejects.toMatchObject({ errno: 1568 })
  })

  test.each([
    ['is newer than the catalog', 'taking', 'select * from taking'],
    ['has replaced a table', 'account', 'select * from account'],
    ['follows a number without a space', 'taking', 'select 1.0from taking'],
  ])('what a query changes is undone, through a view that %s', async (_, view, sql) => {
    const setUp = 'set global log_bin_trust_function_creators = 1'
    const { at, rows } = await shop({ setUp })
    await promised(at, 'select n from account')
    await rows('create function take() returns int begin update stock set n = n - 1; return 1; end')
    // With such a routine anywhere on the server, no catalog is renewed.
    onTestFinished(async () => void (await rows('drop function take')))
    await rows('drop table account')
    await rows(`create view ${view} as select * from (select take() as taken) once`)
    const id = await promised(at, sql)
    expect(await rows('select n from stock')).toEqual([{ n: 99 }])
    await undo(at, id)
    expect(await rows('select n from stock')).toEqual([{ n: 100 }])
  })

  test.each([
    ['false', false],
    ['one for BIGINT', (field, next) => (field.type === 'LONGLONG' ? field.string() : next())],
  ])("the pool's typeCast does not read the prepared summary: %s", async (_, typeCast) => {
    const { at, rows, pool } = await shop()
    const connection = await pool.getConnection()
    connection.config.typeCast = typeCast
    connection.release()
    await undo(at, await promised(at, 'update stock set n = 0'))
    expect(String((await rows('select n from stock'))[0].n)).toBe('100')
  })

  test.each([
    'create table label (code int, foreign key (code) references stock (code) on update cascade)',
    'alter table stock engine MyISAM',
  ])('the catalog is not renewed after: %s', async (migration) => {
    const { at, rows, idle, commit } = await shop()
    await commit(await promised(at, 'update stock set code = 2'))
    await rows(migration)
    idle()
    const change = promised(at, 'update stock set code = 3')
    // A statement waits for the triggers of a migration, by the resource's clock.
    const ticking = setInterval(idle, 20)
    await expect(change.finally(() => clearInterval(ticking))).rejects.toMatchObject({
      code: 'cannot-undo',
    })
    expect(await rows('select code from stock')).toEqual([{ code: 2 }])
  })

  test('a query leaves no transaction on a connection whose autocommit was turned off', async () => {
    const { at, rows } = await shop()
    await promised(at, 'select n from stock')
    await rows('set autocommit = 0')
    await undo(at, await promised(at, ...purchase(1)))
    expect(await rows('select n from stock')).toEqual([{ n: 100 }])
  })

  test('a server that prepares no statement will do', async () => {
    const { at, rows } = await shop({ setUp: 'set global max_prepared_stmt_count = 0' })
    try {
      await undo(at, await promised(at, ...purchase(1)))
      expect(await rows('select n from stock')).toEqual([{ n: 100 }])
    } finally {
      await rows('set global max_prepared_stmt_count = default')
    }
  })

  test.each([
    'update stock set n = n - 1 where sku = 1',
    'update stock set n = n - 1 where sku in (1, 2)',
    'insert into stock values (1, 1, 1) on duplicate key update n = n - 1',
  ])(
    'waiters get a row in their order, also before one who comes as it is free: %s',
    async (take) => {
      const { at, rows, refused, commit } = await shop({ size: 8 })
      const order = []
      const buy = async (buyer) => {
        const part = await at.begin({ id: `buyer/${buyer}`, timeoutMs: 60_000 })
        await part.session.query(`${take} /* ${buyer} */`)
        order.push(buyer)
        await part.changes()
        await part.commit()
      }
      const holder = await promised(at, take)
      const buyers = []
      for (let buyer = 1; buyer <= 7; buyer++) {
        buyers.push(buy(buyer))
        await expect.poll(() => refused.has(`buyer/${buyer}`), { timeout: 30_000 }).toBe(true)
      }
      await commit(holder)
      await Promise.all([...buyers, buy(8)])
      expect(order).toEqual([1, 2, 3, 4, 5, 6, 7, 8])
      expect(await rows('select n from stock')).toEqual([{ n: 91 }])
    },
  )

  test('a statement that equals a waiting one joins its queue without an attempt', async () => {
    const { at, rows, sent, refused, commit } = await shop({ size: 4 })
    await rows('insert into stock values (2, 100, 2)')
    const take = 'update stock set n = n - 1 where sku = ?'
    const buy = async (id, sku) => {
      const part = await at.begin({ id, timeoutMs: 60_000 })
      await part.session.query(take, [sku])
      await part.changes()
      await part.commit()
    }
    const holder = await promised(at, 'update stock set n = 10 where sku = 1')
    const first = buy('first', 1)
    await expect.poll(() => refused.size, { timeout: 30_000 }).toBe(1)
    const second = buy('second', 1)
    await buy('another row', 2)
    expect(sent.filter((sql) => sql.includes("'second'"))).toEqual([])
    await commit(holder)
    await Promise.all([first, second])
    expect(await rows('select n from stock order by sku')).toEqual([{ n: 8 }, { n: 99 }])
  })

  test('a statement stops waiting behind others once its branch has ended', async () => {
    const { at, refused, commit } = await shop({ size: 4 })
    const take = 'update stock set n = n - 1 where sku = 1'
    const holder = await promised(at, take)
    const first = promised(at, take)
    await expect.poll(() => refused.size, { timeout: 30_000 }).toBe(1)
    const second = await at.begin({ id: 'second', timeoutMs: 60_000 })
    const failure = second.session.query(`${take} /* second */`).catch((error) => error)
    await expect.poll(() => refused.size, { timeout: 30_000 }).toBe(2)
    await second.rollback()
    expect(await failure).toMatchObject({ message: expect.stringContaining('second') })
    await commit(holder)
    await commit(await first)
  })

  test('a waiter that the database blocks at another row does not keep a free one from others', async () => {
    const { at, pool, rows, sent, refused, idle, commit } = await shop({ size: 6 })
    await rows('insert into stock values (2, 100, 2)')
    const [take, takeBoth] = ['= 2', 'in (1, 2)'].map(
      (is) => `update stock set n = n - 1 where sku ${is}`,
    )
    const holder = await promised(at, take)
    const first = promised(at, takeBoth)
    await expect.poll(() => refused.size, { timeout: 30_000 }).toBe(1)
    const plain = await pool.getConnection()
    for (const sql of ['start transaction', 'select * from stock where sku = 1 for update'])
      await plain.query(sql)
    await commit(holder)
    await expect.poll(() => sent.includes(takeBoth), { timeout: 30_000 }).toBe(true)
    const second = promised(at, take)
    await expect.poll(() => refused.size, { timeout: 30_000 }).toBe(2)
    idle(600)
    await commit(await second)
    await plain.query('rollback')
    plain.release()
    await commit(await first)
  })

  test('the holder of a row changes it again, although others wait', async () => {
    const { at, refused, commit } = await shop({ size: 4 })
    const take = 'update stock set n = n - 1 where sku = 1'
    const holder = await at.begin({ id: 'holder', timeoutMs: 60_000 })
    await holder.session.query(take)
    const waiting = promised(at, take)
    await expect.poll(() => refused.size, { timeout: 30_000 }).toBe(1)
    await holder.session.query(take)
    await holder.changes()
    await holder.commit()
    await commit(await waiting)
  })
})
