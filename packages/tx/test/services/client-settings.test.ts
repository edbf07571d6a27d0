import { sqlDriver } from '@lockstep/drivers'
import { hasServer, startServer } from '@lockstep/servers'
import { createPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import {
  Barrier,
  Coordinator,
  LastResource,
  mysqlAtResource,
  MysqlResource,
  Outbox,
  PostgresAtResource,
  PostgresLog,
  PostgresResource,
  SqlFences,
} from '../../src/index.ts'
import { prepareIn } from './promises.ts'

const tables = [
  'create table account (id int primary key, balance int)',
  'insert into account values (1, 0)',
]
const deposit = 'update account set balance = balance + 1 where id = 1'

/** Four programs start at the same moment. */
async function createTogether(pool, ...more) {
  const creations = [
    () => new SqlFences(pool).create(),
    () => new Outbox(pool).create(),
    () => new LastResource(pool).create(),
    ...more,
  ]
  for (const create of creations) await Promise.all([1, 2, 3, 4].map(() => create()))
}

/** Adds to the account, by every kind of statement that the package sends on its own. */
async function depositInEachWay(pool, xa, at) {
  for (const decision of ['rollback', 'commit'] as const) {
    for (const resource of at === undefined ? [xa] : [xa, at]) {
      const id = `lockstep/test/life/1/${resource === xa ? 'xa' : 'at'}-${decision}`
      const branch = await resource.begin({ id, timeoutMs: 60_000 })
      await branch.session.query('select balance from account where id = 1 for update')
      await branch.session.query(deposit)
      const evidence = await branch.changes()
      await branch.prepare()
      expect(await resource.prepared('lockstep/')).toEqual([id])
      const end = decision === 'commit' ? 'committed' : 'rolled-back'
      expect(await resource.finish({ id, evidence }, decision)).toBe(end)
    }
  }
  const outbox = new Outbox(pool)
  const message = { id: 'paid', topic: 'sales', body: { text: "it's \\ é" } }
  await outbox.transaction(60_000, (_, send) => send(message))
  const once = () =>
    new Barrier(new SqlFences(pool)).run('"key"', (session) => session.query(deposit))
  const published = []
  await outbox.publishOnce(async (one) => void published.push(one))
  expect(published).toEqual([message])
  await once()
  await once()
}

test.skipIf(!hasServer('postgres'))(
  'PostgreSQL: tables are created concurrently, and no type parser or asynchronous commit matters',
  async () => {
    const settings = { max_prepared_transactions: '8', synchronous_commit: 'off' }
    const server = await startServer('postgres', { settings })
    const types = { getTypeParser: () => (text) => text }
    const pool = new Pool({ connectionString: server.url, types }).on('error', () => {})
    onTestFinished(async () => {
      await pool.end()
      await server.stop()
    })
    for (const sql of tables) await pool.query(sql)
    await createTogether(
      pool,
      () => PostgresLog.create(pool),
      () => PostgresAtResource.enable(pool, ['account']),
    )
    await depositInEachWay(pool, new PostgresResource(pool), new PostgresAtResource(pool))
    expect((await pool.query('select balance from account')).rows).toEqual([{ balance: '3' }])
    const setting = (session) => session.query('show synchronous_commit')
    expect((await new Outbox(pool).transaction(60_000, setting)).rows).toEqual([
      { synchronous_commit: 'on' },
    ])
    const decision = { transaction: 'left', branches: [] }
    await using first = new PostgresLog({ pool, name: 'shop' })
    const { life } = await first.begin()
    await first.save(decision)
    expect(life).toHaveLength(12)
    const log = new PostgresLog({ pool, name: 'shop' })
    await using coordinator = await Coordinator.open({ name: 'shop', resources: {}, log })
    expect(coordinator.status.unfinished).toMatchObject([decision])
  },
)

test.skipIf(!hasServer('mariadb'))(
  'MariaDB: tables and triggers are created concurrently, and no default of the server or the client matters',
  async () => {
    const settings = {
      autocommit: '0',
      completion_type: 'CHAIN',
      default_storage_engine: 'MyISAM',
      sql_mode: 'NO_BACKSLASH_ESCAPES',
    }
    const server = await startServer('mariadb', { settings })
    const options = { uri: server.url, rowsAsArray: true }
    const pool = createPool(options)
    onTestFinished(async () => {
      await pool.end()
      await server.stop()
    })
    for (const sql of [`${tables[0]} engine InnoDB`, tables[1]]) await sqlDriver(pool).query(sql)
    const at = mysqlAtResource(pool)
    await createTogether(pool, () => mysqlAtResource(pool).enable())
    await depositInEachWay(pool, new MysqlResource(pool), at)
    // Recovery ends the branch of a program that has gone.
    const gone = createPool(options)
    const key = await prepareIn(new MysqlResource(gone), 'orphan/a', deposit)
    await gone.end()
    const next = new MysqlResource(pool)
    await expect.poll(() => next.finish(key, 'commit')).toBe('committed')
    const { rows } = await sqlDriver(
      pool,
    ).query(`select balance, (select count(*) from information_schema.tables
      where table_schema = database() and engine <> 'InnoDB') as others from account`)
    expect(rows).toEqual([{ balance: '4', others: '0' }])
  },
)
