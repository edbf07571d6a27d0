/** The table `starter_idempotency`, which has a row for each idempotency key. */
import { sqlDriver, sqlFailureOf } from '@lockstep/drivers'
import type { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import type { Milliseconds } from '@lockstep/process'
import { type SqlDatabase, transactionsOf, TxError } from '@lockstep/tx'
import { createTable } from '@lockstep/tx/internal'
import type { ServiceDatabase } from './options.ts'

export const keyTable = 'starter_idempotency'

/** A call's claim of a key. */
export interface Claim {
  /** The hash of the method's name and the key. */
  readonly id: string
  /** The hash of the arguments. */
  readonly fingerprint: string
  /** In TCC and Saga mode, the transaction whose decision is open. Elsewhere locks hide an undecided row. */
  readonly undecided: string | null
}

/** The row of a key that an earlier call has claimed. */
export interface EarlierClaim extends Omit<Claim, 'id'> {
  /** Missing while that call runs. */
  readonly result: string | null
}

const cleanupMs: Milliseconds = 10_000
const pageRows = 500

export function createKeyTable(database: ServiceDatabase): Promise<void> {
  const local = transactionsOf(database)
  const { name, text } = local.dialect
  const columns = `id ${name} primary key, fingerprint ${name} not null, undecided ${name}, result ${text},
    calls bigint not null, created bigint not null`
  return createTable(local, keyTable, columns)
}

/** All but the cleanup runs in the current transaction. No statement is a plain read, which would fix its snapshot. */
export class KeyTable {
  readonly #database: ServiceDatabase
  readonly #local: SqlDatabase<{ query(sql: string, values: readonly string[]): Promise<unknown> }>
  readonly #sql: SqlSessionTemplate

  constructor(database: ServiceDatabase, sql: SqlSessionTemplate) {
    this.#database = database
    this.#local = transactionsOf(database)
    this.#sql = sql
  }

  /** Returns `null` if the key is new. A repeated call changes the row too, so it waits for every kind of lock. */
  async claim({ id, fingerprint, undecided }: Claim): Promise<EarlierClaim | null> {
    const isMysql = sqlDriver(this.#database).dialect === 'mysql'
    await this.#run(
      `insert into ${keyTable} (id, fingerprint, undecided, calls, created) values (?, ?, nullif(?, '-'), 1, ${this.#local.dialect.now})
        ${isMysql ? 'on duplicate key update' : 'on conflict (id) do update set'} calls = ${keyTable}.calls + 1`,
      [id, fingerprint, undecided ?? '-'],
    ).catch((cause: unknown) => {
      // In MySQL, two retries deadlock when the attempt that both wait for rolls back.
      if (sqlFailureOf(cause) !== 'conflict') throw cause
      throw new TxError('row-locked', 'another call has claimed this key: retry later', { cause })
    })
    const select = `select calls, fingerprint, undecided, result from ${keyTable} where id = ? for update`
    const [{ calls, ...earlier }] = (await this.#run(select, [id])) as [
      EarlierClaim & { calls: string },
    ]
    return calls === '1' ? null : earlier
  }

  async record(id: string, result: string): Promise<void> {
    await this.#run(`update ${keyTable} set result = ? where id = ?`, [result, id])
  }

  async confirm(id: string): Promise<void> {
    await this.#run(`update ${keyTable} set undecided = null where id = ?`, [id])
  }

  async cancel(id: string): Promise<void> {
    await this.#run(`delete from ${keyTable} where id = ?`, [id])
  }

  /** One `delete` of everything could outlast its timeout each time, and would lock every row in MySQL. */
  async removeOlderThan(ageMs: Milliseconds): Promise<void> {
    const isOld = `undecided is null and created + ${Math.ceil(ageMs / 1_000)} < ${this.#local.dialect.now}`
    const select = `select id from ${keyTable} where id > ? and ${isOld} order by id limit ${pageRows}`
    const removeAfter = (last: string): Promise<string | undefined> =>
      this.#local.transaction(cleanupMs, async (session, run) => {
        const ids = (await run(select, [last])).map(({ id }) => String(id))
        const remove = `delete from ${keyTable} where id in (${ids.map(() => '?').join()}) and ${isOld}`
        // Only the statements of the session respect AT's global locks.
        if (ids.length > 0) await session.query(this.#inDialect(remove), ids)
        return ids[pageRows - 1]
      })
    let last: string | undefined = '0'
    while (last !== undefined) last = await removeAfter(last)
  }

  #run(sql: string, values: readonly string[]): Promise<readonly object[]> {
    return this.#sql.withTransaction(
      async (statements) =>
        (await sqlDriver(statements).direct.query(this.#inDialect(sql), values)).rows,
    )
  }

  #inDialect(sql: string): string {
    let position = 0
    return sql.replaceAll('?', () => sqlDriver(this.#database).placeholder(++position))
  }
}
