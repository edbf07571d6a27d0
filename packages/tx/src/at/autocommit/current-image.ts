/** Reads the row of an undo record, in the form of the record's images. */
import type { Statement } from '../../local/port.ts'
import type { Image } from '../row-change.ts'
import { type Engine, imageOf, keyOf, quoted } from './engine.ts'
import type { RecordedColumn, UndoRecord } from './undo-records.ts'

/** The local transaction of a rollback. */
export interface UndoConnection {
  readonly engine: Engine
  /** The runner from `Engine.beginUndo`. */
  readonly run: Statement
  readonly forUpdate: string
}

/**
 * Locks the row, and returns its image. A column that a migration has widened may write a recorded value otherwise,
 * such as 1.50 for 1.5. The image then has the recorded literal.
 */
export async function currentImage(
  { engine, run, forUpdate }: UndoConnection,
  change: UndoRecord,
): Promise<Image> {
  const { table, columns, before, after } = change
  const from = `from ${quoted(table)} t ${whereKey(change)}`
  const [row] = await run(`select ${imageOf(engine, 't', columns)} as image ${from} ${forUpdate}`)
  if (row === undefined) return null
  const image = String(row['image'])
  if (image === after || image === before) return image
  const values = image.split(',')
  const recorded = [before, after].map((one) => one?.split(','))
  const candidates = columns.flatMap((column, at) => {
    const literals = recorded.flatMap((one) => one?.[at] ?? [])
    if (!mayBeWider(column) || literals.some((literal) => literal === values[at])) return []
    return [...new Set(literals)].map((literal) => ({ at, literal, name: quoted(column.name) }))
  })
  for (const { at, name, literal } of candidates)
    if ((await run(`select 1 ${from} and ${name} = ${literal}`)).length > 0) values[at] = literal
  return values.join()
}

/** The `where` clause that finds the record's row. */
export function whereKey(change: UndoRecord): string {
  const values = change.key.split(',')
  const equations = keyOf(change).map(({ name }, at) => `${quoted(name)} = ${values[at]}`)
  return `where ${equations.join(' and ')}`
}

/** A type does not include its precision. */
export function mayBeWider({ type, recordedType }: RecordedColumn): boolean {
  const [, charset] = type.split(' ')
  // In one character set, a text has one literal. The server's comparison might ignore a change of case.
  if (charset !== undefined && recordedType.endsWith(` ${charset}`)) return false
  return type !== recordedType || /^(?:decimal|datetime|time)/.test(type)
}
