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
import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../../core/resource.ts'
import { Markers } from '../../local/markers.ts'
import { createIn, type SqlDatabase, type Statement } from '../../local/port.ts'
import { TxError } from '../../core/tx-error.ts'
import { type AtOptions, checkAtOptions } from '../../local/lock-wait.ts'
import { type AtRules, resolvingRules, soundAtRules } from '../rules.ts'
import { undoChanges } from '../undo.ts'
import { AutocommitStatements } from './autocommit-statements.ts'
import type { Engine, Execute } from './engine.ts'
import { LiteralUndo } from './literal-undo.ts'
import { type Catalog, catalogOf, setTriggers } from './triggers.ts'

/** Reading the catalog is slow, so new branches reuse it for this time. */
const catalogMs: Milliseconds = 1_000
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
  #catalog: { readonly found: Catalog; readonly until: Milliseconds } | undefined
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
  }

  /**
   * Installs the triggers on every table. Run this after each migration. Several processes may do so at once, also
   * while transactions run. If everything is up to date, it changes nothing and needs no right to create tables.
   *
   * Returns the reasons why some changes will be refused, such as `note has no primary key`.
   *
   * @throws {TxError} `invalid-option` with the remedy, if the account lacks a right.
   */
  async enable(): Promise<readonly string[]> {
    await this.check()
    await this.#markers.create()
    for (const sql of this.#engine.schema) await createIn(this.#database, 'lockstep_change', sql)
    return await this.#setTriggers('on')
  }

  /** Removes the triggers. Run this before a migration that removes or renames anything. */
  async disable(): Promise<void> {
    await this.check()
    await this.#setTriggers('off')
  }

  /** @throws {DriverError} `unsupported-server` for a MySQL before 8.0.29. */
  check(): Promise<void> {
    return this.#engine.check()
  }

  async begin({ id, timeoutMs }: BranchOptions): Promise<Branch<Session>> {
    await this.check()
    const statements = new AutocommitStatements({
      ...this.#options,
      id,
      timeoutMs,
      database: this.#database,
      engine: this.#engine,
      markers: this.#markers,
      catalog: await this.#recentCatalog(),
      freshCatalog: () => this.#freshCatalog(),
      warnOnce: (text) => this.#warnOnce(text),
    })
    return {
      session: this.#sessionOf(statements.execute),
      changes: async () => {
        statements.guard.closeForCommit()
        return statements.mayHaveChanges ? '' : undefined
      },
      // The statements have committed with their undo records, so the branch is already prepared.
      prepare: () => Promise.resolve(),
      commit: async () => {
        if (!statements.mayHaveChanges || (await this.#commit(id)) === 'committed') return
        throw new TxError('rolled-back', 'somebody else has rolled back the changes')
      },
      rollback: async () => {
        statements.guard.close()
        if (statements.mayHaveChanges) await this.#undo(id, soundAtRules).catch(() => undefined)
      },
    }
  }

  async prepared(prefix: string): Promise<readonly string[]> {
    await this.check()
    return await this.#markers.search(prefix)
  }

  ages(prefix: string): Promise<ReadonlyMap<string, Milliseconds>> {
    return this.#markers.ages(prefix)
  }

  finish({ id }: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    return decision === 'commit' ? this.#commit(id) : this.#undo(id, soundAtRules)
  }

  endOf({ id }: BranchKey): Promise<BranchEnd> {
    return this.#markers.transaction((run) => this.#markers.lock(run, id))
  }

  /**
   * Completes a rollback that found a dirty write. `keep` leaves the dirty rows as they are now, and
   * `restore` overwrites them. All other rows of the branch are restored.
   */
  async resolve(branch: string, dirtyRows: 'keep' | 'restore'): Promise<void> {
    await this.#undo(branch, resolvingRules(dirtyRows))
  }

  #commit(branch: string): Promise<BranchEnd> {
    return this.#markers.urgentTransaction(async (run) => {
      const marker = await this.#markers.lock(run, branch)
      return marker === 'open' ? await this.#end(run, branch, 'committed') : marker
    })
  }

  #undo(branch: string, rules: AtRules): Promise<BranchEnd> {
    const engine = this.#engine
    const { forUpdate } = this.#database.dialect
    return this.#withFixedSettings(async (run) => {
      const marker = await this.#markers.fence(run, branch)
      if (marker !== 'open') return marker
      const options = { engine, forUpdate, branch, rules, tables: await engine.tables(run) }
      await undoChanges(new LiteralUndo({ ...options, run: await engine.beginUndo(run) }), rules)
      return await this.#end(run, branch, 'rolled-back')
    }, longWorkMs)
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

  /** Frees the global locks. */
  async #end(run: Statement, branch: string, end: 'committed' | 'rolled-back'): Promise<BranchEnd> {
    await run('delete from lockstep_change where branch = ?', [branch])
    await this.#markers.end(run, branch, end)
    return end
  }

  async #setTriggers(state: 'on' | 'off'): Promise<readonly string[]> {
    const refusals = await this.#withFixedSettings(
      (run) => setTriggers(this.#engine, run, state),
      longWorkMs,
    ).catch((cause: unknown) => {
      const remedy = this.#engine.remedyFor?.(cause)
      throw remedy === undefined ? cause : new TxError('invalid-option', remedy, { cause })
    })
    this.#catalog = undefined
    return refusals
  }

  async #recentCatalog(): Promise<Catalog> {
    const known = this.#catalog
    const isRecent =
      known !== undefined && (this.#options.clock ?? systemClock).elapsed() < known.until
    return isRecent ? known.found : await this.#freshCatalog()
  }

  async #freshCatalog(): Promise<Catalog> {
    const until = (this.#options.clock ?? systemClock).elapsed() + catalogMs
    const found = await this.#withFixedSettings((run) => catalogOf(this.#engine, run))
    this.#catalog = { found, until }
    if (found.unguardedTable !== undefined) {
      this.#warnOnce(
        `XA, TCC and sagas ignore the global locks of AT on ${found.unguardedTable}. Call enable() again`,
      )
    }
    return found
  }

  #warnOnce(text: string): void {
    if (!this.#warnings.has(text)) warn(text)
    this.#warnings.add(text)
  }
}
