/**
 * Undoes a branch in PostgreSQL.
 *
 * The undo records cannot simply be replayed backwards. A cascade or a data-modifying WITH changes
 * several tables in one statement, and foreign keys hold only at its end. With a cycle of foreign keys,
 * no order of single rows is valid at all. So one statement gives every row its first image back.
 *
 * Unique constraints are the opposite: PostgreSQL checks them row by row. If values have moved between
 * rows, that statement can fail. Then the records are replayed backwards as far as the foreign keys
 * allow, which moves the values back in a valid order, and the statement is tried again.
 */
import { groupBy } from '@lockstep/process/internal'
import type { OwnStatements } from '../../local/postgres/postgres-client.ts'
import { TxError } from '../../core/tx-error.ts'
import type { DirtyRows, RowName } from '../dirty-rows.ts'
import { type Image, type RowChange, rowOf } from '../row-change.ts'
import { type AtRules, soundAtRules } from '../rules.ts'
import { dirtyWrite, undoWithChildren } from '../undo.ts'
import { hiddenChildrenOf, touched } from './hidden-children.ts'
import { mergedRecord, type Merges, mergesOf } from './merged-records.ts'
import { PostgresRows, type RowWrite, type UndoRecord } from './postgres-rows.ts'

/** The maximum number of passes over the rows. Each pass settles at least one level of a chain of foreign keys. */
const passesMax = 32

/** An in-order pass may get past only one cascade, so a long transaction continues out of order. */
const passesInOrderMax = 16

/** The next batch size to try: smaller by 1/32, rounded up. */
const fewer = (count: number): number => count - Math.ceil(count / 32)

type Images = ReadonlyMap<UndoRecord, Image>

/** The classes of SQLSTATE for a value that cannot be computed, and for a violated constraint. */
const rejectedRow = /^2[23]/

/** Restores the rows of one branch, within a local transaction of the caller. */
export class PostgresUndo {
  readonly #connection: OwnStatements
  readonly #rows: PostgresRows
  readonly #mayMerge: boolean

  constructor(connection: OwnStatements, mayMerge: boolean) {
    this.#mayMerge = mayMerge
    this.#connection = connection
    this.#rows = new PostgresRows(connection)
  }

  /** Adds the rows whose images show a dirty write. Returns the updated rows that another writer has set back whole. */
  async inspect(records: readonly UndoRecord[], dirty: DirtyRows): Promise<readonly RowName[]> {
    const images = await this.#rows.lock(netChanges(records).filter((row) => !dirty.has(row)))
    const merges = await this.#mergesOf(records, images, dirty)
    for (const [change, now] of images)
      if (!merges.has(rowOf(change)) && soundAtRules.undo(change, now) === 'refuse')
        dirty.add(change)
    return setBackRows(images)
  }

  /**
   * Undoes all changes of a branch. `records` has the latest first.
   *
   * @throws {TxError} `dirty-write` if somebody without the global lock has overwritten a change.
   */
  async undo(records: readonly UndoRecord[], rules: DirtyRows): Promise<void> {
    const inserted = netChanges(records).filter(
      ({ before, after }) => before === null && after !== null,
    )
    const parents = [...new Set(inserted.map(({ table }) => table))]
    const hidden = await hiddenChildrenOf(this.#connection, parents)
    if (hidden.length === 0) return await this.#undoRecords(records, rules, new Set())
    await this.#connection.query('savepoint lockstep_hidden')
    await this.#undoRecords(records, rules, new Set())
    // It is unknown which new row the children refer to, so all new rows of the parent table are treated
    // alike.
    const suspects = touched(hidden, await hiddenChildrenOf(this.#connection, parents)).flatMap(
      ({ parent, table }) =>
        inserted.flatMap((change) => (change.table === parent ? { change, table } : [])),
    )
    for (const { change } of suspects) rules.add(change)
    const staying = suspects.flatMap(({ change, table }) =>
      undoWithChildren(change, { table, key: '(hidden from this role)' }, rules) === 'keep'
        ? change
        : [],
    )
    if (staying.length === 0) return
    await this.#connection.query('rollback to savepoint lockstep_hidden')
    await this.#undoRecords(records, rules, new Set(staying.map(rowOf)))
  }

  /** The rows of `staying` are left as they are. */
  async #undoRecords(
    records: readonly UndoRecord[],
    rules: DirtyRows,
    staying: ReadonlySet<string>,
  ): Promise<void> {
    const images = await this.#rows.lock(netChanges(records))
    const undoWith = (merges: Merges): Promise<void> =>
      this.#undoRows(
        records.map((record) => mergedRecord(record, merges)),
        new Map(Array.from(images, ([change, now]) => [mergedRecord(change, merges), now])),
        rules,
        staying,
      )
    const merges = await this.#mergesOf(records, images, rules)
    if (merges.size === 0) return await undoWith(merges)
    const failure = await this.#attempt(async () => {
      await undoWith(merges)
      await this.#connection.query('set constraints all immediate; set constraints all deferred')
    })
    if (failure !== undefined) await undoWith(await this.#validMerges(merges, images))
  }

  #mergesOf(records: readonly UndoRecord[], images: Images, dirty: DirtyRows): Promise<Merges> {
    const mergeable = [...images].filter(([row]) => this.#mayMerge && !dirty.has(row))
    return mergesOf(this.#connection, records, new Map(mergeable))
  }

  /**
   * A merged row has never existed, so it may violate a constraint across its columns, or refer to a row that the
   * rollback deletes. This tries each merge, and leaves out those, whose rows then count as dirty.
   */
  async #validMerges(merges: Merges, images: Images): Promise<Merges> {
    const valid = new Map(merges)
    await this.#connection.query('savepoint lockstep_merges; set constraints all immediate')
    for (const [change, now] of images) {
      if (!merges.has(rowOf(change))) continue
      const write = writeOf(mergedRecord(change, merges), now)
      if ((await this.#attempt(() => this.#rows.write([write]))) !== undefined)
        valid.delete(rowOf(change))
    }
    for (const child of await this.#rows.childrenOf(insertedRows(images)))
      valid.delete(rowOf(child))
    await this.#connection.query('rollback to lockstep_merges; release lockstep_merges')
    return valid
  }

  /** Compares and restores whole rows. `images` has the current image for each row's net change. */
  async #undoRows(
    records: readonly UndoRecord[],
    images: Map<UndoRecord, Image>,
    rules: AtRules,
    staying: ReadonlySet<string>,
  ): Promise<void> {
    const kept = new Set<string>()
    for (const [change, now] of images) {
      const action = staying.has(rowOf(change)) ? 'keep' : rules.undo(change, now)
      if (action === 'refuse') throw dirtyWrite(change)
      if (action === 'restore' || now === change.before) continue
      kept.add(rowOf(change))
      images.delete(change)
    }
    for (const change of await this.#dropParents(images, rules)) kept.add(rowOf(change))
    const changes = [...images.keys()]
    let failure = await this.#attempt(() => this.#restore(changes, images))
    let left: readonly UndoRecord[] = records.filter((record) => !kept.has(rowOf(record)))
    // Only a nested loop writes the rows in the order of their images.
    if (failure !== undefined)
      await this.#connection.query(
        'set local enable_hashjoin = off; set local enable_mergejoin = off',
      )
    for (let pass = 0; failure !== undefined; pass++) {
      const older = pass < passesInOrderMax ? await this.#replayInOrder(left, changes) : left
      const rest = older.length < left.length ? older : await this.#replayOutOfOrder(left)
      if (rest.length === left.length || pass === passesMax) throw failure
      left = rest
      failure = await this.#attempt(async () =>
        this.#restore(changes, await this.#rows.lock(changes)),
      )
    }
  }

  /**
   * Deleting a new row would cascade to other writers' rows that refer to it by now. Removes the rows that
   * must therefore stay from `images`, and returns them.
   */
  async #dropParents(
    images: Map<UndoRecord, Image>,
    rules: AtRules,
  ): Promise<readonly UndoRecord[]> {
    const dropped: UndoRecord[] = []
    for (;;) {
      const own = new Set(Array.from(images.keys(), rowOf))
      const parents = (await this.#rows.childrenOf(insertedRows(images)))
        .filter(
          (child) =>
            !own.has(rowOf(child)) && undoWithChildren(child.parent, child, rules) === 'keep',
        )
        .map(({ parent }) => rowOf(parent))
      if (parents.length === 0) return dropped
      const staying = new Set(parents)
      for (const change of images.keys())
        if (staying.has(rowOf(change)) && images.delete(change)) dropped.push(change)
    }
  }

  /**
   * Restores rows from `images` to their before images. The statement can set off cascades of its own, which
   * change rows that it has just restored. So it is repeated until every row is right.
   */
  async #restore(changes: readonly UndoRecord[], images: Images): Promise<void> {
    let now = images
    for (let pass = 0; ; pass++) {
      const wrong = changes.filter((change) => now.get(change) !== change.before)
      const [first] = wrong
      if (first === undefined) return
      if (pass === passesMax) throw notRestored(first)
      await this.#rows.write(wrong.map((change) => writeOf(change, now.get(change) ?? null)))
      now = await this.#rows.lock(changes)
    }
  }

  /**
   * Undoes the latest records one by one. At the first one that the database refuses, it undoes as many as
   * it can in one statement, in which all other rows must stay as they are. Returns the older records.
   */
  async #replayInOrder(
    all: readonly UndoRecord[],
    changes: readonly UndoRecord[],
  ): Promise<readonly UndoRecord[]> {
    let undone = 0
    for (const record of all) {
      if (!(await this.#undoRecord(record))) break
      undone++
    }
    const records = all.slice(undone)
    const current = await this.#rows.lock(changes)
    for (let count = records.length; count > 0; count = fewer(count)) {
      const images = imagesBefore(records.slice(0, count), current)
      const failure = await this.#attempt(() => this.#restore([...images.keys()], images))
      if (failure === undefined) return records.slice(count)
    }
    return records
  }

  /**
   * Undoes records one by one, and returns those that the database refused. This reaches the parents of
   * an `on update cascade`, whose records come after those of their children.
   */
  async #replayOutOfOrder(records: readonly UndoRecord[]): Promise<readonly UndoRecord[]> {
    const skipped: UndoRecord[] = []
    const lastUndone = new Map<string, number>()
    for (const record of records) {
      if (await this.#undoRecord(record)) lastUndone.set(rowOf(record), skipped.length)
      else skipped.push(record)
    }
    // A row that has reached an older image needs its newer ones no more.
    return skipped.filter((record, at) => at >= (lastUndone.get(rowOf(record)) ?? 0))
  }

  async #undoRecord(record: UndoRecord): Promise<boolean> {
    const { before } = record
    const now = (await this.#rows.lock([record])).get(record) ?? null
    if (now === before) return true
    // A row that still refers to this one may wait for its own undo. A cascade would take its children too.
    const parents = before === null && now !== null ? [{ ...record, sample: now }] : []
    if ((await this.#rows.childrenOf(parents)).length > 0) return false
    return (await this.#attempt(() => this.#rows.write([writeOf(record, now)]))) === undefined
  }

  /** Runs statements. If they fail because of the state of the rows, returns why, and nothing has changed. */
  async #attempt(statements: () => Promise<void>): Promise<Error | undefined> {
    await this.#connection.query('savepoint attempt')
    try {
      await statements()
      await this.#connection.query('release attempt')
      return undefined
    } catch (error) {
      const { code } = error as { readonly code?: unknown }
      if (code !== 'cannot-undo' && !rejectedRow.test(String(code))) throw error
      await this.#connection.query('rollback to attempt; release attempt')
      return error as Error
    }
  }
}

/**
 * The changes that revert these records, and leave all other rows as they are. The rows come in the reverse
 * order of their first changes, in which a statement can hand unique values back.
 */
function imagesBefore(records: readonly UndoRecord[], current: Images): Images {
  const wanted = new Map<string, UndoRecord>()
  for (const record of records) {
    wanted.delete(rowOf(record))
    wanted.set(rowOf(record), record)
  }
  const now = new Map(Array.from(current, ([change, image]) => [rowOf(change), image]))
  for (const [change, image] of current)
    if (!wanted.has(rowOf(change))) wanted.set(rowOf(change), { ...change, before: image })
  return new Map(Array.from(wanted, ([row, record]) => [record, now.get(row) ?? null]))
}

/** One change for each row, from its first image to its last. `records` has the latest first. */
function netChanges(records: readonly UndoRecord[]): readonly UndoRecord[] {
  return Array.from(groupBy(records, rowOf).values(), (all) => ({ ...all[0], ...endsOf(all) }))
}

/**
 * Finds a row's first and last image. The first occurs once more as a before image than as an after image,
 * and the last the other way round. The order of the records does not show this, because a nested statement
 * is recorded before the one around it.
 */
function endsOf(changes: readonly RowChange[]): Pick<RowChange, 'before' | 'after'> {
  const balances = new Map<Image, number>()
  for (const { before, after } of changes) {
    balances.set(before, (balances.get(before) ?? 0) + 1)
    balances.set(after, (balances.get(after) ?? 0) - 1)
  }
  const unchanged = changes[0]?.after ?? null
  const [before = unchanged] = [...balances].find(([, balance]) => balance > 0) ?? []
  const [after = unchanged] = [...balances].find(([, balance]) => balance < 0) ?? []
  return { before, after }
}

/** The branch's new rows that still exist, with their current images as samples. */
function insertedRows(images: Images): readonly UndoRecord[] {
  return [...images].flatMap(([change, now]) =>
    change.before === null && now !== null ? [{ ...change, sample: now }] : [],
  )
}

/** The updated rows that have their first images again. */
function setBackRows(images: Images): readonly UndoRecord[] {
  return [...images].flatMap(([change, now]) =>
    now === change.before && now !== change.after && now !== null && change.after !== null
      ? [change]
      : [],
  )
}

function writeOf({ table, before }: UndoRecord, now: Image): RowWrite {
  return { table, from: now, to: before }
}

function notRestored({ table, key }: UndoRecord): TxError {
  const text = `the row ${key} of ${table} did not get its old values back. Does a trigger change it?`
  return new TxError('cannot-undo', text)
}
