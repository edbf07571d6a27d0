import { type SqlClient, type SqlDialect, sqlFailureOf, type SqlRunner } from '@lockstep/drivers'
import { isFirstStatement, withCallerReserve } from '@lockstep/drivers/internal'
import { messageOf } from '@lockstep/process/async'
import { LockError, permanentFailure, storeFailure } from '../core/lock-error.ts'
import type { Lock } from '../core/locks.ts'
import { mayPass } from '../core/rules.ts'
import type { FenceState } from './fence-state.ts'
import { lockInMysql, passInMysql, peekInMysql, removeInMysql } from './mysql-fence.ts'
import { inTransactionOf, type TransactionOwner, type TransactionSession } from './transaction.ts'

type Target = SqlClient | TransactionSession | TransactionOwner
type Token = Pick<Lock, 'resource' | 'token'>

interface Fence {
  readonly create: string
  readonly pass: (database: SqlRunner, resource: string, token: number) => Promise<FenceState>
  remove(database: SqlRunner, resource: string): Promise<unknown>
}

/**
 * Writes the row even for a stale token. PostgreSQL and SQLite then refuse every later writer of that row whose
 * snapshot is older.
 */
function upsert(values: string, greatest: string, lacksUndo: string): Fence['pass'] {
  const sql = `insert into lock_fences (resource, token) values (${values})
    on conflict (resource) do update set token = ${greatest}(lock_fences.token, excluded.token)
    returning cast(token as text) as token, ${lacksUndo} as lacks_undo`
  return async (database, resource, token) => {
    const [row] = (await database.query(sql, [resource, String(token)])).rows
    if (row?.['lacks_undo'] === 't') return { type: 'not-enabled' }
    return { type: 'locked', highest: Number(row?.['token']) }
  }
}

/** An AT branch of `@lockstep/tx` has this setting, and a table that it can undo has this trigger. */
const lacksUndoInPostgres = `current_setting('lockstep.branch', true) <> '' and not exists (
  select from pg_trigger where tgrelid = lock_fences.tableoid and tgname = 'lockstep_change')`

const removeBy =
  (placeholder: string): Fence['remove'] =>
  (database, resource) =>
    database.query(`delete from lock_fences where resource = ${placeholder}`, [resource])

const table = 'create table if not exists lock_fences'

const fences: Readonly<Record<SqlDialect, Fence>> = {
  postgres: {
    create: `${table} (resource text primary key, token bigint not null)`,
    pass: upsert('$1, $2::bigint', 'greatest', lacksUndoInPostgres),
    remove: removeBy('$1'),
  },
  sqlite: {
    create: `${table} (resource text primary key, token integer not null)`,
    pass: upsert('?, cast(? as integer)', 'max', 'null'),
    remove: removeBy('?'),
  },
  mysql: {
    // Binary names are compared byte by byte. Text would ignore spaces at the end. The default engine
    // may have no transactions, and so no row lock for later holders to wait at.
    create: `${table} (resource varbinary(2048) primary key, token bigint not null) engine InnoDB`,
    pass: passInMysql,
    remove: removeInMysql,
  },
}

/** Creates the table `lock_fences`, which keeps the highest token of each resource. */
export async function createSqlFence(database: SqlClient): Promise<void> {
  const driver = withCallerReserve(database)
  await driver.create(fences[driver.dialect].create).catch((error: unknown) => {
    throw storeFailure('the table of fences was not created', error)
  })
}

/**
 * Checks a lock's fencing token, and rejects if the database has seen a higher one.
 *
 * Call it first in a transaction. After other statements it counts as a plain read, which fixes MySQL's snapshot.
 * `target` is the transaction's connection, a
 * session of `@lockstep/tx`, a pool for ORMs, a `SqlSession` or a `SqlSessionTemplate`. Until the end of the
 * transaction, other holders wait here, also if this one was told `lost`. So no old holder can write after a new one
 * has read. Pass several locks as one list, in the same order everywhere. With a bare SQLite client, a missing transaction goes unnoticed.
 *
 * @throws {LockError} `lost` if a higher token was seen, and `unavailable` if the database fails or there is
 * no transaction. The kind `conflict` means that a new transaction may pass, as when the snapshot of this one is
 * older than the last holder's commit. A `lost` has that as its `cause` if both are true. In each case, roll the
 * transaction back.
 * @example
 * await client.query('begin')
 * await passSqlFence(client, lock)
 * await client.query('update stock set amount = amount - 1 where id = 7')
 * await client.query('commit')
 */
export async function passSqlFence(
  target: SqlClient | TransactionSession | TransactionOwner,
  locks: Pick<Lock, 'resource' | 'token'> | readonly Pick<Lock, 'resource' | 'token'>[],
): Promise<void> {
  const all = [locks].flat()
  await atFences(target, all, async (database) => {
    if (database.dialect !== 'mysql') return fences[database.dialect].pass
    const isFirst = await isFirstStatement(database, 'lock_fences')
    await lockAll(database, all)
    return (...fence) => passInMysql(...fence, !isFirst)
  })
}

/**
 * `passSqlFence` in two steps, of which the first never fixes a snapshot. It locks the fences, and checks the tokens.
 * If it returns a second step, that must run before the commit: it checks the snapshot, and records the tokens.
 */
export async function enterSqlFence(
  target: Target,
  all: readonly Token[],
): Promise<(() => Promise<void>) | undefined> {
  let complete: (() => Promise<void>) | undefined
  await atFences(target, all, async (database) => {
    if (database.dialect !== 'mysql') return fences[database.dialect].pass
    // A rollback to a savepoint may have removed a new fence in between.
    complete = () => atFences(target, all, (later) => lockAll(later, all).then(() => passInMysql))
    await lockAll(database, all)
    return peekInMysql
  })
  return complete
}

/**
 * Removes the fence of a resource that is gone for good, such as an archived order, in the transaction of `target`.
 * Afterwards any token passes, also that of a stale holder.
 *
 * @throws {LockError} `unavailable` if the database fails or there is no transaction.
 */
export async function removeSqlFence(
  target: SqlClient | TransactionSession | TransactionOwner,
  resource: string,
): Promise<void> {
  await inTransactionOf(target, (database) =>
    fences[database.dialect].remove(database, resource),
  ).catch((error: unknown) => {
    throw storeFailure(`the fence of '${resource}' was not removed`, error)
  })
}

async function lockAll(database: SqlRunner, all: readonly Token[]): Promise<void> {
  for (const { resource, token } of all) await lockInMysql(database, resource, token)
}

/** Takes the step that `prepare` returns at each fence. @throws {LockError} */
async function atFences(
  target: Target,
  all: readonly Token[],
  prepare: (database: SqlRunner) => Promise<Fence['pass']>,
): Promise<void> {
  const refusals = await inTransactionOf(target, async (database) => {
    const step = await prepare(database)
    const found: (LockError | undefined)[] = []
    for (const { resource, token } of all)
      found.push(refusalOf(await step(database, resource, token), resource, token))
    return found.filter((one) => one !== undefined)
  }).catch((error: unknown) =>
    Promise.reject(fenceFailure(all.map(({ resource }) => resource).join("', '"), error)),
  )
  // A compensation goes on after a plain `lost`, so that must hide no other refusal.
  const refusal = refusals.find(({ code, cause }) => code !== 'lost' || cause) ?? refusals[0]
  if (refusal !== undefined) throw refusal
}

function refusalOf(state: FenceState, resource: string, token: number): LockError | undefined {
  const lost = `the lock of '${resource}' is lost, because a later holder has used the database: roll back. If every holder gets this after the lock store was changed or reset, its tokens are lower: stop all replicas, and empty lock_fences`
  if (state.type === 'locked')
    return mayPass(state.highest, token) ? undefined : new LockError('lost', lost)
  if (state.type === 'not-enabled') {
    const text =
      "lock_fences is not enabled for AT, so a rollback could not undo the fence: call PostgresAtResource.enable(pool, ['lock_fences'])"
    return new LockError('invalid-option', text)
  }
  const cause = conflict(
    `this transaction has read before the last holder of '${resource}' committed, so it would see stale rows: roll back, and pass all fences in one call before the first read`,
  )
  return state.isLost ? new LockError('lost', lost, { cause }) : cause
}

/** The SQLSTATE of a row under a global lock of AT, in PostgreSQL. */
const globallyLocked = 'LS001'

function fenceFailure(resource: string, cause: unknown): LockError {
  const failure = sqlFailureOf(cause)
  const problem = `the database did not check the token of '${resource}', so roll back`
  const text = `${problem}: ${messageOf(cause)}`
  const { code, kind } = Object(cause) as { readonly code?: unknown; readonly kind?: unknown }
  if (failure === 'conflict' || kind === 'conflict' || code === globallyLocked)
    return conflict(`${text}. A new transaction may pass`, cause)
  if (failure === 'missing-table')
    return permanentFailure(`${text}: call createSqlFence once, with the same search_path`, cause)
  return storeFailure(problem, cause)
}

function conflict(text: string, cause?: unknown): LockError {
  return new LockError('unavailable', text, { kind: 'conflict', cause })
}
