/**
 * Extracts from a statement what the triggers cannot see: its kind, and the rows of a locking read.
 *
 * This is not a parser. Strings, comments and brackets are blanked out, and patterns read the rest. Every
 * statement that the patterns do not understand is refused.
 */
import type { SqlDialect } from '@lockstep/drivers'
import { TxError } from '../../core/tx-error.ts'
import { maskSql, withoutBrackets } from '../../local/masked-sql.ts'
import { findSelectClauses } from '../../local/select-clauses.ts'
import { name as anyName, unquoted } from './statement-reach.ts'

/** The parts of a `SELECT … FOR UPDATE`. */
export interface LockingRead {
  /** The statement without its `FOR UPDATE`. */
  readonly select: string
  /** What it does about a locked row. */
  readonly onLocked: 'wait' | 'nowait' | 'skip locked'
  /** False if it merges rows, so that it cannot return their keys. */
  readonly returnsRows: boolean
  /** The name by which it refers to its table. */
  readonly alias: string
  /** The name of the table, without quotes. */
  readonly table: string
  /** The table with its alias, as an `update` takes it. */
  readonly target: string
  /** With the word `where`, or empty. */
  readonly where: string
  /** The values of `where`. */
  readonly values: readonly unknown[]
}

const undoable = /^[\s(]*(?:select|insert|update|delete|replace|with)\b[^;]*(?:;\s*)?$/i
const locking = /\bfor\s+(?:update|share)\b|\block\s+in\s+share\s+mode\b/gi
const lockingClause =
  /^for\s+update(?:\s+of\s+[^\s,;]+)?(?:\s+(?:(nowait)|(skip)\s+locked))?[\s;]*$/i
const oneTable = new RegExp(
  `^\\s*(?<table>${anyName})(?:\\s+(?:as\\s+)?(?<alias>${anyName}))?\\s*$`,
  'diu',
)

/**
 * Checks a statement, and returns its parts if it is a locking read.
 *
 * @throws {TxError} `cannot-undo`.
 */
export function lockingReadIn(
  sql: string,
  values: unknown,
  dialect: SqlDialect,
): LockingRead | undefined {
  const masked = maskSql(sql, dialect)
  // Any comment that survives masking is an executable comment, which MariaDB would run.
  if (!undoable.test(masked) || masked.includes('/*')) {
    const text =
      'only a single SELECT, INSERT, UPDATE, DELETE or REPLACE can be undone. DDL and TRUNCATE have no undo'
    throw new TxError('cannot-undo', text)
  }
  const locks = masked.match(locking)?.length ?? 0
  if (locks === 0) return undefined
  const read = locks === 1 ? partsOf(sql, masked, values ?? []) : undefined
  if (read !== undefined) return read
  const text =
    "a locking read must be 'SELECT … FROM table … FOR UPDATE', with one table and a ? for each value. The table takes no database name or index hint, and SKIP LOCKED no aggregate"
  throw new TxError('cannot-undo', text)
}

/** `masked` is as long as `sql`, so their offsets match. */
function partsOf(sql: string, masked: string, values: unknown): LockingRead | undefined {
  const outer = withoutBrackets(masked)
  const clauses = findSelectClauses(masked)
  if (clauses === undefined || !/^\s*select\b/i.test(outer)) return undefined
  const { where, tail, locking: end, returnsRows } = clauses
  const [clause, nowait, skip] = lockingClause.exec(outer.slice(end)) ?? []
  if (clause === undefined || (skip !== undefined && !returnsRows)) return undefined
  const from = clauses.from + outer.slice(clauses.from).search(/(?<=\bfrom)\b/i)
  const unlessSkipping = nowait === undefined ? 'wait' : 'nowait'
  const { table, alias } = oneTable.exec(outer.slice(from, where))?.indices?.groups ?? {}
  const valuesBefore = (offset: number): number =>
    masked.slice(0, offset).match(/\?+/g)?.length ?? 0
  const isPositional =
    Array.isArray(values) && values.length === valuesBefore(end) && !/\?\d/.test(masked)
  if (table === undefined || !isPositional) return undefined
  const name = sql.slice(from).slice(...table)
  return {
    select: sql.slice(0, end),
    onLocked: skip === undefined ? unlessSkipping : 'skip locked',
    returnsRows,
    alias: sql.slice(from).slice(...(alias ?? table)),
    table: unquoted(name),
    target: alias === undefined ? name : `${name} as ${sql.slice(from).slice(...alias)}`,
    where: sql.slice(where, tail),
    values: values.slice(valuesBefore(where), valuesBefore(tail)),
  }
}
