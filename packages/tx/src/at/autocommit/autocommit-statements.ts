import type { Milliseconds } from '@lockstep/process'
import type { BranchOptions } from '../../core/resource.ts'
import { retryingConflicts } from '../../local/conflict-retry.ts'
import type { Markers } from '../../local/markers.ts'
import type { SqlDatabase, Statement } from '../../local/port.ts'
import { StatementGuard } from '../../local/statement-guard.ts'
import { TxError } from '../../core/tx-error.ts'
import { type AtOptions, isRowLocked, whenUnlocked } from '../../local/lock-wait.ts'
import { outboxRefusal } from '../outbox-refusal.ts'
import { bytesMax, rowsMax } from '../row-change.ts'
import { type Engine, type Execute, quoted, type Table } from './engine.ts'
import { joinedTargetsOf } from './joined-targets.ts'
import { type LockingRead, lockingReadIn } from './locking-read.ts'
import { refuseOtherDatabases, refuseStaleTables, targetOf } from './statement-reach.ts'
import { type Catalog, typedRefusal } from './triggers.ts'

interface StatementsOptions<Session> extends BranchOptions, AtOptions {
  readonly database: SqlDatabase<Session>
  readonly engine: Engine
  readonly markers: Markers
  readonly catalog: Catalog
  /** Reloads the catalog. */
  readonly freshCatalog: () => Promise<Catalog>
  readonly warnOnce: (text: string) => void
}

const newChanges = ({ imageBytesMax }: Engine): string => `
select count(*) as count, max(position) as position, ${imageBytesMax} as room,
  sum(coalesce(length(image_before), 0) + coalesce(length(image_after), 0)) as bytes,
  sum(length(image_before) not between 1 and ${imageBytesMax}
    or length(image_after) not between 1 and ${imageBytesMax}) as misfits
from lockstep_change where branch = ? and position > ?`

/** The database keeps our rows locked. So every other undo record of these rows is committed, and visible. */
const conflicts = `
select other.branch, other.relation, other.row_key from lockstep_change own
join lockstep_change other on other.relation = own.relation and other.row_key = own.row_key
where own.branch = ? and own.position > ? and other.branch <> own.branch limit 1`

/** Runs the statements of one branch, each in a local transaction of its own. */
export class AutocommitStatements<Session> {
  readonly guard: StatementGuard
  readonly #options: StatementsOptions<Session>
  /** The undo records that may have committed, and the position of the last one. */
  #recorded = { rows: 0, bytes: 0, position: 0 }
  #catalog: Catalog

  constructor(options: StatementsOptions<Session>) {
    this.#options = options
    this.#catalog = options.catalog
    this.guard = new StatementGuard(options.id)
  }

  /** Becomes true before the first change commits, because the response to that commit can be lost. */
  get mayHaveChanges(): boolean {
    return this.#recorded.rows > 0
  }

  readonly execute: Execute<Session> = (sql, values, send) =>
    this.guard.run(async () => {
      const { engine, database } = this.#options
      if (typeof sql !== 'string')
        throw new TxError(
          'invalid-option',
          'a session with undo records takes a SQL string and values',
        )
      const read = lockingReadIn(sql, values, engine.quotes)
      await this.#checkReach(sql)
      if (read === undefined) return await this.#commit((session) => send(session, sql, values))
      const lock = this.#lockOf(read)
      return await this.#commit(async (session) => {
        const result = await send(session, read.select + database.dialect.forUpdate, values)
        await send(session, lock, read.values)
        return result
      })
    })

  /** Refuses a statement whose changes no trigger would record in this database. */
  async #checkReach(sql: string): Promise<void> {
    const { engine, freshCatalog, warnOnce } = this.#options
    const target = targetOf(sql, engine.quotes)
    // The table may be newer than the cached catalog.
    if (target !== undefined && this.#tableNamed(target.table) === undefined)
      this.#catalog = await freshCatalog()
    const catalog = this.#catalog
    const targets = [target ?? [], joinedTargetsOf(sql, engine.quotes, catalog)].flat()
    refuseOtherDatabases(sql, targets, catalog, warnOnce)
    refuseStaleTables(sql, catalog)
    if (targets.some(({ table }) => catalog.names.key(table) === 'lockstep_outbox'))
      throw outboxRefusal()
  }

  #tableNamed(table: string): Table | undefined {
    const { tables, names } = this.#catalog
    return tables.find(({ name }) => names.key(name) === names.key(table))
  }

  /** An update that changes nothing. Its undo records are the global locks of the rows that were read. */
  #lockOf({ table, target, where }: LockingRead): string {
    const column = this.#tableNamed(table)?.columns[0]
    if (column === undefined)
      throw new TxError('cannot-undo', `${table} is not a table, so nobody can lock its rows`)
    return `update ${target} set ${quoted(column.name)} = ${quoted(column.name)} ${where}`
  }

  async #commit<Result>(work: (session: Session) => Promise<Result>): Promise<Result> {
    const { database, engine, id, timeoutMs } = this.#options
    const transaction = (leftMs: Milliseconds): Promise<Result> =>
      database.transaction(
        leftMs,
        async (session, run) => {
          this.guard.throwIfOver()
          const result = await engine.recording(run, id, () => work(session))
          await this.#admit(run)
          return result
        },
        { isAt: true },
      )
    // A deadlock rolls back only this statement, with its undo records and its marker.
    const attempt = { run: () => retryingConflicts(timeoutMs, transaction), isLocked: isRowLocked }
    try {
      return await whenUnlocked(attempt, this.#options)
    } catch (error) {
      throw typedRefusal(error)
    }
  }

  /** Throws unless the changes of the latest statement may commit. */
  async #admit(run: Statement): Promise<void> {
    const { id, markers, engine } = this.#options
    const latest = [id, this.#recorded.position]
    const [added = {}] = await run(newChanges(engine), latest)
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
    const [conflict] = await run(conflicts, latest)
    if (conflict !== undefined) {
      const [holder, table, key] = Object.values(conflict).map(String)
      throw new TxError('row-locked', `${holder} has changed the row ${key} of ${table}`)
    }
    await markers.open(run, id)
    // A rollback in the meantime may have found nothing to undo.
    this.guard.throwIfOver()
    this.#recorded = { rows, bytes, position: Number(added['position']) }
  }
}
