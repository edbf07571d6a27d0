import { type PostgresClient, postgresLiteral, type SqlDriver } from '@lockstep/drivers'
import { withReserve } from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import { messageOf, Semaphore } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { withQueryTimeout } from '../../local/query-timeout.ts'
import { withBranchDeadline } from '../../local/connection.ts'
import { driverOf } from '../../local/client-checks.ts'
import { endByEvidence, evidenceVersions } from '../../local/postgres/evidence.ts'
import { LocalTransaction } from '../../local/postgres/local-transaction.ts'
import {
  type OwnStatements,
  type PostgresConnection,
  type PostgresSession,
  type PostgresSource,
  statementsOn,
} from '../../local/postgres/postgres-client.ts'
import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../../core/resource.ts'
import { resourceDrivers } from '../../core/resource-drivers.ts'
import type { BranchPhase } from '../../local/xid-rules.ts'
import { type AtOptions, checkAtOptions } from '../../local/lock-wait.ts'
import { replaceWithTraces, sweepUndone } from '../../local/postgres/rollback-traces.ts'
import { forgetPlans } from '../../local/undecided/plan-cache.ts'
import type { Resolution } from '../dirty-rows.ts'
import { checkResolution, undoOrReport } from '../rollback.ts'
import { SweepTimer } from '../sweep-timer.ts'
import { withRemedy } from '../undo.ts'
import { disableTables } from './disable.ts'
import { enableTables } from './enable.ts'
import { fittedRecordsOf } from './fitted-records.ts'
import { loadParser } from './locking-select.ts'
import { PostgresAtBranch, savepoint } from './postgres-at-branch.ts'
import { PostgresUndo } from './postgres-undo.ts'
import { imageSettings, triggerName } from './schema.ts'
import { storedReportOf } from './stored-report.ts'
import { followSwapsOfBranch } from './swapped-tables.ts'

/** A rollback waits this long for the local transactions of others. Then recovery retries. */
const undoTimeoutMs: Milliseconds = 10_000

/** A check of the global locks must see what others have committed just now. */
const isolation = 'read committed' as const

/**
 * A PostgreSQL database that commits its branch immediately, and can undo it later (AT). Requires version 13
 * or later.
 *
 * The database needs no prepared transactions, and keeps no locks for a coordinator that is down. In return,
 * others can read a change that is undone later. `enable` sets up tables.
 *
 * Another mode above `READ COMMITTED` misses the lock of a row that AT deleted after its snapshot, so inserting
 * that key again is a dirty write. If a dirty child row is hidden from the role, `resolve(branch, 'keep')` keeps
 * all the branch's new rows of the parent table.
 */
export class PostgresAtResource<Connection extends PostgresConnection = PostgresConnection>
  implements Resource<PostgresSession<Connection>>
{
  readonly kind = 'at'
  readonly #driver: SqlDriver<Connection>
  readonly #options: AtOptions
  readonly #cleanups = new Semaphore()
  readonly #pendingCleanup: string[] = []
  readonly #sweeps = new SweepTimer()
  #hasCheckedGuards = false
  #nextCleanup: Promise<ReadonlySet<string>> | undefined

  constructor(database: PostgresSource<Connection>, options: AtOptions = {}) {
    checkAtOptions(options)
    this.#driver = driverOf(database, 'postgres')
    resourceDrivers.set(this, this.#driver)
    this.#options = options
  }

  /**
   * Sets up tables for AT. Run this with each migration, because it also looks for triggers and foreign keys
   * that are new. If everything is up to date, the role needs no right to create or own anything.
   *
   * @throws {TxError} `cannot-undo` with the reason, if changes of a table could not be undone.
   * @throws {TxError} `invalid-option` with the remedy, if the role lacks a right.
   */
  static async enable(
    database: PostgresSource | PostgresClient,
    tables: readonly string[],
  ): Promise<void> {
    await enableTables(statementsOn(database), tables)
    // A `Service` checks nothing at its start. A bundled migration needs no parser, so this does not refuse.
    await loadParser().catch((error: unknown) => warn(messageOf(error)))
    forgetPlans()
  }

  /**
   * Removes the triggers of tables. Run this before a migration that drops a column or changes a primary key. AT
   * refuses changes of these tables at once. Transactions that have changed them get five seconds to end, and one
   * that takes longer causes a warning.
   */
  static async disable(
    database: PostgresSource | PostgresClient,
    tables: readonly string[],
  ): Promise<void> {
    await disableTables(statementsOn(database), tables)
  }

  /** @throws {TxError} `invalid-option` with the remedy, if a bundle lacks PostgreSQL's parser. */
  async check(): Promise<void> {
    await loadParser()
  }

  async begin(branch: BranchOptions): Promise<Branch<PostgresSession<Connection>>> {
    const { id, timeoutMs } = branch
    await this.#driver.require('AT', evidenceVersions)
    const settings = [
      `set local lockstep.branch = ${postgresLiteral(id)}`,
      "select set_config('lockstep.role', current_user, true)",
      `savepoint ${savepoint}`,
    ]
    const options = { id, timeoutMs, isolation, settings, branch, at: this.#options }
    const local = await withBranchDeadline(branch, (deadline) =>
      LocalTransaction.begin(this.#driver, deadline, options),
    )
    return new PostgresAtBranch(local, id, this.#options, () => this.#undo(id))
  }

  async prepared(prefix: string): Promise<readonly string[]> {
    if (!this.#hasCheckedGuards) await this.#warnIfUnguarded()
    if (this.#sweeps.isDue()) await sweepUndone({ query: (sql) => this.#query(sql, []) })
    const { rows } = await this.#query(
      'select distinct branch from lockstep.change where starts_with(branch, $1)',
      [prefix],
    )
    return rows.map(({ branch }) => String(branch))
  }

  /** Warns of tables that an earlier release enabled without the trigger for the other modes. */
  async #warnIfUnguarded(): Promise<void> {
    const sql = `select tgrelid::regclass::text as name from pg_trigger own where tgname = $1
      and not exists (select from pg_trigger where tgrelid = own.tgrelid and tgname = $2) limit 1`
    const [table] = (await this.#query(sql, [triggerName, `${triggerName}_guard`])).rows
    this.#hasCheckedGuards = true
    if (table !== undefined)
      warn(
        `XA, TCC and sagas ignore the global locks of AT on ${table['name']}. Call enable() again`,
      )
  }

  async finish(branch: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    if (decision === 'rollback') {
      await this.#undo(branch.id)
      return 'rolled-back'
    }
    const wasOpen = (await this.#forget(branch.id)).has(branch.id)
    return wasOpen ? 'committed' : this.#endOf(branch, 'prepared')
  }

  endOf(branch: BranchKey): Promise<BranchEnd> {
    return this.#endOf(branch, 'unprepared')
  }

  async #endOf({ id, evidence }: BranchKey, phase: BranchPhase): Promise<BranchEnd> {
    // Check the evidence first. If the branch commits in between, the second query finds it.
    const proof = await endByEvidence(this.#driver, evidence, phase)
    const { rows } = await this.#query(
      'select undone_at is not null as "isUndone" from lockstep.branch where id = $1',
      [id],
    )
    const [row] = rows
    if (row !== undefined) return row['isUndone'] === 't' ? 'rolled-back' : 'open'
    return proof
  }

  /**
   * Completes a rollback that found a dirty write: another writer has overwritten a change without its global lock.
   * Nothing else completes it. All other rows of the branch are restored.
   *
   * `keep` leaves the rows as they are now. `restore` brings the old rows back whole, and destroys what was
   * written since.
   */
  async resolve(branch: string, dirtyRows: 'keep' | 'restore'): Promise<void> {
    await checkResolution(this, branch, dirtyRows)
    await this.#undo(branch, dirtyRows)
  }

  /** Removes a branch's undo records, batched with concurrent calls. Returns the branches that were open. */
  #forget(branch: string): Promise<ReadonlySet<string>> {
    this.#pendingCleanup.push(branch)
    this.#nextCleanup ??= this.#cleanups.run(() => this.#cleanUp())
    return this.#nextCleanup
  }

  async #cleanUp(): Promise<ReadonlySet<string>> {
    this.#nextCleanup = undefined
    const sql = 'select id from json_array_elements_text($1::json) id where lockstep.forget(id)'
    const { rows } = await this.#query(sql, [
      JSON.stringify(this.#pendingCleanup.splice(0).toSorted()),
    ])
    return new Set(rows.map(({ id }) => String(id)))
  }

  /**
   * Uses the reserve connection: transactions that wait for a global lock or a prepared branch may exhaust
   * the pool.
   */
  #query(sql: string, values: readonly string[]): ReturnType<SqlDriver['query']> {
    return withQueryTimeout(withReserve(this.#driver).query(sql, values))
  }

  /** Undoes a branch if it has committed, and makes sure that it never commits later. */
  async #undo(id: string, resolution?: Resolution): Promise<void> {
    const settings = [
      "set local lockstep.undoing = 'true'",
      'set constraints all deferred',
      // A policy then causes an error. Otherwise a hidden row would look like one that is undone already.
      'set local row_security = off',
      // The planner knows nothing of the number of images, and each of them has a key.
      'set local enable_seqscan = off',
      'set local jit = off',
      ...imageSettings.map((setting) => `set local ${setting}`),
    ]
    const options = { id, timeoutMs: undoTimeoutMs, isolation, settings }
    const local = await withBranchDeadline(options, (deadline) =>
      LocalTransaction.begin(this.#driver, deadline, options),
    )
    const own: OwnStatements = {
      query: (sql, values) => withQueryTimeout(local.own.query(sql, values)),
    }
    let dirtyWrite: Error | undefined
    try {
      await own.query('select lockstep.begin_undo($1)', [id])
      await followSwapsOfBranch(own, id, resolution === 'keep')
      const records = await fittedRecordsOf(own, id, resolution === 'keep')
      const undo = new PostgresUndo(own, this.#options.dirtyWriteCheck !== 'rows')
      dirtyWrite = await undoOrReport(
        {
          run: (sql) => own.query(sql),
          inspect: (dirty) => undo.inspect(records, dirty),
          undo: (dirty) => undo.undo(records, dirty),
          report: storedReportOf(own, id),
        },
        resolution,
      )
      if (dirtyWrite === undefined) await replaceWithTraces(own, id)
      await local.end('commit', 'COMMIT')
    } catch (error) {
      await local.rollback()
      throw withRemedy(error, id)
    }
    if (dirtyWrite !== undefined) throw withRemedy(dirtyWrite, id)
  }
}
