import { groupBy } from '@lockstep/process/internal'
import { TxError } from '../../core/tx-error.ts'
import type { DirtyRows } from '../dirty-rows.ts'
import { type Image, type RowChange, rowOf, rowsMax } from '../row-change.ts'
import { soundAtRules } from '../rules.ts'
import { dirtyWrite, undoChanges, type UndoTransaction, undoWithChildren } from '../undo.ts'
import { currentImage, type UndoConnection, whereKey } from './current-image.ts'
import { type Column, type ForeignKeyColumn, imageOf, keyOf, quoted } from './engine.ts'
import type { RowMerger } from './row-merger.ts'
import type { UndoRecord } from './undo-records.ts'

/** The context of one branch's rollback. */
interface UndoOptions extends UndoConnection {
  /** The latest first. */
  readonly records: readonly UndoRecord[]
  /** A dirty row is never merged. */
  readonly dirty: DirtyRows
  readonly merger: RowMerger
}

/** A row in which another writer has changed other columns, and the values that it is to get. */
interface Merge {
  readonly now: string
  readonly values: readonly string[]
}

/**
 * Undoes a branch's records.
 *
 * @throws {TxError} `dirty-write` or `cannot-undo`.
 */
export async function undoRecords(options: UndoOptions): Promise<void> {
  const { run, dirty } = options
  if (dirty.resolution === 'keep') {
    // A row may prove dirty only after its later updates are undone. So a trial run finds the rows to keep.
    await run('savepoint lockstep_trial')
    await undoChanges(new LiteralUndo(options), dirty)
    await run('rollback to savepoint lockstep_trial')
  }
  await undoChanges(new LiteralUndo(options), dirty)
}

/** Reads and restores the rows of one branch. An image is a list of SQL literals, one for each column. */
class LiteralUndo implements UndoTransaction<UndoRecord> {
  readonly #options: UndoOptions
  readonly #foreignKeys = new Map<string, readonly ForeignKeyColumn[]>()
  /** The changes of each row that is not fully undone yet, the latest first. */
  readonly #pending: Map<string, readonly UndoRecord[]>
  readonly #columns = new Map<string, readonly Column[]>()
  readonly #merges = new Map<UndoRecord, Merge>()
  #group: readonly RowChange[] = []

  constructor(options: UndoOptions) {
    this.#options = options
    this.#pending = new Map(groupBy(options.records, rowOf))
  }

  changes(): Promise<readonly UndoRecord[]> {
    return Promise.resolve(this.#options.records)
  }

  async lock(changes: readonly UndoRecord[]): Promise<readonly Image[]> {
    for (const done of this.#group)
      if (this.#pending.get(rowOf(done))?.at(-1) === done) this.#pending.delete(rowOf(done))
    this.#group = changes
    this.#merges.clear()
    const images: Image[] = []
    for (const change of changes) images.push(await this.#comparedImage(change))
    return images
  }

  async restore(changes: readonly UndoRecord[]): Promise<void> {
    const { dirty } = this.#options
    for (const change of changes) {
      const merge = this.#merges.get(change)
      if (merge !== undefined) {
        if (await this.#writeMerge(change, merge)) continue
        const action = dirty.undo(change, merge.now)
        if (action === 'refuse') throw dirtyWrite(change)
        if (action === 'keep') continue
      }
      if (change.before === null && (await this.#mustStay(change))) continue
      await this.#write(change)
      if ((await currentImage(this.#options, change)) === change.before) continue
      const text = `the row ${change.key} of ${change.table} did not get its old values back`
      throw new TxError('cannot-undo', text)
    }
  }

  /** The row's image, or the after image if the row can be merged. */
  async #comparedImage(change: UndoRecord): Promise<Image> {
    const now = await currentImage(this.#options, change)
    if (now === null || soundAtRules.undo(change, now) !== 'refuse') return now
    const { dirty, merger } = this.#options
    const values = dirty.has(change) ? undefined : await merger.merge(change, now)
    if (values === undefined) return now
    this.#merges.set(change, { now, values })
    return change.after
  }

  /** A merged row has never existed, so it may violate a constraint across its columns. Then this returns false. */
  async #writeMerge(change: UndoRecord, { now, values }: Merge): Promise<boolean> {
    const { engine, run } = this.#options
    const current = now.split(',')
    // An automatic column keeps its value only if it is assigned.
    const sets = change.columns.map(
      ({ name, oldValue }, at) =>
        `${quoted(name)} = ${values[at] === current[at] ? quoted(name) : oldValue}`,
    )
    await run(
      `${engine.updateOrSkip} ${quoted(change.table)} set ${sets.join(', ')} ${whereKey(change)}`,
    )
    return (await currentImage(this.#options, change)) === values.join()
  }

  /** Whether deleting this new row would cascade to another writer's row, and an operator has chosen `keep`. */
  async #mustStay(change: UndoRecord): Promise<boolean> {
    const cascading = (await this.#keysTo(change.table)).filter(({ cascades }) => cascades === '1')
    const foreignChild = await this.#firstForeign(await this.#childrenOf(change, cascading))
    if (
      foreignChild === undefined ||
      undoWithChildren(change, foreignChild, this.#options.dirty) === 'restore'
    )
      return false
    // A row that stays is no longer pending, so its own parents stay too.
    this.#pending.delete(rowOf(change))
    return true
  }

  /** Finds a row that the rollback will not restore, or that has values which the branch has not given it. */
  async #firstForeign<Row extends Pick<RowChange, 'table' | 'key'>>(
    rows: readonly Row[],
  ): Promise<Row | undefined> {
    for (const row of rows) {
      if (this.#options.dirty.keeps(row)) return row
      const changes = this.#pending.get(rowOf(row)) ?? []
      const now = changes[0] && (await currentImage(this.#options, changes[0]))
      if (!changes.some(({ before, after }) => now === before || now === after)) return row
    }
    return undefined
  }

  async #write(change: UndoRecord): Promise<void> {
    const { engine, run } = this.#options
    const sql = this.#restoreStatement(change, await currentImage(this.#options, change))
    const keys = engine.withoutForeignKeys === undefined ? [] : await this.#keysTo(change.table)
    const children = keys.some(({ child }) => child === change.table)
      ? await this.#childrenOf(change, keys)
      : []
    // InnoDB lets a row refer to itself, and then counts that as a reason to keep the row as it is.
    const isOwnChild = children.length > 0 && children.every((one) => rowOf(one) === rowOf(change))
    await (isOwnChild && engine.withoutForeignKeys ? engine.withoutForeignKeys(run, sql) : run(sql))
  }

  async #keysTo(table: string): Promise<readonly ForeignKeyColumn[]> {
    const { engine, run } = this.#options
    const keys = this.#foreignKeys.get(table) ?? (await engine.foreignKeysTo(run, table))
    this.#foreignKeys.set(table, keys)
    return keys
  }

  /** The rows that refer to a row. An update needs only two of each key, to tell whether there are others. */
  async #childrenOf(
    change: UndoRecord,
    keys: readonly ForeignKeyColumn[],
  ): Promise<readonly Pick<RowChange, 'table' | 'key'>[]> {
    const { engine, run } = this.#options
    const children: Pick<RowChange, 'table' | 'key'>[] = []
    for (const first of keys) {
      const { id, child } = first
      const columns = keys.filter((one) => one.id === id && one.child === child)
      if (columns[0] !== first) continue
      const listOf = (side: 'from' | 'to'): string => columns.map((one) => quoted(one[side])).join()
      const all = this.#columns.get(child) ?? (await engine.columns(run, child))
      this.#columns.set(child, all)
      const key = keyOf({ columns: all })
      const rows = await run(
        `select ${key.length === 0 ? "''" : imageOf(engine, 't', key)} as row_key from ${quoted(child)} t
         where (${listOf('from')}) in (select ${listOf('to')} from ${quoted(change.table)} ${whereKey(change)})
         limit ${change.before === null ? rowsMax + 1 : 2}`,
      )
      children.push(...rows.map((row) => ({ table: child, key: String(row['row_key']) })))
    }
    return children
  }

  #restoreStatement(change: UndoRecord, now: Image): string {
    const name = quoted(change.table)
    if (change.before === null) return `delete from ${name} ${whereKey(change)}`
    const { columns } = change
    const values = columns.map(({ oldValue }) => oldValue)
    const names = columns.map((column) => quoted(column.name))
    const sets = names.map((column, at) => `${column} = ${values[at]}`)
    if (now !== null) return `update ${name} set ${sets.join(', ')} ${whereKey(change)}`
    return `insert into ${name} (${names.join(', ')}) values (${values.join()})`
  }
}
