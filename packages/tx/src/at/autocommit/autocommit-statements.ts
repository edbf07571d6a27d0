import { type Milliseconds, systemClock } from '@lockstep/process'
import type { BranchOptions } from '../../core/resource.ts'
import { retryingConflicts } from '../../local/conflict-retry.ts'
import type { Markers } from '../../local/markers.ts'
import type { SqlDatabase, Statement } from '../../local/port.ts'
import { StatementGuard } from '../../local/statement-guard.ts'
import { TxError } from '../../core/tx-error.ts'
import {
  type AtOptions,
  type Attempt,
  defaultLockWaitMs,
  isRowLocked,
  whenUnlocked,
} from '../../local/lock-wait.ts'
import { KeptConnection } from '../../local/kept-connection.ts'
import { maskSql } from '../../local/masked-sql.ts'
import { Attempts } from '../../local/undecided/attempts.ts'
import { findVariables } from '../../local/undecided/effects.ts'
import type { Reader } from '../../local/undecided/reader.ts'
import { explainOwnLock } from '../own-lock.ts'
import type { Catalog } from './catalog.ts'
import { NotEnabledError, type Reach, reachOf } from './changed-tables.ts'
import type { Engine, Execute } from './engine.ts'
import { areCurrent } from './fingerprints.ts'
import type { GroupCommit } from './group-commit.ts'
import { lockingReadIn } from './locking-read.ts'
import { isPlainRead } from './plain-read.ts'
import { readAndLock } from './read-locks.ts'
import { type RowQueues, type RowWaiter, statementKeyOf } from './row-queues.ts'
import { correctSkippedRows, maySkipRows } from './skipped-rows.ts'
import { conflictOf, refuseOversized, rowName, type Summary, summaryOf } from './summary.ts'
import { typedRefusal } from './triggers.ts'
import type { OnNotEnabled } from './unlisted-tables.ts'

interface StatementsOptions<Session> extends BranchOptions, AtOptions {
  readonly database: SqlDatabase<Session>
  readonly engine: Engine
  readonly markers: Markers
  readonly catalog: Catalog
  readonly queues: RowQueues
  readonly groupCommit: GroupCommit | undefined
  readonly onNotEnabled: OnNotEnabled | undefined
  readonly warnOnce: (text: string) => void
}

/** How one statement is committed. */
interface CommitOptions extends AtOptions {
  readonly attempts: Attempts
  /** Whether a new foreign key could make it cascade. */
  readonly checksKeys: boolean
  readonly skipsRows: boolean
  /** False for `SKIP LOCKED` and `NOWAIT`. */
  readonly waitsInLine: boolean
  /** What tells equal statements in the row queues. */
  readonly statement: string | undefined
}

/** `NOWAIT` still outlasts the global locks of a transaction that has just committed, and removes them now. */
const nowaitMs: Milliseconds = 100
/** How often a statement runs at least, while migrations keep changing its tables. */
const attemptsMin = 3
const migrationPollMs: Milliseconds = 50
const deleting = /\b(?:delete|replace)\b(?!\s*\()/i

/** The schema is not the one by which the statement was checked. */
class OutdatedCatalogError extends TxError {
  constructor() {
    super('cannot-undo', 'a migration keeps changing the tables of this statement')
  }
}

/** Called with a row that another branch has changed. */
type OnConflict = (row: string, holder: string | undefined) => void

/** A statement that has to wait before it runs joins the row's queue too. */
function readerOf(
  id: string,
  { attempts, ...at }: AtOptions & Pick<CommitOptions, 'attempts'>,
  onConflict: OnConflict,
): Reader {
  return {
    id,
    at,
    attempts,
    globalLockCheck: at.globalLockCheck,
    onBlocked: ({ relation, key, branch }) => {
      if (key !== null) onConflict(rowName(relation, key), branch ?? undefined)
    },
  }
}

/** Runs the statements of one branch, each in a local transaction of its own. */
export class AutocommitStatements<Session> {
  readonly #guard: StatementGuard
  readonly #options: StatementsOptions<Session>
  /** The undo records that may have committed, and the position of the last one. */
  #recorded = { rows: 0, bytes: 0, position: 0 }
  /** The tables in which it may hold global locks. */
  readonly #changedTables = new Set<string>()
  #insertId = 0n
  readonly #variables = new Set<string>()
  /** Set once a statement has left state on its connection. */
  #kept: KeptConnection | undefined

  constructor(options: StatementsOptions<Session>) {
    this.#options = options
    this.#guard = new StatementGuard(options.id)
  }

  /** Becomes true before the first change commits, because the response to that commit can be lost. */
  get mayHaveChanges(): boolean {
    return this.#recorded.rows > 0
  }

  /** Ends the work. Throws unless every statement has succeeded. */
  closeForCommit(): void {
    this.#guard.closeForCommit()
    this.#kept?.release(false)
  }

  /** Ends work that has failed, and so may not have released its named locks. */
  close(): void {
    this.#guard.close()
    this.#kept?.release(true)
  }

  readonly execute: Execute<Session> = (sql, values, send) =>
    this.#guard.run(async () => {
      const { engine, database, catalog, warnOnce, lockWaitMs = defaultLockWaitMs } = this.#options
      if (typeof sql !== 'string')
        throw new TxError(
          'invalid-option',
          'a session with undo records takes a SQL string and values',
        )
      const { dialect } = engine
      const read = lockingReadIn(sql, values, dialect)
      const masked = maskSql(sql, dialect)
      this.#checkState(masked)
      for (const name of findVariables(sql, dialect)) this.#variables.add(name)
      const options = {
        ...this.#options,
        lockWaitMs: read?.onLocked === 'nowait' ? Math.min(lockWaitMs, nowaitMs) : lockWaitMs,
        attempts: new Attempts(this.#variables),
        skipsRows: maySkipRows(masked, engine),
        waitsInLine: (read?.onLocked ?? 'wait') === 'wait',
        statement: statementKeyOf(sql, masked, values),
      }
      const mayBePlain = engine.isBaseTable && read === undefined && this.#kept === undefined
      if (mayBePlain && (await isPlainRead({ sql, values }, dialect, catalog))) {
        const plain = await this.#tryPlainRead((session) => send(session, sql, values))
        if (plain !== undefined) return plain.value
      }
      return await this.#duringMigrations(async (isFirst) => {
        const reach = await reachOf({ sql, values }, read?.table, { catalog, dialect, warnOnce })
        // The version of the keys counts the DDL of a whole server, which may never pause.
        const checksKeys = isFirst && deleting.test(masked)
        return await this.#commit(reach, { ...options, checksKeys }, (session, run) =>
          read === undefined
            ? send(session, sql, values)
            : readAndLock(read, {
                database,
                engine,
                reach,
                run,
                send: (text, own) => send(session, text, own ?? values),
              }),
        )
      })
    })

  /** Repeats a statement with a fresh catalog. It waits for the `enable` after a migration as for a lock. */
  async #duringMigrations<Result>(run: (isFirst: boolean) => Promise<Result>): Promise<Result> {
    const { catalog, onNotEnabled, lockWaitMs = defaultLockWaitMs } = this.#options
    const until = systemClock.elapsed() + lockWaitMs
    for (let attempt = 1; ; attempt++) {
      try {
        return await run(attempt === 1)
      } catch (error) {
        const table = error instanceof NotEnabledError ? error.table : undefined
        if (table !== undefined && (await onNotEnabled?.(table)) === true) continue
        const mayPass =
          error instanceof OutdatedCatalogError ||
          (error instanceof NotEnabledError && error.isMigrating)
        if (!mayPass || (attempt >= attemptsMin && systemClock.elapsed() >= until)) throw error
        if (attempt >= attemptsMin) await systemClock.sleep(migrationPollMs)
        this.#guard.throwIfOver()
        if (attempt === 1) catalog.clear()
        else catalog.clearTables()
      }
    }
  }

  #checkState(masked: string): void {
    const { lostState, keptState } = this.#options.engine
    if (keptState?.test(masked) === true) this.#kept ??= new KeptConnection()
    const [lost] = lostState.exec(masked) ?? []
    if (lost === undefined) return
    const text = `under AT, ${lost} would describe a statement of Lockstep. Take the count from the result of your statement, or use XA`
    throw new TxError('cannot-undo', text)
  }

  /** The catalog may be a second old, so the server decides whether the query changes nothing. */
  #tryPlainRead<Result>(
    work: (session: Session) => Promise<Result>,
  ): Promise<{ readonly value: Result } | undefined> {
    const { database, timeoutMs } = this.#options
    const guarded = (session: Session): Promise<Result> => {
      this.#guard.throwIfOver()
      return work(session)
    }
    return retryingConflicts(
      timeoutMs,
      async (leftMs) => await database.tryReadOnly?.(leftMs, guarded),
    )
  }

  async #commit<Result>(
    reach: Reach,
    { attempts, checksKeys, skipsRows, waitsInLine, statement, ...options }: CommitOptions,
    work: (session: Session, run: Statement) => Promise<Result>,
  ): Promise<Result> {
    const {
      database,
      engine,
      queues,
      groupCommit,
      id,
      timeoutMs,
      clock = systemClock,
    } = this.#options
    const throwIfOver = (): void => this.#guard.throwIfOver()
    const waiter = queues.waiterOf({ branch: id, statement, clock, throwIfOver })
    const onConflict = this.#conflictListener(waitsInLine ? waiter : undefined, options)
    const reader = readerOf(id, { ...options, attempts }, onConflict)
    const recording = { branch: id, insertId: this.#insertId }
    // It never gives way to those who may be waiting for its own branch.
    const [table, other] = reach.tables
    const mayYield =
      waitsInLine && other === undefined && !this.#changedTables.has(table?.name ?? '')
    const yieldAt = (row: string | undefined): void => {
      if (mayYield && waiter.yieldAt(row))
        throw new TxError('row-locked', 'earlier statements are waiting for this row')
    }
    let taken: string | undefined
    const recorded = async (session: Session, run: Statement): Promise<Result> => {
      throwIfOver()
      const result = await (engine.recording?.(run, recording, () => work(session, run)) ??
        work(session, run))
      const summary = await this.#summarize(run, reach, checksKeys)
      if (summary.count > 0) {
        await this.#refuseLocked(run, summary, onConflict)
        if (attempts.isRepeatable) yieldAt(summary.firstRow)
        if (skipsRows) await this.#correctSkippedRows(run)
        await this.#admit(run, reach, summary)
        taken = summary.firstRow
      }
      this.#insertId = summary.insertId
      return result
    }
    const transaction = (leftMs: Milliseconds): Promise<Result> =>
      database.transaction(leftMs, recorded, {
        isAt: true,
        reader,
        assignments: engine.assignmentsOf?.(recording, groupCommit?.released ?? []),
        // A kept connection takes a permit, as that of an XA branch does, so that the pool has a spare one.
        ...(this.#kept && { kept: this.#kept, branch: { id, timeoutMs: leftMs } }),
      })
    const attempt: Attempt<Result> = {
      // A deadlock rolls back only this statement, with its undo records and its marker.
      run: () => {
        yieldAt(waiter.expectedRow)
        return retryingConflicts(timeoutMs, transaction)
      },
      isLocked: isRowLocked,
      pause: (ms, until) => waiter.pause(ms, until),
      // A free row is no reason to fail.
      get retriesMin() {
        return Number(waiter.hasYielded)
      },
    }
    try {
      return await whenUnlocked(attempt, options)
    } catch (error) {
      taken = undefined
      throw explainOwnLock(typedRefusal(error), id)
    } finally {
      waiter.leave(taken)
    }
  }

  /** For a statement that begins to wait now. `waiter` joins the queue of each row that it meets. */
  #conflictListener(
    waiter: RowWaiter | undefined,
    { clock = systemClock, lockWaitMs = defaultLockWaitMs }: AtOptions,
  ): OnConflict {
    const began = clock.elapsed()
    return (row, holder) => {
      waiter?.join(row, holder)
      if (holder !== undefined)
        this.#options.groupCommit?.onConflict(holder, clock.elapsed() - began, lockWaitMs)
    }
  }

  /** Throws unless the triggers have recorded all that the latest statement has changed. */
  async #summarize(run: Statement, reach: Reach, checksKeys: boolean): Promise<Summary> {
    const { engine, markers, id } = this.#options
    if (reach.unknown !== undefined) throw new NotEnabledError(reach.unknown)
    const latest = { branch: id, after: this.#recorded.position }
    const summary = await summaryOf(run, { engine, markers }, latest)
    const isOutdated =
      !(await areCurrent(engine, run, reach.tables)) ||
      (checksKeys && (await engine.keysVersion(run)) !== reach.outline.keysVersion)
    if (isOutdated) throw new OutdatedCatalogError()
    const partial = reach.tables.find(({ unrecorded }) => unrecorded?.length !== 0)
    if (partial !== undefined && summary.hasDeleted)
      throw new NotEnabledError(partial.name, partial)
    if (summary.count > 0) refuseOversized(summary, this.#recorded)
    return summary
  }

  async #refuseLocked(run: Statement, summary: Summary, onConflict: OnConflict): Promise<void> {
    if (!summary.isLocked) return
    const conflict = await conflictOf(run, this.#options.engine, {
      branch: this.#options.id,
      after: this.#recorded.position,
    })
    // The holder may have committed just now.
    if (conflict === undefined) return
    const { holder, table, key, row } = conflict
    onConflict(row, holder)
    throw new TxError('row-locked', `${holder} has changed the row ${key} of ${table}`)
  }

  #correctSkippedRows(run: Statement): Promise<void> {
    const { engine, id } = this.#options
    return engine.withFixedSettings(run, () =>
      correctSkippedRows(engine, run, id, this.#recorded.position),
    )
  }

  /** Lets the changes of the latest statement commit. */
  async #admit(run: Statement, { tables }: Reach, summary: Summary): Promise<void> {
    const { id, markers } = this.#options
    await markers.open(run, id, summary.marker)
    // A rollback in the meantime may have found nothing to undo.
    this.#guard.throwIfOver()
    const { rows, bytes } = this.#recorded
    const { count, position } = summary
    this.#recorded = { rows: rows + count, bytes: bytes + summary.bytes, position }
    for (const { name } of tables) this.#changedTables.add(name)
  }
}
