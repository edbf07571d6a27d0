/** Tells what an expression depends on, and so whether it can be evaluated a second time. */
import type { Source } from './sources.ts'
import { isAlike, isSubquery, splitAt, type Token, type Tokens } from './tokens.ts'
import type { Shape, ShapeColumn } from './undo-log.ts'

export type Shapes = ReadonlyMap<Source, Shape>

/** The keywords, types and functions before a parenthesis that have no effect, and read no state of a connection. */
export const harmless: ReadonlySet<string> = new Set(
  `and or not in any all some exists between like when then else case select from where on join using as by row values
  cast convert char varchar binary decimal numeric datetime timestamp date time interval coalesce ifnull nullif if iif
  abs mod round floor ceil least greatest min max sum count avg lower upper trim concat length char_length substr
  substring left right hex unhex decode encode convert_to md5 sha2 uuid_to_bin find_in_set now current_timestamp
  curdate current_date date_format to_char date_add date_sub date_trunc extract year month day unix_timestamp from_unixtime json_extract unnest`.split(
    /\s+/,
  ),
)
const unrepeatable = /^(?:@|next|for|lock|rowid|_rowid_?|oid|ctid|xmin|default|\(|\))$/
const stateful =
  /^(?:rand(?:om)?|sleep|benchmark|last_insert_\w+|connection_id|found_rows|row_count|(?:next|curr|last|set)val|set_config|\w+_lock|pg_\w+)$/
const clock = /^(?:now|curdate|current_date|current_timestamp)$/
const logical = /^(?:or|xor|not|is|in|like|between|any|all|some|collate|as|distinct|[<>=!&|]+)$/

export interface Mention {
  readonly source: Source
  readonly column: ShapeColumn
}

/** The column that a token names in a filter of `source`. */
function mentionOf(
  { type, parts }: Token,
  { scopes }: Source,
  shapes: Shapes,
): Mention | undefined {
  if (type !== 'name') return undefined
  for (const source of scopes.flat()) {
    if (parts.length > 1 && !isAlike(parts.at(-2), source.alias)) continue
    const column = shapes.get(source)?.columns.find(({ name }) => isAlike(name, parts.at(-1)))
    if (column !== undefined) return { source, column }
  }
  return undefined
}

/** All tokens outside of subqueries, and a group for each of those. */
export function leavesOf(tokens: Tokens): Tokens {
  return tokens.flatMap((one) =>
    one.type === 'group' && !isSubquery(one) ? leavesOf(one.children) : one,
  )
}

export function mentionsIn(tokens: Tokens, source: Source, shapes: Shapes): readonly Mention[] {
  return leavesOf(tokens).flatMap((one) => mentionOf(one, source, shapes) ?? [])
}

export function isRepeatable(tokens: Tokens): boolean {
  return tokens.every(({ type, word, children }, at) => {
    const isCall = type === 'name' && tokens[at + 1]?.type === 'group'
    return isCall ? harmless.has(word) : !unrepeatable.test(word) && isRepeatable(children)
  })
}

/** Whether an expression is free of variables and of the server's functions that depend on a connection or on chance. */
export function isStateless(tokens: Tokens): boolean {
  return tokens.every(({ word, children }, at) => {
    const isCall = tokens[at + 1]?.type === 'group'
    return !unrepeatable.test(word) && !(isCall && stateful.test(word)) && isStateless(children)
  })
}

/** Whether an expression is one value, the same for each row. */
export function isConstant(tokens: Tokens, source: Source, shapes: Shapes): boolean {
  const leaves = leavesOf(tokens)
  return (
    leaves.some(
      ({ type, word }) => type === 'literal' || type === 'parameter' || clock.test(word),
    ) &&
    isRepeatable(tokens) &&
    !tokens.some(({ word }) => logical.test(word)) &&
    !leaves.some(
      (one) => one.type === 'group' || one.parts.length > 1 || mentionOf(one, source, shapes),
    )
  )
}

/** The column of `source` in a filter of the form `column = constant`. */
export function equatedBy(filter: Tokens, source: Source, shapes: Shapes): string | undefined {
  const [[name, ...more] = [], value = [], ...rest] = splitAt(filter, '=')
  const mention =
    name && more.length + rest.length === 0 ? mentionOf(name, source, shapes) : undefined
  return mention?.source === source && isConstant(value, source, shapes)
    ? mention.column.name
    : undefined
}
