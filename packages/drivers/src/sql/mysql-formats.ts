import { platform } from '@lockstep/process/internal'
import type { Row, SqlResult } from './port.ts'

/** Rows or a header, and the descriptions of the columns. */
export type MysqlReply = readonly [result: unknown, ...rest: unknown[]]

/** The result of a statement without rows. */
interface Header {
  readonly affectedRows: number
  /** A string if a number would lose precision. */
  readonly insertId: number | string
  readonly info?: string
  readonly serverStatus?: number
}

interface Field {
  readonly name: string
  readonly table: string
}

/** Keeps the rows in the client's format. */
export function resultOf(reply: MysqlReply): SqlResult {
  const parts = partsOf(reply)
  if (parts !== undefined) return joined(parts.map(resultOf))
  const [result] = reply
  if (Array.isArray(result)) return { rows: result, insertId: '', changed: result.length }
  const { affectedRows, insertId, info = '' } = result as Header
  // Without the client's flag FOUND_ROWS, `affectedRows` leaves out the rows that kept their values.
  const [, matched = affectedRows] = /^Rows matched: (\d+)/.exec(info) ?? []
  return { rows: [], insertId: String(insertId), changed: Number(matched) }
}

/** The client reads an insert ID as signed, so the key of a `BIGINT UNSIGNED` can come out negative. */
export function withUnsignedId(result: SqlResult): SqlResult {
  if (!result.insertId.startsWith('-')) return result
  return { ...result, insertId: String(BigInt.asUintN(64, BigInt(result.insertId))) }
}

/** The reply to the call of a procedure has a result for each of its selects, and then a header. */
function partsOf([results, fields]: MysqlReply): readonly MysqlReply[] | undefined {
  const isNested = (one: unknown): boolean => one === undefined || Array.isArray(one)
  if (!Array.isArray(results) || !Array.isArray(fields) || !fields.some(isNested)) return undefined
  return results.map((result: unknown, index) => [result, fields[index]])
}

function joined(results: readonly SqlResult[]): SqlResult {
  return { ...(results.at(-1) as SqlResult), rows: results.flatMap(({ rows }) => rows) }
}

/** The bits of a header's status. */
const [inTransaction, autocommitOn] = [1, 2]

/** Whether the session waits for a commit after this statement. A reply with rows does not tell. */
export function leavesTransaction([result]: MysqlReply): boolean {
  const { serverStatus = autocommitOn } = result as Header
  return (serverStatus & (inTransaction | autocommitOn)) !== autocommitOn
}

/** Whether a statement has committed by itself. A reply with rows does not tell. */
export function isAutocommitted(reply: MysqlReply): boolean {
  return !Array.isArray(reply[0]) && !leavesTransaction(reply)
}

/** The rows by column name, whatever the client's `rowsAsArray` and `nestTables` are. */
export function plainResult(reply: MysqlReply): SqlResult {
  const parts = partsOf(reply)
  if (parts !== undefined) return joined(parts.map(plainResult))
  const [rows, fields] = reply
  if (!Array.isArray(rows)) return resultOf(reply)
  const plain = Array.isArray(fields) ? rows.map((row: Row) => plainRow(row, fields)) : rows
  return { rows: plain, insertId: '', changed: 0 }
}

function plainRow(row: Row, fields: readonly Field[]): Row {
  const values: readonly unknown[] = Array.isArray(row) ? row : Object.values(row)
  const valueOf = ({ name, table }: Field, index: number): unknown => {
    const nested = row[table]
    if (isNestedRow(nested) && name in nested) return nested[name]
    return !Array.isArray(row) && name in row ? row[name] : values[index]
  }
  return Object.fromEntries(fields.map((field, index) => [field.name, valueOf(field, index)]))
}

function isNestedRow(value: unknown): value is Row {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value)
}

/**
 * A value for `query`, which writes it into the statement. The client escapes with backslashes, which
 * `NO_BACKSLASH_ESCAPES` takes literally, and encodes in the connection's character set, which may lack a
 * character. A hexadecimal literal depends on neither.
 */
export function safeValue(value: string): string | { toSqlString(): string } {
  return /[^ -~]|['"\\]/.test(value) ? { toSqlString: () => hexLiteral(value) } : value
}

/** A literal that neither the `sql_mode` nor the connection's character set changes. */
export function hexLiteral(value: string): string {
  const bytes = new platform.TextEncoder().encode(value)
  const digits = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
  return `_utf8mb4 x'${digits}'`
}
