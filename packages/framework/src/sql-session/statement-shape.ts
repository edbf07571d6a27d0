import type { SqlDialect } from '@lockstep/drivers'
import { codeOf } from '@lockstep/drivers/internal'
import type { MappedStatement } from './mapped-statement.ts'
import { SqlSessionError } from './sql-session-error.ts'

/** The properties of a statement that follow from its SQL. */
export interface StatementShape {
  /** Whether it changes rows, as `insert … returning` does. */
  readonly writes: boolean
  /** Whether it locks the rows that it reads. */
  readonly locks: boolean
  /** For each parameter, whether it stands alone in `in (…)`. */
  readonly isList: readonly boolean[]
}

const writing =
  /(?:^|[();])\s*(?:(?:insert|replace|update)\b(?!\s*\()|delete\s+from\b|merge\s+into\b)/i
const locking = /\bfor\s+(?:no\s+key\s+|key\s+)?(?:update|share)\b|\block\s+in\s+share\s+mode\b/i
/** Only the body of a trigger has a semicolon within one statement. */
const trigger = /^\s*create\s+(?:temp\w*\s+)?trigger\b/i

const shapeCache = new WeakMap<object, Map<SqlDialect | undefined, StatementShape>>()

/**
 * Analyzes a statement, once for each dialect. A custom data source may not name its dialect.
 *
 * @throws {SqlSessionError} `invalid-mapping` if the database would silently do something else.
 */
export function shapeOf(
  statement: MappedStatement<never>,
  dialect: SqlDialect | undefined,
): StatementShape {
  const shapes = shapeCache.get(statement) ?? new Map<SqlDialect | undefined, StatementShape>()
  const shape = shapes.get(dialect) ?? analyze(statement, dialect)
  shapeCache.set(statement, shapes.set(dialect, shape))
  return shape
}

function analyze(
  { id, texts }: MappedStatement<never>,
  dialect: SqlDialect | undefined,
): StatementShape {
  const code = codeOf(texts.join('?'), dialect ?? 'sqlite')
  let at = -1
  const offsets = texts.slice(0, -1).map((text) => (at += text.length + 1))
  // MySQL would bind each later value to the wrong parameter.
  const hidden = offsets.findIndex((offset) => code[offset] !== '?')
  if (dialect !== undefined && hidden >= 0) {
    const message = `${id}: parameter ${hidden + 1} is in a comment or in quotes, where the database does not see it; remove it, or join strings with concat() or ||`
    throw new SqlSessionError('invalid-mapping', message)
  }
  if (dialect === 'sqlite' && /;[\s;]*[^\s;]/.test(code) && !trigger.test(code)) {
    const message = `${id} has several statements, and SQLite would run only the first; define each one on its own`
    throw new SqlSessionError('invalid-mapping', message)
  }
  const isList = offsets.map(
    (offset, index) =>
      /\bin\s*\(\s*$/i.test(code.slice(offsets[index - 1] ?? 0, offset)) &&
      /^\s*\)/.test(code.slice(offset + 1, offsets[index + 1])),
  )
  return { writes: writing.test(code), locks: locking.test(code), isList }
}
