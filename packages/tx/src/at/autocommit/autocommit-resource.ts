/**
 * AT for databases in which a waiting transaction would block the transaction that it waits for.
 *
 * 1. T1 commits a change of a row, and keeps the global lock of the row.
 * 2. T2 changes the row, finds the global lock, and rolls back to a savepoint.
 * 3. InnoDB still keeps the row locked for T2, and SQLite the whole database. So T1 cannot be undone.
 *
 * Therefore each statement is a local transaction of its own, and waits without any database lock. Triggers
 * write the undo records, and an undo record is the global lock of its row.
 */
import { type Milliseconds, systemClock } from '@lockstep/process'
import { warn } from '@lockstep/process/internal'
import type {
  Branch,
  BranchEnd,
  BranchKey,
  BranchOptions,
  FinishOptions,
  Resource,
} from '../../core/resource.ts'
import { Markers } from '../../local/markers.ts'
import { createIfPermitted, createIn, type SqlDatabase, type Statement } from '../../local/port.ts'
import { TxError } from '../../core/tx-error.ts'
import { type AtOptions, checkAtOptions } from '../../local/lock-wait.ts'
import { forgetPlans } from '../../local/undecided/plan-cache.ts'
import type { Resolution } from '../dirty-rows.ts'
import { drain } from '../drain.ts'
import { checkResolution, type RollbackTransaction, undoOrReport } from '../rollback.ts'
import { SweepTimer } from '../sweep-timer.ts'
import { withRemedy } from '../undo.ts'
import { AutocommitStatements } from './autocommit-statements.ts'
import { Catalog } from './catalog.ts'
import type { Engine, Execute, Table } from './engine.ts'
import { GroupCommit } from './group-commit.ts'
import { inspectRecords } from './inspection.ts'
import { hasLayouts, storeLayout } from './layouts.ts'
import { undoRecords } from './literal-undo.ts'
import { dropFormerTriggers } from './renamed-tables.ts'
import { RowMerger } from './row-merger.ts'
import { RowQueues } from './row-queues.ts'
import { storedReportOf } from './stored-report.ts'
import { dropTriggers, installTriggers, isRecorded } from './triggers.ts'
import { undoRecordsOf } from './undo-records.ts'
import { notEnabledHandlers } from './unlisted-tables.ts'

/** The tables of AT itself, which can have no triggers. */
const ownTable = /^lockstep_(?:change|branch|undone|layout|writer|guarded)$/i
/** The timeout of a rollback or a trigger change, which runs several statements for each row or table. */
const longWorkMs: Milliseconds = 600_000

/** An AT resource that commits each statement immediately, and can undo it later. */
export class AutocommitResource<Session> implements Resource<Session> {
  readonly kind = 'at'
  readonly #database: SqlDatabase<Session>
  readonly #engine: Engine
  readonly #sessionOf: (execute: Execute<Session>) => Session
  readonly #options: AtOptions
  readonly #markers: Markers
  readonly #catalog: Catalog
  readonly #queues = new RowQueues()
  /** SQLite has no round trips to save. */
  readonly #groupCommit: GroupCommit | undefined
  readonly #sweeps = new SweepTimer()
  readonly #warnings = new Set<string>()

  /** `sessionOf` creates the session of a branch, which passes each statement to `execute`. */
  constructor(
    database: SqlDatabase<Session>,
    engine: Engine,
    sessionOf: (execute: Execute<Session>) => Session,
    options: AtOptions,
  ) {
    checkAtOptions(options)
    this.#database = database
    this.#engine = engine
    this.#sessionOf = sessionOf
    this.#options = options
    this.#markers = new Markers(database, 'lockstep_branch')
    this.#groupCommit = engine.dialect === 'mysql' ? new GroupCommit(this.#markers) : undefined
    this.#catalog = new Catalog(
      engine,
      // Branches that keep their connections may have taken the whole pool.
      {
        read: (work) =>
          this.#markers.urgentTransaction((run) => engine.withFixedSettings(run, () => work(run))),
        readBare: (work) => this.#markers.urgentTransaction(work, { isBare: true }),
      },
      options.clock ?? systemClock,
    )
  }

  /**
   * Installs the triggers on the named tables, or without a list on all. Other tables stay as they are. Run this
   * after each migration. Several processes may do so at once, also while transactions run. If everything is up to
   * date, it changes no trigger and needs no right to create tables. After a copy-and-swap migration, it also
   * removes the triggers that the old table has kept.
   *
   * Returns the reasons why some changes will be refused, such as `note has no primary key`.
   *
   * @throws {TxError} `invalid-option` with the remedy, if a table is missing or the account lacks a right.
   */
  async enable(tables?: readonly string[]): Promise<readonly string[]> {
    checkTables(tables)
    await this.check()
    await this.#markers.create()
    for (const sql of this.#engine.schema) await createIn(this.#database, 'lockstep_change', sql)
    for (const sql of this.#engine.optionalSchema) await createIfPermitted(this.#database, sql)
    return await this.#migrate(tables, async (run, found) => {
      if (await hasLayouts(this.#engine, run))
        for (const table of found) await storeLayout(run, table, isRecorded(this.#engine, table))
      return await installTriggers(this.#engine, run, found)
    })
  }

  /**
   * Removes the triggers of the named tables, or without a list of all. Run this before a migration that removes or
   * renames anything. AT refuses changes of these tables at once. Transactions that have changed them get five
   * seconds to end, and one that takes longer causes a warning.
   */
  async disable(tables?: readonly string[]): Promise<void> {
    checkTables(tables)
    await this.check()
    const drop = (which: 'recording' | 'all'): Promise<ReadonlySet<unknown>> =>
      this.#migrate(tables, async (run, found) => {
        for (const table of found) await dropTriggers(this.#engine, run, table, which)
        return new Set(found.map(({ name }) => name))
      })
    const names = await drop('recording')
    await drain(() =>
      this.#withFixedSettings(async (run) => {
        if (!(await this.#engine.hasTable(run, 'lockstep_change'))) return []
        const rows = await run('select distinct branch, relation from lockstep_change')
        return rows
          .filter(({ relation }) => names.has(relation))
          .map(({ branch }) => String(branch))
      }),
    )
    await drop('all')
  }

  /** @throws {DriverError} `unsupported-server` for a MySQL before 8.0.29. */
  check(): Promise<void> {
    return this.#engine.check()
  }

  async begin({ id, timeoutMs }: BranchOptions): Promise<Branch<Session>> {
    await this.check()
    await this.#catalog.outline()
    this.#groupCommit?.onBegin(id)
    const statements = new AutocommitStatements({
      ...this.#options,
      id,
      timeoutMs,
      database: this.#database,
      engine: this.#engine,
      markers: this.#markers,
      catalog: this.#catalog,
      queues: this.#queues,
      groupCommit: this.#groupCommit,
      onNotEnabled: notEnabledHandlers.get(this),
      warnOnce: (text) => this.#warnOnce(text),
    })
    return {
      session: this.#sessionOf(statements.execute),
      changes: async () => {
        statements.closeForCommit()
        return statements.mayHaveChanges ? '' : undefined
      },
      // The statements have committed with their undo records, so the branch is already prepared.
      prepare: () => Promise.resolve(),
      commit: async () => {
        if (!statements.mayHaveChanges || (await this.#commit(id)) === 'committed') return
        throw new TxError('rolled-back', 'somebody else has rolled back the changes')
      },
      rollback: async () => {
        statements.close()
        if (statements.mayHaveChanges) await this.#undo(id).catch(() => undefined)
      },
    }
  }

  async prepared(prefix: string): Promise<readonly string[]> {
    await this.check()
    const { sweepUndone } = this.#engine
    if (sweepUndone && this.#sweeps.isDue()) await this.#markers.urgentTransaction(sweepUndone)
    return await this.#markers.search(prefix)
  }

  ages(prefix: string): Promise<ReadonlyMap<string, Milliseconds>> {
    return this.#markers.ages(prefix)
  }

  async finish(
    { id }: BranchKey,
    decision: 'commit' | 'rollback',
    options?: FinishOptions,
  ): Promise<BranchEnd> {
    if (decision !== 'commit') return await this.#undo(id)
    if (this.#groupCommit === undefined || options?.isBackground !== true)
      return await this.#commit(id)
    const wakeWaiters = (): void => this.#queues.ended(id)
    const end = await this.#groupCommit.commit(id, wakeWaiters)
    wakeWaiters()
    return end
  }

  endOf({ id }: BranchKey): Promise<BranchEnd> {
    return this.#markers.transaction((run) => this.#markers.lock(run, id))
  }

  /**
   * Completes a rollback that found a dirty write, which nothing else does. `keep` leaves the dirty rows as they are now, and
   * `restore` overwrites them whole. All other rows of the branch are restored.
   */
  async resolve(branch: string, dirtyRows: 'keep' | 'restore'): Promise<void> {
    await checkResolution(this, branch, dirtyRows)
    await this.#undo(branch, dirtyRows)
  }

  async #commit(branch: string): Promise<BranchEnd> {
    const end = await this.#markers.urgentTransaction(async (run) => {
      const marker = await this.#markers.commitIfOpen(run, branch)
      if (marker !== 'open') return marker
      await freeLocks(run, branch)
      return 'committed'
    })
    this.#queues.ended(branch)
    return end
  }

  async #undo(branch: string, resolution?: Resolution): Promise<BranchEnd> {
    try {
      const end = await this.#withFixedSettings(
        (run) => this.#undoIn(run, branch, resolution),
        longWorkMs,
      )
      if (end instanceof TxError) throw end
      this.#queues.ended(branch)
      return end
    } catch (error) {
      throw withRemedy(error, branch)
    }
  }

  /** Returns the error of a new dirty write, so that its report commits. */
  async #undoIn(
    run: Statement,
    branch: string,
    resolution: Resolution | undefined,
  ): Promise<BranchEnd | TxError> {
    const engine = this.#engine
    const marker = await this.#markers.fence(run, branch)
    if (marker !== 'open') return marker
    const records = await undoRecordsOf(engine, run, branch, resolution)
    const { forUpdate } = this.#database.dialect
    const connection = { engine, forUpdate, run: await engine.beginUndo(run) }
    const merger = new RowMerger(connection, this.#options.dirtyWriteCheck !== 'rows')
    const transaction: RollbackTransaction = {
      run,
      report: storedReportOf(run, branch, records),
      // Recovery inspects a reported branch every second, which must not hold up the rows' writers.
      inspect: (dirty) =>
        inspectRecords(
          dirty.isRefusing ? { ...connection, forUpdate: '' } : connection,
          records,
          merger,
          dirty,
        ),
      undo: (dirty) => undoRecords({ ...connection, records, merger, dirty }),
    }
    const dirtyWrite = await undoOrReport(transaction, resolution)
    if (dirtyWrite !== undefined) return dirtyWrite
    await engine.leaveTraces?.(run, branch)
    await freeLocks(run, branch)
    await this.#markers.end(run, branch, 'rolled-back')
    return 'rolled-back'
  }

  /** A local transaction that the settings of its connection do not affect. */
  #withFixedSettings<Value>(
    work: (run: Statement) => Promise<Value>,
    timeoutMs?: Milliseconds,
  ): Promise<Value> {
    return this.#markers.transaction(
      (run) => this.#engine.withFixedSettings(run, () => work(run)),
      timeoutMs,
    )
  }

  /** Runs work that changes the triggers of the named tables, or of all the application's tables. */
  async #migrate<Value>(
    names: readonly string[] | undefined,
    work: (run: Statement, tables: readonly Table[]) => Promise<Value>,
  ): Promise<Value> {
    const engine = this.#engine
    engine.clearCache?.('all')
    try {
      return await this.#withFixedSettings(async (run) => {
        const all =
          names ?? (await engine.tableNames(run)).filter((one) => !one.startsWith('lockstep_'))
        const tables = await engine.tables(run, all)
        const found = new Set(tables.map(({ name }) => name.toLowerCase()))
        const missing = names?.find((name) => ownTable.test(name) || !found.has(name.toLowerCase()))
        if (missing !== undefined)
          throw new TxError(
            'invalid-option',
            `the application has no table ${missing} in this database`,
          )
        await dropFormerTriggers(engine, run, tables)
        return await work(run, tables)
      }, longWorkMs)
    } catch (cause) {
      const remedy = engine.remedyFor?.(cause)
      throw remedy === undefined ? cause : new TxError('invalid-option', remedy, { cause })
    } finally {
      this.#catalog.clear()
      forgetPlans()
    }
  }

  #warnOnce(text: string): void {
    if (!this.#warnings.has(text)) warn(text)
    this.#warnings.add(text)
  }
}

async function freeLocks(run: Statement, branch: string): Promise<void> {
  await run('delete from lockstep_change where branch = ?', [branch])
}

function checkTables(tables: unknown = []): void {
  if (!Array.isArray(tables) || !tables.every((one) => typeof one === 'string'))
    throw new TxError('invalid-option', "tables must be a list of names, such as ['account']")
}
