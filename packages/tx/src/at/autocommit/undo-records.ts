/** Reads a branch's undo records, and fits them to the tables as they are now. */
import { TxError } from '../../core/tx-error.ts'
import { literalsIn } from '../../local/image-literals.ts'
import type { Statement } from '../../local/port.ts'
import type { Image, RowChange } from '../row-change.ts'
import { type Column, type Engine, quoted, type Table } from './engine.ts'
import { copiedJson } from './json-copies.ts'
import { hasLayouts, type Layout, layoutsOf, successorsOf } from './layouts.ts'

/** A column that an undo record has a value for. */
export interface RecordedColumn extends Column {
  /** Its type when the record was written. */
  readonly recordedType: string
  /** An expression for its old value. */
  readonly oldValue: string | undefined
}

/** A change whose images have a literal for each of `columns`. */
export interface UndoRecord extends RowChange {
  readonly position: string
  readonly columns: readonly RecordedColumn[]
  /** Whether the table has new columns, and no layout tells which. Only a comparison of the whole row tests the guess. */
  readonly hasGuessedColumns: boolean
}

type Row = Readonly<Record<string, unknown>>

/**
 * The records, the latest first. `dirtyRows` is an operator's choice: `keep` leaves out the records that fit no table.
 *
 * @throws {TxError} `cannot-undo` for such a record otherwise.
 */
export async function undoRecordsOf(
  engine: Engine,
  run: Statement,
  branch: string,
  dirtyRows: 'keep' | 'restore' | undefined,
): Promise<readonly UndoRecord[]> {
  const sql = `select position, relation, row_key, image_before, image_after
    from lockstep_change where branch = ? order by position desc`
  const rows = await run(sql, [branch])
  const isStored = await hasLayouts(engine, run)
  const tables = new Map<unknown, readonly [Table['columns'], readonly Layout[]]>()
  for (const name of new Set(rows.map(({ relation }) => String(relation)))) {
    if (!(await engine.hasTable(run, name))) continue
    await engine.lockSchema?.(run, quoted(name))
    tables.set(name, [await engine.columns(run, name), isStored ? await layoutsOf(run, name) : []])
  }
  return rows.flatMap((row) => {
    const [current = [], layouts = []] = tables.get(row['relation']) ?? []
    const recorded = recordedColumns(row, current, layouts, dirtyRows === 'restore')
    const isGuess =
      recorded.length < current.length && !layouts.some(({ columns }) => columns === recorded)
    const record = fitted(row, recorded, current, isGuess)
    if (record !== undefined || dirtyRows === 'keep') return record ?? []
    const text = `an undo record does not fit the table ${String(row['relation'])}. Revert its migration, or call resolve('${branch}', 'keep') to leave its rows as they are`
    throw new TxError('cannot-undo', text)
  })
}

function recordedColumns(
  row: Row,
  current: readonly Column[],
  layouts: readonly Layout[],
  isForced: boolean,
): readonly Column[] {
  const count = String(row['image_after'] ?? row['image_before']).split(',').length
  const stored = layouts.find(
    ({ since, columns }) => since < Number(row['position']) && columns.length === count,
  )
  if (stored !== undefined) return stored.columns
  // Most new columns come last. The check for a dirty write tests this guess, but not for a deleted row.
  return row['image_after'] !== null || isForced ? current.slice(0, count) : current
}

function fitted(
  row: Row,
  recorded: readonly Column[],
  current: readonly Column[],
  hasGuessedColumns: boolean,
): UndoRecord | undefined {
  const [position, key] = [String(row['position']), String(row['row_key'])]
  const [before, after] = [row['image_before'], row['image_after']].map((image) =>
    typeof image === 'string' ? literalsIn(image, recorded.length) : null,
  )
  const successors = successorsOf(recorded, current)
  const columns = recorded.flatMap((column, at) => {
    const successor = successors[at]
    if (successor === undefined) return []
    const isCopied = column.type === 'json' && before?.[at] !== 'null'
    const oldValue = isCopied ? copiedJson({ columns: recorded }, column, position) : before?.[at]
    return [{ ...successor, isKey: column.isKey, recordedType: column.type, oldValue }]
  })
  const hasKey = literalsIn(key, columns.filter(({ isKey }) => isKey).length) !== undefined
  if (before === undefined || after === undefined || !hasKey) return undefined
  const imageOf = (literals: readonly string[] | null): Image =>
    literals?.filter((_, at) => successors[at] !== undefined).join() ?? null
  return {
    table: String(row['relation']),
    key,
    before: imageOf(before),
    after: imageOf(after),
    isInexact: columns.some(({ type }) => type === 'json'),
    position,
    columns,
    hasGuessedColumns,
  }
}
