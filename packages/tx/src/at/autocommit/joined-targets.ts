/** Finds the tables that a multi-table UPDATE or DELETE changes. A table that it only reads may be anywhere. */
import type { SqlDialect } from '@lockstep/drivers'
import { withoutBrackets } from '../../local/masked-sql.ts'
import type { Table } from './engine.ts'
import type { Names } from './names.ts'
import { maskChange, name, type Target, unquoted } from './statement-reach.ts'

/** A qualified name, and its alias if it is a table. */
interface Path {
  readonly names: readonly string[]
  readonly alias: string | undefined
}

type Span = readonly [start: number, end: number]

const dot = '\\s*\\.\\s*'
const path = `(${name})(?:${dot}(${name}))?(?:${dot}(${name}))?`
const clause =
  'join|inner|cross|left|right|natural|straight_join|on|using|use|ignore|force|for|set|where'
const alias = `(?:\\s+partition\\s*\\([^)]*\\))?(?:\\s*(?:\\bas\\b\\s*)?(?!(?:${clause})\\b)(${name}))?`
const tablePath = new RegExp(`(?<=^|[,(]|\\bjoin|\\bstraight_join)\\s*${path}${alias}`, 'dgiu')
const listedPath = new RegExp(`(?<=^|,)\\s*${path}`, 'dgiu')

const end = '(?=\\b(?:where|returning)\\b|$)'
const modifiers = '(?:\\s+(?:low_priority|quick|ignore)\\b)*'
const forms = [
  `^\\s*update${modifiers}(?<tables>.*?)\\bset\\b(?<columns>.*?)${end}`,
  `^\\s*delete${modifiers}\\s+from\\b(?<deleted>.*?)\\busing\\b(?<tables>.*?)${end}`,
  `^\\s*delete${modifiers}(?<deleted>.*?)\\bfrom\\b(?<tables>.*?)${end}`,
].map((form) => new RegExp(form, 'dis'))

/** The tables that the statement may change. */
export function joinedTargetsOf(
  sql: string,
  dialect: SqlDialect,
  {
    tables: own,
    names: { database, key },
  }: { readonly tables: readonly Table[]; readonly names: Names },
): readonly Target[] {
  const masked = maskChange(sql, dialect)
  const outer = withoutBrackets(masked)
  const spans = forms.map((form) => form.exec(outer)?.indices?.groups).find(Boolean)
  if (spans === undefined) return []
  const pathsIn = (text: string, pattern: RegExp, [start, stop]: Span = [0, 0]): readonly Path[] =>
    Array.from(text.slice(start, stop).matchAll(pattern), ({ indices = [] }) => {
      const [first, second, third, called] = [1, 2, 3, 4].map((group) => {
        const [from, to] = indices[group] ?? []
        return from === undefined ? undefined : unquoted(sql.slice(start + from, start + (to ?? 0)))
      })
      return { names: [first, second, third].filter((one) => one !== undefined), alias: called }
    })
  const tables = pathsIn(masked, tablePath, spans['tables'])
  const isSame = (one = '', other = ''): boolean => key(one) === key(other)
  const joined = tables.filter(({ names }) => isSame(names.at(-2) ?? database, database))
  // The case of a column never counts.
  const isOwnColumn = (column: string): boolean =>
    own.some(
      (table) =>
        joined.some(({ names }) => isSame(names.at(-1), table.name)) &&
        table.columns.some((one) => one.name.toLowerCase() === column.toLowerCase()),
    )
  // A column without its table belongs to the only table that has it.
  const changed = [
    ...pathsIn(outer, listedPath, spans['deleted']).map(({ names }) => names),
    ...pathsIn(outer, listedPath, spans['columns']).flatMap(({ names }) => {
      if (names.length > 1) return [names.slice(0, -1)]
      return isOwnColumn(names[0] ?? '') ? [] : tables.map((table) => table.names)
    }),
  ]
  return changed
    .flatMap((names) => {
      if (names.length > 1) return [names]
      const matches = tables.filter((table) => isSame(table.alias ?? table.names.at(-1), names[0]))
      return matches.length === 0 ? [names] : matches.map((table) => table.names)
    })
    .map((names) => ({ database: names.at(-2), table: names.at(-1) ?? '' }))
}
