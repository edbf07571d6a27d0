/** What a statement has recorded, and whether another branch has locked that, in one round trip. */
import { TxError } from '../../core/tx-error.ts'
import type { Markers } from '../../local/markers.ts'
import type { Statement } from '../../local/port.ts'
import { bytesMax, rowsMax } from '../row-change.ts'
import type { Engine } from './engine.ts'

/** The undo records of a branch after a position, which are those of its latest statement. */
interface Latest {
  readonly branch: string
  readonly after: number
}

interface Schema {
  readonly engine: Engine
  readonly markers: Markers
}

/** What a statement has recorded. */
export interface Summary {
  readonly count: number
  readonly bytes: number
  /** That of the last record. */
  readonly position: number
  /** One of the changed rows, named as `Conflict.row` is. */
  readonly firstRow: string
  readonly hasDeleted: boolean
  /** The most bytes that an image may have, if one has more. */
  readonly exceededRoom: string | undefined
  /** Whether another branch has changed one of these rows. */
  readonly isLocked: boolean
  readonly insertId: bigint
  /** The state of the branch's marker, which is locked now. */
  readonly marker: unknown
}

/** A row that another branch has changed. */
interface Conflict {
  readonly holder: string
  readonly table: string
  readonly key: string
  readonly row: string
}

/** The database keeps our rows locked. So every other undo record of these rows is committed, and visible. */
const conflictsIn = (engine: Engine): string => `from lockstep_change own
join lockstep_change other on other.relation = own.relation and other.row_key = own.row_key
where own.branch = ? and own.position > ? and other.branch <> own.branch
  and ${engine.isUndecided?.('other.branch') ?? '1 = 1'} limit 1`

/** It names no table of the application, so a connection prepares it only once. */
const queryOf = ({ engine, markers }: Schema): string => `
select count(*) as count, max(position) as position, ${engine.imageBytesMax} as room,
  sum(coalesce(length(image_before), 0) + coalesce(length(image_after), 0)) as bytes,
  sum(length(image_before) not between 1 and ${engine.imageBytesMax}
    or length(image_after) not between 1 and ${engine.imageBytesMax}) as misfits,
  ${engine.insertId} as insert_id, sum(image_after is null) as deleted,
  min(relation) as first_table, min(row_key) as first_key,
  ${markers.lockingExpression} as marker, (select 1 ${conflictsIn(engine)}) as is_locked
from lockstep_change where branch = ? and position > ? limit 1`

/** The name of a row's queue. */
export const rowName = (table: unknown, key: unknown): string => `${String(key)} ${String(table)}`

export async function summaryOf(
  run: Statement,
  schema: Schema,
  { branch, after }: Latest,
): Promise<Summary> {
  const values = [branch, branch, after, branch, after]
  const [row = {}] = await (run.prepared ?? run)(queryOf(schema), values)
  return {
    count: Number(row['count']),
    bytes: Number(row['bytes']),
    position: Number(row['position']),
    firstRow: rowName(row['first_table'], row['first_key']),
    hasDeleted: Number(row['deleted']) > 0,
    exceededRoom: Number(row['misfits']) > 0 ? String(row['room']) : undefined,
    isLocked: row['is_locked'] !== null,
    insertId: BigInt(String(row['insert_id'])),
    marker: row['marker'],
  }
}

/** `undefined` if no other branch has changed one of the latest statement's rows. */
export async function conflictOf(
  run: Statement,
  engine: Engine,
  { branch, after }: Latest,
): Promise<Conflict | undefined> {
  const sql = `select other.branch, other.relation, other.row_key ${conflictsIn(engine)}`
  const [conflict] = await run(sql, [branch, after])
  const [holder, table = '', key = ''] = Object.values(conflict ?? {}).map(String)
  return holder === undefined ? undefined : { holder, table, key, row: rowName(table, key) }
}

/**
 * `earlier` is what the branch has recorded before.
 *
 * @throws {TxError} `cannot-undo`.
 */
export function refuseOversized(
  { count, exceededRoom, ...added }: Summary,
  earlier: { readonly rows: number; readonly bytes: number },
): void {
  if (exceededRoom !== undefined) {
    const text = `the image of a row takes twice its size, and may have ${exceededRoom} bytes. Move large values to a table of their own, or raise the server's max_allowed_packet`
    throw new TxError('cannot-undo', text)
  }
  const [rows, bytes] = [earlier.rows + count, earlier.bytes + added.bytes]
  if (rows <= rowsMax && bytes <= bytesMax) return
  const limits = `${rowsMax} rows with ${bytesMax} bytes`
  const text = `the transaction changes ${rows} rows with ${bytes} bytes, and may change ${limits}`
  throw new TxError('cannot-undo', text)
}
