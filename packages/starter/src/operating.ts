/** What migrations and operators do to a service's database in AT mode. */
import { checkOptions, option } from '@lockstep/process/async'
import { TxError } from '@lockstep/tx'
import { dialectOf } from './dialects.ts'
import type { ServiceDatabase } from './options.ts'

/**
 * Removes AT's triggers from these tables, before a migration that drops or renames anything in them. Running
 * services refuse to change them under AT until the next `createTables`.
 */
export async function disableAt(
  database: ServiceDatabase,
  tables: readonly string[],
): Promise<void> {
  checkOptions(
    { tables },
    { tables: (list) => (Array.isArray(list) ? undefined : 'a list of names') },
  )
  await dialectOf(database).disableAt(tables)
}

/**
 * Completes the rollback of the branch that a `dirty-write` names. `keep` leaves the dirty rows as they are now, and
 * `restore` overwrites them. All other rows of the branch are restored.
 */
export async function resolveDirtyWrite(
  database: ServiceDatabase,
  branch: string,
  dirtyRows: 'keep' | 'restore',
): Promise<void> {
  const rules = {
    branch: option.required(option.text),
    dirtyRows: option.required(option.oneOf('keep', 'restore')),
  }
  checkOptions({ branch, dirtyRows }, rules)
  const resource = dialectOf(database).at()
  if (!(await resource.prepared(branch)).includes(branch))
    throw new TxError('no-such-transaction', `this database has no open AT branch '${branch}'`)
  await resource.resolve(branch, dirtyRows)
}
