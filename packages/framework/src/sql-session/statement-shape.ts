import type { SqlDialect } from '@lockstep/drivers'
import type { MappedStatement } from './mapped-statement.ts'
import { codeOf } from './sql-code.ts'
import { SqlSessionError } from './sql-session-error.ts'

/** What the text of a statement says about it. */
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

const known = new WeakMap<object, Map<SqlDialect | undefined, StatementShape>>()

/**
 * Reads a statement, once for each dialect. A data source of the program's own may not name its dialect.
 *
 * @throws {SqlSessionError} `invalid-mapping` if the database would silently do something else.
 */
export function shapeOf(
  statement: MappedStatement<never>,
  dialect: SqlDialect | undefined,
): StatementShape {
  const shapes = known.get(statement) ?? new Map<SqlDialect | undefined, StatementShape>()
  const shape = shapes.get(dialect) ?? read(statement, dialect)
  known.set(statement, shapes.set(dialect, shape))
  return shape
}

function read(
  { id, texts }: MappedStatement<never>,
  dialect: SqlDialect | undefined,
): StatementShape {
  const code = codeOf(texts.join('?'), dialect ?? 'sqlite')
  let at = -1
  const places = texts.slice(0, -1).map((text) => (at += text.length + 1))
  // MySQL would give each later value to the parameter before.
  const hidden = places.findIndex((place) => code[place] !== '?')
  if (dialect !== undefined && hidden >= 0) {
    const message = `${id}: parameter ${hidden + 1} is in a comment or in quotes, where the database does not see it; remove it, or join texts with concat() or ||`
    throw new SqlSessionError('invalid-mapping', message)
  }
  if (dialect === 'sqlite' && /;[\s;]*[^\s;]/.test(code) && !trigger.test(code)) {
    const message = `${id} has several statements, and SQLite would run only the first; define each one on its own`
    throw new SqlSessionError('invalid-mapping', message)
  }
  const isList = places.map(
    (place, index) =>
      /\bin\s*\(\s*$/i.test(code.slice(places[index - 1] ?? 0, place)) &&
      /^\s*\)/.test(code.slice(place + 1, places[index + 1])),
  )
  return { writes: writing.test(code), locks: locking.test(code), isList }
}
