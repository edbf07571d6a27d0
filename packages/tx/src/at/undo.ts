/**
 * Undoes what a local transaction has committed, by the images of its rows.
 *
 * The changes are undone in the reverse order, so each step leads to a state that the database has
 * accepted before. Everything happens in one new local transaction: a refused row leaves all others
 * as they were.
 */
import { TxError } from '../core/tx-error.ts'
import type { Image, RowChange } from './row-change.ts'
import type { AtRules } from './rules.ts'

/** The local transaction in which changes are undone. */
export interface UndoTransaction<Change extends RowChange = RowChange> {
  /** The changes to undo, the latest first. */
  changes(): Promise<readonly Change[]>
  /**
   * Locks the rows of these changes, and returns their current images. They are distinct rows of one table. An image
   * leaves out another writer's changes of other columns, which `restore` then keeps.
   */
  lock(changes: readonly Change[]): Promise<readonly Image[]>
  /** Restores the rows' before images. The changes are of one table and one kind. */
  restore(changes: readonly Change[]): Promise<void>
}

/**
 * Undoes all changes.
 *
 * @throws {TxError} `dirty-write` if somebody without the global lock has overwritten a change.
 */
export async function undoChanges<Change extends RowChange>(
  transaction: UndoTransaction<Change>,
  rules: AtRules,
): Promise<void> {
  for (const group of groupsOf(await transaction.changes())) {
    const images = await transaction.lock(group)
    const changed = group.filter((change, at) => {
      const action = rules.undo(change, images[at] ?? null)
      if (action === 'refuse') throw dirtyWrite(change)
      return action === 'restore'
    })
    if (changed.length > 0) await transaction.restore(changed)
  }
}

/**
 * What a rollback does with a new row that a row of another writer refers to by a cascading foreign key. That
 * is a dirty write too, although the row itself is unchanged.
 *
 * @throws {TxError} `dirty-write` unless an operator has decided.
 */
export function undoWithChildren(
  change: RowChange,
  child: Pick<RowChange, 'table' | 'key'>,
  rules: AtRules,
): 'restore' | 'keep' {
  const action = rules.undo(change, `${change.after} with children`)
  if (action !== 'refuse') return action
  const text = `somebody else's row ${child.key} of ${child.table} refers to the new row ${change.key} of ${change.table}, so the transaction cannot be undone`
  throw new TxError('dirty-write', text)
}

/** The error for a row that another writer changed without its global lock. */
export function dirtyWrite({ table, key }: RowChange): TxError {
  const text = `somebody else changed the row ${key} of ${table}, so the transaction cannot be undone`
  return new TxError('dirty-write', text)
}

/** Adds to a `dirty-write` the call that settles it. Other errors stay as they are. */
export function withRemedy(error: unknown, branch: string): unknown {
  if (!(error instanceof TxError) || error.code !== 'dirty-write') return error
  const text = `${error.message}. Call resolve('${branch}', 'keep'), or 'restore' to overwrite every dirty row`
  return new TxError('dirty-write', text)
}

/** Groups adjacent changes that can be undone together: they are of one table and one kind, and no row comes twice. */
function groupsOf<Change extends RowChange>(
  changes: readonly Change[],
): readonly (readonly Change[])[] {
  const groups: Change[][] = []
  let keys = new Set<string>()
  for (const change of changes) {
    const group = groups.at(-1)
    const [first] = group ?? []
    const fits = first?.table === change.table && kindOf(first) === kindOf(change)
    if (group !== undefined && fits && !keys.has(change.key)) group.push(change)
    else {
      groups.push([change])
      keys = new Set()
    }
    keys.add(change.key)
  }
  return groups
}

function kindOf({ before, after }: RowChange): 'insert' | 'delete' | 'update' {
  if (before === null) return 'insert'
  return after === null ? 'delete' : 'update'
}
