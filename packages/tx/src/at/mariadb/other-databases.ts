/**
 * Finds the views and routines through which a statement may change another database, where no trigger
 * records it. It scans their definitions for words, and includes one if in doubt.
 */
import type { Statement } from '../../local/port.ts'
import type { CrossDatabasePaths, Routine } from '../autocommit/engine.ts'
import { maskSql } from '../../local/masked-sql.ts'
import { mentions, name, unquoted } from '../autocommit/statement-reach.ts'

interface Definition extends Routine {
  /** `undefined` if the user may not read it. */
  readonly text: string | undefined
  readonly kind: 'view' | 'routine' | 'reading routine'
}

const viewsWhere = (condition: string): string => `
select table_schema as home, table_name as name, view_definition as text, 'view' as kind
from information_schema.views where ${condition}`
const otherViews = viewsWhere("table_schema not in (database(), 'mysql', 'sys')")
const definitions = `${viewsWhere('table_schema = database()')}
union all
select routine_schema, routine_name, routine_definition,
  if(sql_data_access in ('NO SQL', 'READS SQL DATA'), 'reading routine', 'routine')
from information_schema.routines where routine_schema not in ('mysql', 'sys')`
const databases = `select schema_name as name, schema_name = database() as own
from information_schema.schemata`

const writing = /\b(?:insert|replace|update|delete)\b(?!\s*\()/i
const dynamic = /\b(?:prepare|execute)\b/i
/** A qualifier, with the word before it if a table or routine follows that word. */
const qualifier = new RegExp(
  `(?:\\b(from|join|into|update|insert|replace|ignore|call)\\b[\\s(]*)?(?<![\\p{L}\\p{N}_$"])(${name})\\s*\\.`,
  'dgiu',
)

/** `quotes` finds strings, quoted names and comments. */
export async function findCrossDatabasePaths(
  run: Statement,
  quotes: RegExp,
): Promise<CrossDatabasePaths> {
  const all = await read(run, definitions)
  if (all.length === 0) return { database: '', views: [], routines: [] }
  const visible = await run(databases)
  const database = String(visible.find(({ own }) => Number(own) === 1)?.['name'])
  const known = new Set(visible.map((row) => String(row['name']).toLowerCase()))
  const namesAnother = (text: string): boolean =>
    [...maskSql(text, quotes).matchAll(qualifier)].some(({ 1: keyword, indices = [] }) => {
      const named = unquoted(text.slice(...(indices[2] ?? [0, 0]))).toLowerCase()
      return named !== database.toLowerCase() && (keyword !== undefined || known.has(named))
    })
  const own = all.filter(({ kind }) => kind === 'view')
  const views = withDependents(own, ({ text }) => text === undefined || namesAnother(text))
  const routines = withDependents(all, ({ text, kind, database: schema }) => {
    if (kind === 'view') return false
    if (text === undefined) return kind === 'routine'
    const masked = maskSql(text, quotes).replaceAll(/\bfor\s+update\b/gi, '')
    if (dynamic.test(masked)) return true
    const reaches = (): boolean =>
      schema !== database ||
      namesAnother(text) ||
      views.some((view) => mentions(text, schema, view))
    return writing.test(masked) && reaches()
  })
  // The server opens every view to list it. Those of other databases matter only as callers of such a routine.
  const callers = routines.length === 0 ? [] : await read(run, otherViews)
  return {
    database,
    views: views.map((view) => view.name),
    routines: withDependents([...all, ...callers], (one) => routines.includes(one)),
  }
}

async function read(run: Statement, sql: string): Promise<readonly Definition[]> {
  return (await run(sql)).map((row) => ({
    database: String(row['home']),
    name: String(row['name']),
    text: typeof row['text'] === 'string' && row['text'] !== '' ? row['text'] : undefined,
    kind: row['kind'] as Definition['kind'],
  }))
}

/** The definitions that match, and all that refer to them, transitively. */
function withDependents(
  all: readonly Definition[],
  has: (definition: Definition) => boolean,
): readonly Definition[] {
  const found = new Set(all.filter(has))
  // A loop over a set also visits what is added during it.
  for (const used of found)
    for (const user of all)
      if (!found.has(user) && mentions(user.text ?? '', user.database, used)) found.add(user)
  return [...found]
}
