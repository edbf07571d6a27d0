/**
 * The table `lockstep_saga`. Every change is one compare-and-set statement, so nothing needs a lock, a
 * transaction or a session. That also holds behind a pooler.
 */
import type { TextRow } from '@lockstep/drivers'
import type { InterruptibleClock, Milliseconds } from '@lockstep/process'
import { Batcher } from '../core/batcher.ts'
import { parkedDue } from './crashes.ts'
import { idOf, type Inbox, readRow, type SagaRow, type StoredState, storedId } from './row.ts'
import { listOf, type Statements } from './statements.ts'
import { inboxText, originText, progressText } from './typed-columns.ts'

/** A filter for listing sagas. */
export interface Filter {
  readonly states: readonly StoredState[]
  /** Only the parked sagas, or only the others. `plans` are those that any running process has. */
  readonly parking?: { readonly isParked: boolean; readonly plans: readonly string[] }
  readonly after: string | undefined
  readonly limit: number
}

/** The values of a statement for one saga, by column. */
type Values = Readonly<Record<string, string | number>> & { readonly run: string }

const columns = 'id, run, plan, origin, state, due, progress, owner, version, inbox, pokes'
const isOwned = "state in ('running', 'compensating')"

/** The conflict names no index: a concurrent insert of the same id may collide in any unique one first. */
const insertAll = `insert into lockstep_saga (app, ${columns})
  select ?, ${columns} from json_populate_recordset(null::lockstep_saga, ?::json)
  on conflict do nothing returning run`
/** The list of `run`s tells the planner how few rows there are. It would guess a hundred, and read the table. */
const saveAll = `update lockstep_saga old
  set state = new.state, due = new.due, progress = new.progress, owner = new.owner, version = new.version
  from json_populate_recordset(null::lockstep_saga, ?::json) new
  where old.run = any(string_to_array(?, ' ')) and old.run = new.run and old.owner = ?
    and old.version < new.version and old.pokes = new.pokes
  returning old.run`
const saveOne = `update lockstep_saga set state = ?, due = ?, progress = ?, owner = ?, version = ?
  where app = ? and id = ? and run = ? and owner = ? and version < ? and pokes = ?`

/** The sagas of one application, as one incarnation of a process sees them. */
export class SagaTable {
  readonly #sql: Statements
  readonly #app: string
  readonly #incarnation: string
  /** In PostgreSQL, sagas that write at the same time share a statement and a commit. */
  readonly #batchers: Readonly<Record<'insert' | 'save', Batcher<Values, boolean>>> | undefined

  constructor(sql: Statements, app: string, incarnation: string, clock: InterruptibleClock) {
    const batches = (
      run: (all: string, runs: string) => ReturnType<Statements['run']>,
    ): Batcher<Values, boolean> =>
      new Batcher({
        send: async (items) => {
          const written = new Set(
            (await run(JSON.stringify(items), items.map((item) => item.run).join(' '))).rows.map(
              (row) => row['run'],
            ),
          )
          return items.map((item) => written.has(item.run))
        },
        sizeOf: ({ origin = '', progress }) => 4_096 + `${origin}`.length + `${progress}`.length,
        sizeMax: 1 << 20,
        waitMs: 50,
        clock,
      })
    this.#sql = sql
    this.#app = app
    this.#incarnation = incarnation
    this.#batchers = sql.isPostgres
      ? {
          insert: batches((all) => sql.run(insertAll, [app, all])),
          save: batches((all, runs) => sql.run(saveAll, [all, runs, incarnation])),
        }
      : undefined
  }

  /** Adds a saga unless its id is taken. Returns the row that has the id then, unless that was just removed. */
  async insert(row: SagaRow): Promise<SagaRow | undefined> {
    const values = {
      ...valuesOf(row),
      plan: row.plan,
      origin: originText(row.origin),
      inbox: inboxText(row.inbox),
    }
    if (this.#batchers === undefined) {
      const names = Object.keys(values)
      const insert = `insert into lockstep_saga (app, ${names.join()}) values (?${', ?'.repeat(names.length)})`
      const unlessExists = this.#sql.dialect.unlessExists(
        this.#sql.dialect.isName ? 'id' : 'app, id',
      )
      await this.#sql.run(`${insert} ${unlessExists}`, [this.#app, ...Object.values(values)])
    } else if (await this.#batchers.insert.add(values)) return row
    return await this.read(row.id)
  }

  /** Writes the next version. Returns false unless this incarnation owns the saga, and has seen its whole inbox. */
  async save(row: SagaRow): Promise<boolean> {
    const values = valuesOf(row)
    if (this.#batchers !== undefined) return await this.#batchers.save.add(values)
    const { id, run, state, due, progress, owner, version, pokes } = values
    const where = [this.#app, id, run, this.#incarnation, version, pokes]
    return await this.#changes(saveOne, [state, due, progress, owner, version, ...where])
  }

  /** Makes this incarnation the owner, unless anybody has written the saga since it was read. */
  async claim(row: SagaRow): Promise<SagaRow | undefined> {
    const state = row.progress.undoing === undefined ? 'running' : 'compensating'
    const sql = `update lockstep_saga set owner = ?, state = ?, due = 0, version = version + 1
      where app = ? and id = ? and run = ? and version = ? and pokes = ?`
    const values = [this.#incarnation, state, ...this.#keyOf(row), row.version, row.pokes]
    if (!(await this.#changes(sql, values))) return undefined
    return { ...row, owner: this.#incarnation, state, due: 0, version: row.version + 1 }
  }

  /**
   * Replaces the inbox, and makes a waiting saga due. Returns false if the inbox has changed, or if the saga has
   * ended or begun to compensate since it was read.
   */
  updateInbox(row: SagaRow, inbox: Inbox): Promise<boolean> {
    const sql = `update lockstep_saga set inbox = ?, pokes = pokes + 1, due = 0
      where app = ? and id = ? and run = ? and pokes = ? and state not in ('done', 'undone'${row.progress.undoing === undefined ? ", 'compensating'" : ''})`
    return this.#changes(sql, [inboxText(inbox), ...this.#keyOf(row), row.pokes])
  }

  /** Replaces a saga that was compensated. Returns false if that one has changed. */
  replace(old: SagaRow, { run, state, progress, inbox }: SagaRow): Promise<boolean> {
    const sql = `update lockstep_saga
      set run = ?, state = ?, progress = ?, inbox = ?, due = 0, owner = '', version = version + 1
      where app = ? and id = ? and run = ?`
    return this.#changes(sql, [
      run,
      state,
      progressText(progress),
      inboxText(inbox),
      ...this.#keyOf(old),
    ])
  }

  /** Returns false if the saga has changed. */
  remove(row: SagaRow): Promise<boolean> {
    const sql = 'delete from lockstep_saga where app = ? and id = ? and run = ? and version = ?'
    return this.#changes(sql, [...this.#keyOf(row), row.version])
  }

  /** Removes some of the sagas that ended before a time. Returns whether there may be more. */
  async removeEnded(before: Milliseconds): Promise<boolean> {
    const isOld = `app = ? and state in ('done', 'undone') and due < ${Math.floor(before)}`
    const { rows } = await this.#sql.run(`select id from lockstep_saga where ${isOld} limit 500`, [
      this.#app,
    ])
    const ids = rows.map(({ id }) => String(id))
    if (ids.length === 0) return false
    await this.#sql.run(`delete from lockstep_saga where ${isOld} and id in ${listOf(ids)}`, [
      this.#app,
      ...ids,
    ])
    return ids.length === 500
  }

  /** @throws {TxError} `log-unreadable`. */
  async read(id: string): Promise<SagaRow | undefined> {
    const [row] = await this.#select('id = ?', [storedId(id)])
    return row && readRow(row)
  }

  async isOpen(run: string): Promise<boolean> {
    const sql = "select id from lockstep_saga where run = ? and state not in ('done', 'undone')"
    return (await this.#sql.run(sql, [run])).rows.length > 0
  }

  /** In the order of their stored ids. */
  async list({ states, parking, after, limit }: Filter): Promise<readonly SagaRow[]> {
    const { isParked, plans = [] } = parking ?? {}
    const mayRun = `(plan in ${listOf(plans)} and due <> ${parkedDue})`
    const parked = isParked === undefined ? '' : `and ${isParked ? 'not' : ''} ${mayRun}`
    const rows = await this.#select(
      `state in ${listOf(states)} ${parked} and id > ? order by id limit ${limit}`,
      [...states, ...plans, after === undefined ? '' : storedId(after)],
    )
    return rows.map(readRow)
  }

  /** The inbox version (`pokes`) of each saga that this incarnation owns. */
  async owned(): Promise<ReadonlyMap<string, number>> {
    const sql = `select id, pokes from lockstep_saga where app = ? and ${isOwned} and owner = ?`
    const { rows } = await this.#sql.run(sql, [this.#app, this.#incarnation])
    return new Map(rows.map(({ id, pokes }) => [idOf(String(id)), Number(pokes)]))
  }

  /** Sagas of these plans whose owner is gone, and then waiting ones that are due. The rows are unparsed. */
  async claimable(
    plans: readonly string[],
    now: Milliseconds,
    limit: number,
  ): Promise<readonly TextRow[]> {
    const live = `select life from lockstep_saga_engine where expires > ${this.#sql.nowMs}`
    const some = (condition: string, count: number): Promise<readonly TextRow[]> =>
      this.#select(
        `${condition} and plan in ${listOf(plans)} and owner <> ? order by due limit ${count}`,
        [...plans, this.#incarnation],
      )
    const orphaned = await some(`${isOwned} and owner not in (${live})`, limit)
    return [
      ...orphaned,
      ...(await some(`state = 'waiting' and due <= ${Math.floor(now)}`, limit - orphaned.length)),
    ]
  }

  #keyOf({ id, run }: SagaRow): readonly string[] {
    return [this.#app, storedId(id), run]
  }

  async #select(condition: string, values: readonly string[]): Promise<readonly TextRow[]> {
    const sql = `select ${columns} from lockstep_saga where app = ? and ${condition}`
    return (await this.#sql.run(sql, [this.#app, ...values])).rows
  }

  async #changes(sql: string, values: readonly (string | number)[]): Promise<boolean> {
    return (await this.#sql.run(sql, values)).changed > 0
  }
}

function valuesOf({ id, run, state, due, progress, owner, version, pokes }: SagaRow) {
  return {
    id: storedId(id),
    run,
    state,
    due: Math.ceil(due),
    progress: progressText(progress),
    owner,
    version,
    pokes,
  }
}
