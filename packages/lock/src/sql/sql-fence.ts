import type { SqlClient, SqlDialect, SqlResult } from '@lockstep/drivers'
import { unwrappedDriver } from '@lockstep/drivers/internal'
import { LockError, storeFailure } from '../core/lock-error.ts'
import type { Lock } from '../core/locks.ts'
import { mayPass } from '../core/rules.ts'
import { savepointIn, type TransactionSession } from './savepoint.ts'

interface Statements {
  readonly create: string
  /** Run in this order. Each gets some of the values: the resource, and the token. */
  readonly pass: readonly (readonly [sql: string, values: readonly ('resource' | 'token')[]])[]
}

const upsert = (first: string, second: string): Statements['pass'] => [
  [
    `insert into lock_fences (resource, token) values (${first}, ${second})
      on conflict (resource) do update set token = excluded.token
      where lock_fences.token <= excluded.token
      returning cast(token as text) as token`,
    ['resource', 'token'],
  ],
]

const table = 'create table if not exists lock_fences'

const statements: Readonly<Record<SqlDialect, Statements>> = {
  postgres: {
    create: `${table} (resource text primary key, token bigint not null)`,
    pass: upsert('$1', '$2::bigint'),
  },
  sqlite: {
    create: `${table} (resource text primary key, token integer not null)`,
    pass: upsert('?', 'cast(? as integer)'),
  },
  mysql: {
    // Binary names are compared byte by byte. Text would ignore spaces at the end. The default engine
    // may have no transactions, and so no row lock for later holders to wait at.
    create: `${table} (resource varbinary(2048) primary key, token bigint not null) engine InnoDB`,
    pass: [
      [
        `insert into lock_fences (resource, token) values (?, ?)
          on duplicate key update token = greatest(token, values(token))`,
        ['resource', 'token'],
      ],
      [
        'select cast(token as char) as token from lock_fences where resource = ? for update',
        ['resource'],
      ],
    ],
  },
}

/** Creates the table `lock_fences`, which keeps the highest token of each resource. */
export async function createSqlFence(database: SqlClient): Promise<void> {
  const driver = unwrappedDriver(database)
  await run(driver.create(statements[driver.dialect].create), 'the table of fences was not created')
}

/**
 * Checks a lock's fencing token, and rejects if the database has seen a higher one.
 *
 * Call it first in a transaction, with the connection of the transaction or a session of `@lockstep/tx`.
 * Until the end of the transaction, later holders wait here. So no old holder can write after a new one has
 * read. SQLite does not notice if the transaction is missing.
 *
 * @throws {LockError} `lost` if a higher token was seen, and `unavailable` if the database fails or there is
 * no transaction. Then roll the transaction back.
 * @example
 * await client.query('begin')
 * await passSqlFence(client, lock)
 * await client.query('update stock set amount = amount - 1 where id = 7')
 * await client.query('commit')
 */
export async function passSqlFence(
  connection: SqlClient | TransactionSession,
  { resource, token }: Pick<Lock, 'resource' | 'token'>,
): Promise<void> {
  const values = { resource, token: String(token) }
  let last: SqlResult | undefined
  const database = await run(savepointIn(connection, 'lock_fence'), needsTransaction)
  for (const [sql, names] of statements[database.dialect].pass) {
    const given = names.map((name) => values[name])
    last = await run(
      database.query(sql, given),
      'the database did not check the token, so roll back',
    )
  }
  // Without a transaction, or on another connection, there is no such savepoint. MySQL also ends the
  // whole transaction in a deadlock.
  await run(database.query('release savepoint lock_fence'), needsTransaction)
  // PostgreSQL and SQLite return no row if they changed none.
  const seen = last?.rows[0]?.['token']
  if (seen !== undefined && mayPass(Number(seen), token)) return
  const text = `the lock of '${resource}' is lost, because a later holder has used the database: roll back`
  throw new LockError('lost', text)
}

const needsTransaction =
  'passSqlFence needs a transaction that is still open, and the connection of this transaction'

function run<Result>(work: Promise<Result>, problem: string): Promise<Result> {
  return work.catch((error: unknown) => Promise.reject(storeFailure(problem, error)))
}
