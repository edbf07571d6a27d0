/** Tells which tables a statement may change, where no trigger would. */
import { TxError } from '../../core/tx-error.ts'
import { bareOf } from './locking-read.ts'
import type { Catalog } from './triggers.ts'

/** The first table that a statement changes, without quotes. */
export interface Target {
  readonly database: string | undefined
  readonly table: string
}

export const name = '[\\p{L}\\p{N}_$]+|"+'
const modifier = 'low_priority|high_priority|delayed|quick|ignore|into|from|or\\s+\\w+'
const target = new RegExp(
  `^\\s*(?:insert|replace|update|delete)\\b(?:\\s+(?:${modifier})\\b)*\\s*(${name})(?:\\s*\\.\\s*(${name}))?`,
  'diu',
)

/** `undefined` for a statement that begins otherwise, such as a `select`. */
export function targetOf(sql: string, quotes: RegExp): Target | undefined {
  const [, ...places] = target.exec(bareOf(sql, quotes))?.indices ?? []
  const [first, second] = Array.from(places, (place) => place && unquoted(sql.slice(...place)))
  if (first === undefined) return undefined
  return second === undefined
    ? { database: undefined, table: first }
    : { database: first, table: second }
}

export function unquoted(text: string): string {
  const [quote = ''] = text
  return /["'`[]/.test(quote) ? text.slice(1, -1).replaceAll(quote + quote, quote) : text
}

/**
 * Refuses a statement that has the name of a table without fitting triggers anywhere, even in a string.
 *
 * @throws {TxError} `cannot-undo`.
 */
export function checkWatched(sql: string, { unwatched }: Catalog): void {
  if (unwatched.size === 0) return
  const wordsIn = (text: string): readonly string[] =>
    text.toLowerCase().match(/[\p{L}\p{N}_$]+/gu) ?? []
  const words = new Set(wordsIn(sql))
  for (const [way, table] of unwatched)
    if (wordsIn(way).every((word) => words.has(word)))
      throw new TxError('cannot-undo', `the table ${table} is new or has changed. Call enable()`)
}
