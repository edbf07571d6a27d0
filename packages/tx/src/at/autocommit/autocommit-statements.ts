import { type Milliseconds, systemClock } from '@lockstep/process'
import type { BranchOptions } from '../../core/resource.ts'
import { retryingConflicts } from '../../local/conflict-retry.ts'
import type { Markers } from '../../local/markers.ts'
import type { SqlDatabase, Statement } from '../../local/port.ts'
import { StatementGuard } from '../../local/statement-guard.ts'
import { TxError } from '../../core/tx-error.ts'
import {
  type AtOptions,
  defaultLockWaitMs,
  isRowLocked,
  whenUnlocked,
} from '../../local/lock-wait.ts'
import { KeptConnection } from '../../local/kept-connection.ts'
import { maskSql } from '../../local/masked-sql.ts'
import { Attempts } from '../../local/undecided/attempts.ts'
import { findVariables } from '../../local/undecided/effects.ts'
import { bytesMax, rowsMax } from '../row-change.ts'
import type { Catalog } from './catalog.ts'
import { NotEnabledError, type Reach, reachOf } from './changed-tables.ts'
import type { Engine, Execute } from './engine.ts'
import { lockingReadIn } from './locking-read.ts'
import { readAndLock } from './read-locks.ts'
import { typedRefusal } from './triggers.ts'
import type { OnNotEnabled } from './unlisted-tables.ts'

interface StatementsOptions<Session> extends BranchOptions, AtOptions {
  readonly database: SqlDatabase<Session>
  readonly engine: Engine
  readonly markers: Markers
  readonly catalog: Catalog
  readonly onNotEnabled: OnNotEnabled | undefined
  readonly warnOnce: (text: string) => void
}

type Row = Readonly<Record<string, unknown>>

/** How one statement is committed. */
interface CommitOptions extends AtOptions {
  readonly attempts: Attempts
  /** Whether a new foreign key could make it cascade. */
  readonly checksKeys: boolean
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

/** The database keeps our rows locked. So every other undo record of these rows is committed, and visible. */
const conflicts = `from lockstep_change own
join lockstep_change other on other.relation = own.relation and other.row_key = own.row_key
where own.branch = ? and own.position > ? and other.branch <> own.branch limit 1`

/** Everything that decides whether a statement may commit, in one round trip. */
const summaryOf = (engine: Engine, { tables }: Reach): string => `
select count(*) as count, max(position) as position, ${engine.imageBytesMax} as room,
  sum(coalesce(length(image_before), 0) + coalesce(length(image_after), 0)) as bytes,
  sum(length(image_before) not between 1 and ${engine.imageBytesMax}
    or length(image_after) not between 1 and ${engine.imageBytesMax}) as misfits,
  ${tables.map(({ name }, at) => `${engine.fingerprint(name)} as fingerprint${at},`).join(' ')}
  ${engine.insertId} as insert_id, sum(image_after is null) as deleted, (select 1 ${conflicts}) as is_locked
from lockstep_change where branch = ? and position > ? limit 1`

/** Runs the statements of one branch, each in a local transaction of its own. */
export class AutocommitStatements<Session> {
  readonly #guard: StatementGuard
  readonly #options: StatementsOptions<Session>
  /** The undo records that may have committed, and the position of the last one. */
  #recorded = { rows: 0, bytes: 0, position: 0 }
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

  async #commit<Result>(
    reach: Reach,
    { attempts, checksKeys, ...options }: CommitOptions,
    work: (session: Session, run: Statement) => Promise<Result>,
  ): Promise<Result> {
    const { database, engine, id, timeoutMs } = this.#options
    const transaction = (leftMs: Milliseconds): Promise<Result> =>
      database.transaction(
        leftMs,
        async (session, run) => {
          this.#guard.throwIfOver()
          const recording = { branch: id, insertId: this.#insertId }
          const result = await engine.recording(run, recording, () => work(session, run))
          if (reach.unknown !== undefined) throw new NotEnabledError(reach.unknown)
          const latest = [id, this.#recorded.position]
          const [summary = {}] = await run(summaryOf(engine, reach), [...latest, ...latest])
          const isOutdated =
            reach.tables.some(
              (one, at) => one.fingerprint !== String(summary[`fingerprint${at}`]),
            ) ||
            (checksKeys && (await engine.keysVersion(run)) !== reach.outline.keysVersion)
          if (isOutdated) throw new OutdatedCatalogError()
          const partial = reach.tables.find(({ unrecorded }) => unrecorded?.length !== 0)
          if (partial !== undefined && Number(summary['deleted']) > 0)
            throw new NotEnabledError(partial.name, partial)
          await this.#admit(run, summary)
          this.#insertId = BigInt(String(summary['insert_id']))
          return result
        },
        {
          isAt: true,
          reader: { id, at: options, attempts, globalLockCheck: options.globalLockCheck },
          // A kept connection takes a permit, as that of an XA branch does, so that the pool has a spare one.
          ...(this.#kept && { kept: this.#kept, branch: { id, timeoutMs: leftMs } }),
        },
      )
    // A deadlock rolls back only this statement, with its undo records and its marker.
    const attempt = { run: () => retryingConflicts(timeoutMs, transaction), isLocked: isRowLocked }
    try {
      return await whenUnlocked(attempt, options)
    } catch (error) {
      throw typedRefusal(error)
    }
  }

  /** Throws unless the changes of the latest statement may commit. */
  async #admit(run: Statement, added: Row): Promise<void> {
    const { id, markers } = this.#options
    if (Number(added['count']) === 0) return
    const rows = this.#recorded.rows + Number(added['count'])
    const bytes = this.#recorded.bytes + Number(added['bytes'])
    if (Number(added['misfits']) > 0) {
      const text = `the image of a row takes twice its size, and may have ${String(added['room'])} bytes. Move large values to a table of their own, or raise the server's max_allowed_packet`
      throw new TxError('cannot-undo', text)
    }
    if (rows > rowsMax || bytes > bytesMax) {
      const limits = `${rowsMax} rows with ${bytesMax} bytes`
      const text = `the transaction changes ${rows} rows with ${bytes} bytes, and may change ${limits}`
      throw new TxError('cannot-undo', text)
    }
    if (added['is_locked'] !== null) {
      const sql = `select other.branch, other.relation, other.row_key ${conflicts}`
      const [conflict] = await run(sql, [id, this.#recorded.position])
      const [holder, table, key] = Object.values(conflict ?? {}).map(String)
      // The holder may have committed just now.
      if (holder !== undefined)
        throw new TxError('row-locked', `${holder} has changed the row ${key} of ${table}`)
    }
    await markers.open(run, id)
    // A rollback in the meantime may have found nothing to undo.
    this.#guard.throwIfOver()
    this.#recorded = { rows, bytes, position: Number(added['position']) }
  }
}
