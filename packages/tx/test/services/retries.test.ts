import { Namespace, SqlSessionFactory, SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { Transactions } from '@lockstep/framework/transactions'
import { createSqlFence, passSqlFence } from '@lockstep/lock'
import { hasServer, startServer } from '@lockstep/servers'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { Coordinator, MysqlResource, PostgresResource } from '../../src/index.ts'
import { mysqlOrmPool, postgresOrmPool } from '../../src/orm/index.ts'
import { GlobalTransactionManager } from '../../src/transaction-manager.ts'
import { MemoryLog } from '../memory-resource.ts'

const mapper = new Namespace('retries')
const add = mapper.update('add', 'update counters set n = n + 1 where id = #{id}')
const counts = mapper.select('counts', 'select n from counters')

for (const kind of ['postgres', 'mariadb'] as const) {
  describe.skipIf(!hasServer(kind))(`retries in ${kind}`, () => {
    const isPostgres = kind === 'postgres'
    let server
    let pool
    let sql: SqlSessionTemplate
    beforeAll(async () => {
      const settings = isPostgres
        ? { deadlock_timeout: '20ms', max_prepared_transactions: '8' }
        : {}
      server = await startServer(kind, { settings })
      pool = isPostgres
        ? new pg.Pool({ connectionString: server.url }).on('error', () => undefined)
        : mysql.createPool(server.url)
      await pool.query('create table counters (id int primary key, n int)')
      await pool.query('insert into counters values (1, 0), (2, 0)')
      await createSqlFence(pool)
      const dataSource = (isPostgres ? postgresOrmPool : mysqlOrmPool)(pool, 'db')
      sql = new SqlSessionTemplate(new SqlSessionFactory({ environment: 'test', dataSource }))
    })
    afterAll(async () => {
      await pool?.end()
      await server?.stop()
    })

    test.for(['local', 'global'])(
      'both %s transactions of a deadlock commit once',
      async (scope) => {
        await pool.query('update counters set n = 0')
        const db = new (isPostgres ? PostgresResource : MysqlResource)(pool)
        await using coordinator = await Coordinator.open({
          name: scope,
          resources: { db },
          log: new MemoryLog(),
        })
        const outer =
          scope === 'local'
            ? sql.transactions
            : new Transactions(new GlobalTransactionManager(coordinator))
        const bothHaveOne = Promise.withResolvers<void>()
        const runs = { outer: 0, inner: 0, locked: 0 }
        const addBoth = async (id: number): Promise<void> => {
          runs.inner++
          await sql.update(add, { id })
          if (++runs.locked === 2) bothHaveOne.resolve()
          await bothHaveOne.promise
          await sql.update(add, { id: 3 - id })
        }
        const work = (id: number): Promise<void> => {
          runs.outer++
          return sql.transactions.run(() => addBoth(id), { retries: 9 })
        }
        await Promise.all([1, 2].map((id) => outer.run(() => work(id), { retries: 9 })))
        expect(runs.outer).toBeGreaterThan(2)
        expect(runs.inner).toBe(runs.outer)
        expect(await sql.selectList(counts, {})).toEqual([{ n: 2 }, { n: 2 }])
      },
    )

    test("a snapshot that misses the last holder's commit is retried, and a stale token is not", async () => {
      const pass = (token: number) => passSqlFence(sql, { resource: 'tea', token })
      let attempts = 0
      const readAndPass = async (token: number): Promise<void> => {
        await sql.selectList(counts, {})
        if (++attempts === 1)
          await sql.transactions.run(() => pass(1), { propagation: 'requires-new' })
        await pass(token)
      }
      const run = (token: number) =>
        sql.transactions.run(() => readAndPass(token), { retries: 3, isolation: 'repeatable read' })
      await run(2)
      await expect(run(1)).rejects.toMatchObject({ code: 'lost' })
      expect(attempts).toBe(3)
    })
  })
}
