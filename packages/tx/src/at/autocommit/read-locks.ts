/** Takes the global locks of a locking read, by an update that changes nothing. Its undo records are those locks. */
import { TxError } from '../../core/tx-error.ts'
import { addHiddenColumns, takeHiddenColumns } from '../../local/hidden-columns.ts'
import { literalsIn } from '../../local/image-literals.ts'
import type { SqlDatabase, Statement } from '../../local/port.ts'
import { visibleEffects } from '../../local/undecided/effects.ts'
import type { Reach } from './changed-tables.ts'
import { type Column, type Engine, imageOf, keyOf, quoted } from './engine.ts'
import type { LockingRead } from './locking-read.ts'
import { mentions } from './statement-reach.ts'

interface Context<Result> {
  readonly database: SqlDatabase<unknown>
  readonly engine: Engine
  readonly reach: Reach
  readonly run: Statement
  /** Sends SQL as the application would. The default values are those of the whole read. */
  readonly send: (sql: string, values?: readonly unknown[]) => Promise<Result>
}

/** SQLite refuses an expression of more than 1,000 levels. */
const batchSize = 500

/**
 * Runs a locking read, and locks the rows that it returns. One that merges rows locks all that match its `WHERE`.
 *
 * @throws {TxError} `cannot-undo`.
 */
export async function readAndLock<Result>(
  read: LockingRead,
  { database, engine, reach, run, send }: Context<Result>,
): Promise<Result> {
  const { onLocked, returnsRows, alias, target } = read
  const { names } = reach.outline
  const { columns = [] } =
    reach.tables.find(({ name }) => names.key(name) === names.key(read.table)) ?? {}
  if (columns[0] === undefined)
    throw new TxError('cannot-undo', `${read.table} is not a table, so nobody can lock its rows`)
  const lock = `update ${target} set ${quoted(columns[0].name)} = ${quoted(columns[0].name)}`
  const clause = onLocked === 'wait' ? 'for update' : `for update ${onLocked}`
  const select = read.select + (database.builtOn ? clause : database.dialect.forUpdate)
  const key = keyOf({ columns })
  const lockMatches = (): Promise<Result> => send(`${lock} ${read.where}`, read.values)
  if (!returnsRows || key.length === 0) {
    refuseEffects(read, engine, reach)
    const result = await send(select)
    await lockMatches()
    return result
  }
  const result = await send(addHiddenColumns(select, engine.dialect, [imageOf(engine, alias, key)]))
  const [images = []] = takeHiddenColumns(result, 1)
  const keys = images.map((image) => literalsIn(image, key.length))
  if (!keys.every((one) => one !== undefined)) {
    // The client's `typeCast` has changed a string, so the returned rows are unknown.
    refuseEffects(read, engine, reach)
    await lockMatches()
    return result
  }
  for (let start = 0; start < keys.length; start += batchSize) {
    const rows = keys.slice(start, start + batchSize).map((literals) => hasKey(key, literals))
    await run(`${lock} where ${rows.join(' or ')}`)
  }
  return result
}

function hasKey(key: readonly Column[], literals: readonly string[]): string {
  const equations = key.map(({ name }, at) => {
    // In the connection's time zone, an hour may come twice.
    const [, seconds] = /^from_unixtime(.*)/.exec(literals[at] ?? '') ?? []
    if (seconds !== undefined) return `unix_timestamp(${quoted(name)}) = ${seconds}`
    return `${quoted(name)} ${/^null$/i.test(literals[at] ?? '') ? 'is' : '='} ${literals[at]}`
  })
  return equations.join(' and ')
}

/** The update evaluates the `WHERE` clause a second time. */
function refuseEffects({ where }: LockingRead, { dialect }: Engine, { outline }: Reach): void {
  const { variables, lasting } = visibleEffects(where, dialect)
  const { database } = outline.names
  const hasEffects =
    // A variable that is named once gets the same value both times.
    variables.some((one) => one.startsWith('@') && where.split(one).length > 2) ||
    lasting !== undefined ||
    outline.definitions.some(
      ({ name, text, writes }) =>
        writes && text !== undefined && mentions(where, database, { database, name }),
    )
  if (!hasEffects) return
  const text =
    'AT would evaluate the WHERE clause of this locking read twice, with its side effects. Select the rows themselves, or use XA'
  throw new TxError('cannot-undo', text)
}
