import type { Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import * as v from 'valibot'
import { checkTxOptions } from '../core/options.ts'
import { resourceDrivers } from '../core/resource-drivers.ts'
import { typesSchema } from '../core/typed-values.ts'
import { ownTransaction, retryingConflicts } from '../local/conflict-retry.ts'
import type { GlobalLockOptions } from '../local/lock-wait.ts'
import {
  type Database,
  withReserveConnection,
  type SessionIn,
  transactionsOf,
} from '../local/transactions-of.ts'
import {
  createTable,
  type SqlDatabase,
  type Statement,
  unlessExistsInAnyIndex,
} from '../local/port.ts'
import { TxError } from '../core/tx-error.ts'
import { callsText, parseCalls } from './calls-column.ts'
import type { Fence, FenceChange, Fences } from './fence.ts'
import { headLength, sagaKeyOf } from './saga-keys.ts'

/** The timeout of a statement that changes no business data. */
const shortTimeoutMs: Milliseconds = 10_000

/** No fence is older than this, and the difference to the server's time stays positive. */
const ageMsMax: Milliseconds = 2 ** 40
/** The maximum number of fences that one transaction of a cleanup looks at. */
const pageRows = 500

/** Options of a fence cleanup. */
export interface CleanupOptions {
  /**
   * Whether the saga of a step's key has ended, such as `(key) => sagas.hasEnded(key)`. The compensation of
   * a step needs its fence, and a saga can be open for any time. So by default all fences of a `Barrier` stay.
   */
  readonly hasEnded?: (key: string) => boolean | Promise<boolean>
}

const emptyFence: Fence = { state: 'trying', calls: [] }
const fenceSchema: v.GenericSchema<Fence> = v.strictObject({
  state: v.picklist(['trying', 'confirmed', 'cancelled']),
  calls: v.array(
    v.strictObject({
      action: v.string(),
      input: v.unknown(),
      result: v.unknown(),
      types: v.exactOptional(typesSchema),
    }),
  ),
})

/**
 * The fences of a business database, in its table `lockstep_fence`. The table must be in the same
 * database as the business data, because both change in one local transaction.
 */
export class SqlFences<Session extends SessionIn<Client>, Client extends Database = never>
  implements Fences<Session>
{
  readonly #database: SqlDatabase<Session>

  constructor(database: SqlDatabase<Session> | Client, options?: GlobalLockOptions) {
    this.#database = transactionsOf<Session>(database, options)
    if (this.#database.builtOn !== undefined) resourceDrivers.set(this, this.#database.builtOn)
  }

  /** Creates the table if it does not exist. Call this before the first transaction. */
  async create(): Promise<void> {
    const { name, text } = this.#database.dialect
    const columns = `
      branch ${name} primary key,
      state varchar(9) not null,
      calls ${text} not null,
      changed bigint not null,
      unique (state, branch)`
    await createTable(this.#database, 'lockstep_fence', columns)
  }

  /**
   * Removes the fences of branches that ended before this time. None of their requests may still be in
   * flight, and no coordinator may still want to confirm them: a day is plenty.
   *
   * @throws {TxError} `invalid-option`.
   */
  async removeOlderThan(ageMs: Milliseconds, options: CleanupOptions = {}): Promise<void> {
    checkTxOptions(
      { ...options, ageMs },
      { ageMs: option.required(option.number({ min: -ageMsMax })), hasEnded: option.callback },
    )
    const seconds = Math.ceil(Math.min(ageMs, ageMsMax) / 1_000)
    const isOld = `state <> 'trying' and changed < ${this.#database.dialect.now} - (${seconds})`
    const head = `case when state = 'confirmed' then substr(calls, 1, ${headLength}) else '' end as head`
    let last: string | undefined
    do {
      // One `delete` of everything could outlast its timeout each time, and would lock every row in MySQL.
      const sql = `select branch, ${head} from lockstep_fence
        where branch ${last === undefined ? '>=' : '>'} ? and ${isOld} order by branch limit ${pageRows}`
      const values = [last ?? '']
      const page = await this.#shortTransaction((run) => run(sql, values))
      const ended: string[] = []
      for (const row of page) {
        const branch = String(row['branch'])
        const sagaKey = sagaKeyOf(branch, String(row['head']))
        if (sagaKey === undefined || (await options.hasEnded?.(sagaKey)) === true)
          ended.push(branch)
      }
      const remove = `delete from lockstep_fence where branch in (${ended.map(() => '?').join()}) and ${isOld}`
      if (ended.length > 0) await this.#shortTransaction((run) => run(remove, ended))
      last = page.length < pageRows ? undefined : String(page.at(-1)?.['branch'])
    } while (last !== undefined)
  }

  async change<Value>(
    key: string,
    timeoutMs: Milliseconds,
    work: (session: Session, fence: Fence) => Promise<FenceChange<Value>>,
  ): Promise<Value> {
    const branch = this.#nameOf(key)
    let hasWorkBegun = false
    const attempt = (leftMs: Milliseconds): Promise<Value> =>
      this.#database.transaction(leftMs, async (session, run) => {
        const locked = await this.#lock(branch, run)
        hasWorkBegun = true
        const { value, fence } = await work(session, locked)
        await this.#store(branch, fence, run)
        return value
      })
    return await retryingConflicts(timeoutMs, attempt, () => !hasWorkBegun)
  }

  async read(key: string): Promise<Fence | undefined> {
    const branch = this.#nameOf(key)
    const sql = 'select branch, state, calls from lockstep_fence where branch = ?'
    const [row] = await this.#shortTransaction((run) => run(sql, [branch]))
    return row === undefined ? undefined : fenceOf(branch, row)
  }

  async trying(prefix: string): Promise<readonly string[]> {
    const sql =
      "select branch from lockstep_fence where state = 'trying' and substr(branch, 1, ?) = ?"
    const rows = await withReserveConnection(this.#database).transaction(shortTimeoutMs, (_, run) =>
      run(sql, [prefix.length, prefix]),
    )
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
    const row = `values (?, '${emptyFence.state}', '[]', ${dialect.now})`
    const unlessExists = unlessExistsInAnyIndex(this.#database, 'branch')
    await run(`insert into lockstep_fence (branch, state, calls, changed) ${row} ${unlessExists}`, [
      branch,
    ])
    const sql = `select branch, state, calls from lockstep_fence where branch = ? ${dialect.forUpdate}`
    const [found] = await run(sql, [branch])
    return found === undefined ? emptyFence : fenceOf(branch, found)
  }

  async #store(branch: string, fence: Fence | undefined, run: Statement): Promise<void> {
    if (fence === undefined) {
      // Locking may have inserted an empty row for a branch without a try.
      const sql =
        "delete from lockstep_fence where branch = ? and calls = '[]' and state = 'trying'"
      await run(sql, [branch])
      return
    }
    const changes = `state = ?, calls = ?, changed = ${this.#database.dialect.now}`
    const values = [fence.state, callsText(fence.calls), branch]
    await run(`update lockstep_fence set ${changes} where branch = ?`, values)
  }

  /** A key that the column would refuse, cut or garble is stored as its prefix and its hash. */
  #nameOf(key: string): string {
    if (this.#database.dialect.isName?.(key) ?? true) return key
    const beginning = key.slice(0, 120).replace(/[^ -~]/g, '?')
    return `${beginning}#${bytesToHex(sha256(utf8ToBytes(key)))}`
  }

  #shortTransaction<Value>(work: (run: Statement) => Promise<Value>): Promise<Value> {
    return ownTransaction(this.#database, shortTimeoutMs, work)
  }
}

function fenceOf(branch: string, row: Readonly<Record<string, unknown>>): Fence {
  const { branch: found, state, calls } = row
  if (found !== branch && String(found).trimEnd() === branch.trimEnd()) {
    const text = `the database treats the key '${branch}' as '${String(found)}': leave out the spaces at the end`
    throw new TxError('invalid-option', text)
  }
  const result = v.safeParse(fenceSchema, { state, calls: parseCalls(String(calls)) })
  if (result.success) return result.output
  const text = `the fence of ${branch} was written by another version: ${result.issues[0].message}`
  throw new TxError('log-unreadable', text)
}
