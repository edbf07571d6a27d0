/** Holds the rows of the matrix of stores for the SQL databases. */
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { mysqlDriver, type SqlClient, sqlDriver } from '@lockstep/drivers'
import { createPostgresLocks, postgresLocks } from '@lockstep/lock'
import { hasServer, inDirectory, type RunningServer, startServer } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import { Coordinator, MysqlResource, PostgresLog, LastResource } from '@lockstep/tx'
import { mysqlOrmPool, postgresOrmPool } from '@lockstep/tx/orm'
import { SqlSagas } from '@lockstep/tx/sql-sagas'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { DatabaseSequence, NativeSequence, postgresDatabase } from '../../../src/index.ts'
import { type Connection, crossed } from './crossing.ts'
import { promised, settingsOf } from './matrix.ts'
import { createTables, strict, tables, token } from './stores.ts'

const refusedFor = (text: string) => ({
  code: 'invalid-option',
  message: expect.stringContaining(text),
})

async function using<Client extends { end(): Promise<void> }, Result>(
  opening: Client | Promise<Client>,
  work: (client: Client) => Promise<Result>,
): Promise<Result> {
  const client = await opening
  try {
    return await work(client)
  } finally {
    await client.end()
  }
}

async function rolledBack<Result>(
  client: { query(sql: string): Promise<unknown> },
  work: () => Promise<Result>,
): Promise<Result> {
  await client.query('begin')
  try {
    return await work()
  } finally {
    await client.query('rollback')
  }
}

describe.skipIf(!hasServer('postgres') || !hasServer('pgbouncer'))('PostgreSQL', () => {
  let server: RunningServer
  let pooler: RunningServer
  const poolAt = ({ url }: RunningServer) =>
    new pg.Pool({ connectionString: url }).on('error', () => {})
  const clientAt = async ({ url }: RunningServer) => {
    const client = new pg.Client({ connectionString: url }).on('error', () => {})
    await client.connect()
    return client
  }
  const run = (sql: string) => using(clientAt(server), (client) => client.query(sql))
  const crash = () => server.kill().then(() => server.restart())
  const set = async (setting: string) => {
    await run('alter system reset all')
    if (setting !== 'default') await run(`alter system set ${setting}`)
    await server.restart()
  }

  beforeAll(async () => {
    // Nothing but a commit flushes the log.
    server = await startServer('postgres', {
      settings: { wal_writer_delay: '10s', autovacuum: 'off' },
    })
    const settings = { pool_mode: 'transaction', server_round_robin: '1', server_login_retry: '0' }
    pooler = await startServer('pgbouncer', {
      settings: { ...settings, server_port: `${server.port}` },
    })
    await run('create sequence orders')
    await using(poolAt(server), async (pool) => {
      await Promise.all([createTables(pool), createPostgresLocks(pool), PostgresLog.create(pool)])
    })
  })
  afterAll(() => Promise.all([pooler.stop(), server.stop()]))

  const connections: Record<string, Connection<SqlClient>> = {
    pool: (work) => using(poolAt(server), work),
    client: (work) => using(clientAt(server), work),
    'ORM pool': (work) =>
      using(poolAt(server), (pool) =>
        using(clientAt(server), (branch) => {
          const following = postgresOrmPool(pool, 'shop')
          return rolledBack(branch, () => following.inSession(branch, () => work(following)))
        }),
      ),
    PgBouncer: (work) =>
      using(clientAt(pooler), (client) =>
        // With two backends, each statement of a client gets another one than the last.
        using(clientAt(pooler), (other) => rolledBack(other, () => client.query('select 1'))).then(
          () => work(client),
        ),
      ),
  }
  const ids = {
    NativeSequence: async (database: SqlClient) => ({
      value: await new NativeSequence({ ...strict, database, name: 'orders' }).next(),
    }),
    ...tables,
  }
  /** The locks open their own connections to where a single client is connected. */
  const locksOn = (database: SqlClient) =>
    database instanceof pg.Client
      ? postgresLocks({
          ...strict,
          connect: () =>
            new pg.Client({ host: database.host, port: database.port, user: 'postgres' }),
        })
      : postgresLocks({ ...strict, database })

  test.for(settingsOf('PostgreSQL'))('with %s does what the matrix says', async (setting) => {
    await set(setting)
    const stores = { ...ids, postgresLocks: (database: SqlClient) => token(locksOn(database)) }
    // Another transaction writes the record that reserves the next values, and does not flush it.
    const before = async (store: string) => {
      if (store === 'NativeSequence')
        await run("begin; select nextval('orders') from generate_series(1, 40); rollback")
    }
    const crashes = setting === 'synchronous_commit = off' ? Object.keys(stores).length : 1
    const faults = Array.from({ length: crashes }, () => crash)
    const inTransaction: Connection<SqlClient> = (work) =>
      using(clientAt(server), (client) => rolledBack(client, () => work(client)))
    const outcomes = [
      ...(await crossed({ stores, connections, before, faults }, setting)),
      ...(await crossed(
        { stores: ids, connections: { 'open transaction': inTransaction }, faults },
        setting,
      )),
    ]
    expect(outcomes.toSorted()).toEqual(promised('PostgreSQL', setting))
  })

  test('decisions and sagas refuse fsync = off too, if they are asked to', async () => {
    await set('fsync = off')
    await using(poolAt(server), async (database) => {
      const opens = (checksServer?: boolean) => [
        Coordinator.open({
          name: 'a',
          resources: {},
          log: new PostgresLog({ pool: database, name: 'a', checksServer }),
        }).then((one) => one.close()),
        SqlSagas.open({ name: 'a', sagas: [], database, checksServer }).then((one) => one.close()),
        new DatabaseSequence({ database, name: 'orders', checksServer }).next(),
      ]
      await Promise.all(
        opens(true).map((opening) =>
          expect(opening).rejects.toMatchObject(refusedFor('fsync = off')),
        ),
      )
      const heard = warnings()
      await Promise.all(opens(false))
      expect(heard).toEqual([])
      await Promise.all(opens())
      expect(heard).toEqual([expect.stringContaining('fsync = off')])
    })
  })

  test('a setting that the session gets later is overridden, and stays as it is', async () => {
    await set('default')
    await run(`create function sync() returns trigger language plpgsql as $$ begin
      assert current_setting('synchronous_commit') = 'on'; return new; end $$;
      create table watched (like lockstep_sequences including all);
      create trigger sync before update on watched for each row execute function sync()`)
    await using(clientAt(server), async (database) => {
      const sequence = new DatabaseSequence({ database, name: 'a', table: 'watched' })
      await sequence.create()
      await database.query('set synchronous_commit = off')
      expect(await sequence.next()).toBe(1n)
      expect((await database.query('show synchronous_commit')).rows).toEqual([
        { synchronous_commit: 'off' },
      ])
    })
  })

  test('a transaction is noticed also if the client does not tell, or begins it at the same moment', async () => {
    await using(clientAt(server), async (database) => {
      Object.assign(database, { getTransactionStatus: undefined })
      const taking = rolledBack(database, () => ids.DatabaseSequence(database))
      await expect(taking).rejects.toMatchObject(refusedFor('in a transaction'))
    })
  })

  test.for([sqlDriver, postgresDatabase])('an ORM pool behind %o is left too', async (wrap) => {
    const first = await connections['ORM pool']!((pool) => ids.DatabaseSequence(wrap(pool)))
    expect((await connections['pool']!(ids.DatabaseSequence)).value).toBeGreaterThan(first.value)
  })

  test('an unlogged table and a sequence that cycles are refused', async () => {
    await run(
      'create unlogged table frail (like lockstep_sequences including all); create sequence ring cycle',
    )
    await using(poolAt(server), async (database) => {
      await expect(
        new DatabaseSequence({ ...strict, database, name: 'a', table: 'frail' }).create(),
      ).rejects.toMatchObject(refusedFor('unlogged'))
      await expect(
        new NativeSequence({ ...strict, database, name: 'ring' }).next(),
      ).rejects.toMatchObject(refusedFor('NO CYCLE'))
    })
  })
})

describe.skipIf(!hasServer('mariadb'))('MariaDB', () => {
  let server: RunningServer
  const pool = () => mysql.createPool(server.url)
  const client = () => mysql.createConnection(server.url)
  const run = (sql: string) => using(client(), (own) => own.query(sql))
  const set = async (setting: string) => {
    await run(
      'set global innodb_flush_log_at_trx_commit = 1, global sync_binlog = 1, global autocommit = 1',
    )
    if (setting !== 'default') await run(`set global ${setting}`)
  }
  beforeAll(async () => {
    server = await startServer('mariadb', { settings: { 'log-bin': 'log', 'sync-binlog': '1' } })
    await using(pool(), createTables)
  })
  afterAll(() => server.stop())

  const connections: Record<string, Connection<SqlClient>> = {
    pool: (work) => using(pool(), work),
    client: (work) => using(client(), work),
    'open transaction': (work) => using(client(), (own) => rolledBack(own, () => work(own))),
    'ORM pool': (work) =>
      using(pool(), (real) =>
        using(client(), (branch) => {
          const following = mysqlOrmPool(real, 'shop')
          return rolledBack(branch, () => following.inSession(branch, () => work(following)))
        }),
      ),
  }

  test.for(settingsOf('MariaDB'))('with %s does what the matrix says', async (setting) => {
    await set(setting)
    const crash = async () => {
      await server.kill()
      await server.restart()
      await set(setting)
    }
    expect(await crossed({ stores: tables, connections, faults: [crash] }, setting)).toEqual(
      promised('MariaDB', setting),
    )
  })

  test('transactions warn of a server whose crash loses commits, unless the driver refuses or accepts it', async () => {
    await set('innodb_flush_log_at_trx_commit = 0')
    const real = pool()
    const heard = warnings()
    await new LastResource(mysqlDriver(real, { checksServer: false })).create()
    onTestFinished(() => real.end())
    const uses = (database: typeof real) => [
      new MysqlResource(database).check(),
      new LastResource(database).endOf({ id: 'a', evidence: '' }),
    ]
    await Promise.all(
      uses(mysqlDriver(real, strict)).map((use) =>
        expect(use).rejects.toMatchObject(refusedFor('flush_log_at_trx_commit = 0')),
      ),
    )
    await Promise.all(uses(mysqlDriver(real, { checksServer: false })))
    expect(heard).toEqual([])
    await Promise.all(uses(real))
    expect(heard).toEqual([expect.stringContaining('flush_log_at_trx_commit = 0')])
    await set('default')
    await Promise.all(uses(mysqlDriver(real, strict)))
  })

  test('a table of an engine without transactions is refused', async () => {
    await set('default')
    await run('create table frail engine MyISAM as select * from lockstep_sequences')
    const taking = using(pool(), (database) =>
      new DatabaseSequence({ ...strict, database, name: 'orders', table: 'test.frail' }).next(),
    )
    await expect(taking).rejects.toMatchObject(refusedFor('MyISAM'))
  })
})

test.for(settingsOf('SQLite'))('SQLite with %s does what the matrix says', (setting) =>
  inDirectory(async (directory) => {
    const lend: Connection<DatabaseSync> = (work) => {
      const client = new DatabaseSync(join(directory, 'ids.db'))
      return work(client).finally(() => client.close())
    }
    const after =
      (sql: string): Connection<SqlClient> =>
      (work) =>
        lend((client) => {
          client.exec(setting === 'default' ? sql : `pragma ${setting}; ${sql}`)
          return work(client)
        })
    await lend(createTables)
    // Closing a connection rolls its transaction back. SQLite has no server that could crash.
    const connections = { client: after(''), 'open transaction': after('begin') }
    expect(
      await crossed({ stores: tables, connections, faults: [async () => {}] }, setting),
    ).toEqual(promised('SQLite', setting))
  }),
)
