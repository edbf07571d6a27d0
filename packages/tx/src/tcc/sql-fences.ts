import type { Milliseconds } from '@lockstep/process'
import * as v from 'valibot'
import { type Database, type SessionIn, transactionsOf } from '../sql/database.ts'
import { createIn, type SqlDatabase, type Statement } from '../sql/sql-database.ts'
import { TxError } from '../core/tx-error.ts'
import type { Fence, FenceChange, Fences } from './fence.ts'

/** The longest time of a statement that changes no business data. */
const quickMs: Milliseconds = 10_000

const nothingYet: Fence = { state: 'trying', calls: [] }
const fenceSchema: v.GenericSchema<Fence> = v.strictObject({
  state: v.picklist(['trying', 'confirmed', 'cancelled']),
  calls: v.array(v.strictObject({ action: v.string(), input: v.unknown(), result: v.unknown() })),
})

/**
 * The fences of a business database, in its table `lockstep_fence`. The table must be in the same
 * database as the business data, because both change in one local transaction.
 */
export class SqlFences<Session extends SessionIn<Client>, Client extends Database = never>
  implements Fences<Session>
{
  readonly #database: SqlDatabase<Session>

  constructor(database: SqlDatabase<Session> | Client) {
    this.#database = transactionsOf<Session>(database)
  }

  /** Creates the table if it does not exist. Call this before the first transaction. */
  async create(): Promise<void> {
    const { name, text } = this.#database.dialect
    const table = `create table if not exists lockstep_fence (
      branch ${name} primary key,
      state varchar(9) not null,
      calls ${text} not null,
      changed bigint not null,
      unique (state, branch)
    )`
    await createIn(this.#database, table)
  }

  /**
   * Removes the fences of parts that ended before this time. Nothing of them may still be on its way,
   * and no coordinator may still want to confirm them: a day is plenty.
   */
  async removeOlderThan(ageMs: Milliseconds): Promise<void> {
    const { now } = this.#database.dialect
    const old = `state <> 'trying' and changed < ${now} - ?`
    const seconds = Math.ceil(ageMs / 1_000)
    await this.#quickly((run) => run(`delete from lockstep_fence where ${old}`, [seconds]))
  }

  async change<Value>(
    branch: string,
    timeoutMs: Milliseconds,
    work: (session: Session, fence: Fence) => Promise<FenceChange<Value>>,
  ): Promise<Value> {
    return this.#database.transaction(timeoutMs, async (session, run) => {
      const { value, fence } = await work(session, await this.#lock(branch, run))
      if (fence === undefined) {
        // The lock may have made a row for a part that nobody has tried.
        await run(
          "delete from lockstep_fence where branch = ? and calls = '[]' and state = 'trying'",
          [branch],
        )
        return value
      }
      const changes = `state = ?, calls = ?, changed = ${this.#database.dialect.now}`
      const values = [fence.state, JSON.stringify(fence.calls), branch]
      await run(`update lockstep_fence set ${changes} where branch = ?`, values)
      return value
    })
  }

  async read(branch: string): Promise<Fence | undefined> {
    const sql = 'select state, calls from lockstep_fence where branch = ?'
    const [row] = await this.#quickly((run) => run(sql, [branch]))
    return row === undefined ? undefined : fenceOf(branch, row)
  }

  async trying(prefix: string): Promise<readonly string[]> {
    const sql =
      "select branch from lockstep_fence where state = 'trying' and substr(branch, 1, ?) = ?"
    const rows = await this.#quickly((run) => run(sql, [prefix.length, prefix]))
    return rows.map(({ branch }) => String(branch))
  }

  /**
   * Locks the fence, and returns it.
   *
   * The row is inserted first. In MariaDB, two transactions that look for a missing row `for update`
   * both lock the gap, and then neither can insert.
   */
  async #lock(branch: string, run: Statement): Promise<Fence> {
    const { dialect } = this.#database
    const row = `values (?, '${nothingYet.state}', '[]', ${dialect.now})`
    const unlessExists = dialect.unlessExists('branch')
    await run(`insert into lockstep_fence (branch, state, calls, changed) ${row} ${unlessExists}`, [
      branch,
    ])
    const sql = `select state, calls from lockstep_fence where branch = ? ${dialect.forUpdate}`
    const [found] = await run(sql, [branch])
    return found === undefined ? nothingYet : fenceOf(branch, found)
  }

  #quickly<Value>(work: (run: Statement) => Promise<Value>): Promise<Value> {
    return this.#database.transaction(quickMs, (_, run) => work(run))
  }
}

function fenceOf(branch: string, { state, calls }: Readonly<Record<string, unknown>>): Fence {
  const result = v.safeParse(fenceSchema, { state, calls: JSON.parse(String(calls)) })
  if (result.success) return result.output
  const text = `the fence of ${branch} was written by another version: ${result.issues[0].message}`
  throw new TxError('log-unreadable', text)
}
