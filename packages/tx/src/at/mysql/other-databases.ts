/**
 * Finds the views and routines through which a statement may change another database, where no trigger
 * records it. It scans their definitions for words, and includes one if in doubt.
 */
import type { Statement } from '../../local/port.ts'
import type { Outline, Paths, Routine } from '../autocommit/engine.ts'
import { maskSql } from '../../local/masked-sql.ts'
import { nameCharacter, type NameKey, type Names } from '../autocommit/names.ts'
import { mentions, name, unquoted } from '../autocommit/statement-reach.ts'
import { isSameName } from './names.ts'

interface Definition extends Routine {
  /** `undefined` if the user may not read it. */
  readonly text: string | undefined
  readonly kind: 'view' | 'routine' | 'reading routine'
}

const viewsWhere = (condition: string): string => `
select table_schema as home, table_name as name, view_definition as text, 'view' as kind
from information_schema.views where ${condition}`
const otherViews = viewsWhere(
  `not ${isSameName('table_schema', 'database()')} and binary table_schema not in ('mysql', 'sys')`,
)
const definitions = `${viewsWhere('table_schema = database()')}
union all
select routine_schema, routine_name, routine_definition,
  if(sql_data_access in ('NO SQL', 'READS SQL DATA'), 'reading routine', 'routine')
from information_schema.routines where binary routine_schema not in ('mysql', 'sys')`
const databases = 'select schema_name as name from information_schema.schemata'

const writing = /\b(?:insert|replace|update|delete)\b(?!\s*\()/i
const dynamic = /\b(?:prepare|execute)\b/i
/** A qualifier, with the word before it if a table or routine follows that word. */
const qualifier = new RegExp(
  `(?:\\b(from|join|into|update|insert|replace|ignore|call)\\b[\\s(]*)?(?<!${nameCharacter}|")(${name})\\s*\\.`,
  'dgiu',
)

/** The database's own views and routines, and the paths to others. */
export async function readDefinitions(
  run: Statement,
  { database, key }: Names,
): Promise<Pick<Outline, 'definitions' | 'crossDatabasePaths'>> {
  const all = await read(run, definitions, key)
  if (all.length === 0) return { definitions: [] }
  const known = new Set((await run(databases)).map((row) => key(String(row['name']))))
  const namesAnother = (text: string): boolean =>
    [...maskSql(text, 'mysql').matchAll(qualifier)].some(({ 1: keyword, indices = [] }) => {
      const named = key(unquoted(text.slice(...(indices[2] ?? [0, 0]))))
      return named !== database && (keyword !== undefined || known.has(named))
    })
  const own = all.filter(({ kind }) => kind === 'view')
  let callers: Promise<readonly Definition[]> | undefined
  const pathsOf = async (suspectsHidden: boolean): Promise<Paths> => {
    const views = withDependents(own, ({ text }) =>
      text === undefined ? suspectsHidden : namesAnother(text),
    )
    const routines = withDependents(all, ({ text, kind, database: schema }) => {
      if (kind === 'view') return false
      if (text === undefined) return suspectsHidden && kind === 'routine'
      if (dynamic.test(maskSql(text, 'mysql'))) return true
      const reaches = (): boolean =>
        schema !== database ||
        namesAnother(text) ||
        views.some((view) => mentions(text, schema, view))
      return mayWrite({ kind, text }) && reaches()
    })
    // The server opens every view to list it. Those of other databases matter only as callers of such a routine.
    const outer = routines.length === 0 ? [] : await (callers ??= read(run, otherViews, key))
    return {
      views: views.map((view) => view.name),
      routines: withDependents([...all, ...outer], (one) => routines.includes(one)),
    }
  }
  const visible = await pathsOf(false)
  const hasHidden = all.some(({ text }) => text === undefined)
  return {
    definitions: all
      .filter((one) => one.database === database)
      .map((one) => ({ name: one.name, text: one.text, writes: mayWrite(one) })),
    crossDatabasePaths: { visible, possible: hasHidden ? await pathsOf(true) : visible },
  }
}

function mayWrite({ kind, text }: Pick<Definition, 'kind' | 'text'>): boolean {
  if (text === undefined || kind === 'view') return kind === 'routine'
  return writing.test(maskSql(text, 'mysql').replaceAll(/\bfor\s+update\b/gi, ''))
}

async function read(run: Statement, sql: string, key: NameKey): Promise<readonly Definition[]> {
  return (await run(sql)).map((row) => ({
    database: key(String(row['home'])),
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
