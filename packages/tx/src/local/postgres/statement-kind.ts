import { textBytes } from '@lockstep/process/validation'
import type { ScanToken } from 'libpg-query'
import { asciiLowercase } from '../ascii-lowercase.ts'

/** A class of statements, recognized by their first word. */
export interface StatementKind {
  /** Finds such a word anywhere in a string. */
  readonly word: RegExp
  /** Matches the statements that begin with such a word, but are of another kind. */
  readonly unless: RegExp
}

/** Tokenizes SQL as the server does. */
export interface FindStatement {
  /** Returns the first word of the first statement of this kind, if the text has one. */
  (sql: string, kind: StatementKind): string | undefined
  /** The words and quoted names outside of values and comments, spelled as in the catalog. */
  names(sql: string): readonly string[]
}

/** A comment, or a semicolon that more text follows. Any other SQL is one bare statement. */
const needsScanner = /--|\/\*|;\s*\S/

/** The library writes broken JSON for a token that has one of these. */
const controls = /(?![\n\r])\p{Cc}/gu

let loading: Promise<FindStatement> | undefined

/** Loads the scanner of PostgreSQL, once. Its parser would run out of stack on a deep expression. */
export function statementFinder(): Promise<FindStatement> {
  return (loading ??= load())
}

async function load(): Promise<FindStatement> {
  const { loadModule, scanSync } = await import('libpg-query')
  await loadModule()
  const tokensIn = (sql: string): readonly ScanToken[] | undefined => {
    try {
      return scanSync(sql.replace(controls, ' ')).tokens
    } catch {
      // The database rejects whatever the scanner rejects, with its own error.
      return undefined
    }
  }
  const statementsIn = (sql: string): readonly string[] =>
    (needsScanner.test(sql) ? tokensIn(sql)?.map(outlineOf).join('').split(';') : undefined) ?? [
      sql,
    ]
  const find = (sql: string, { word, unless }: StatementKind): string | undefined => {
    if (!word.test(sql)) return undefined
    for (const statement of statementsIn(sql).map((one) => one.trimStart())) {
      const found = word.exec(statement)
      if (found?.index === 0 && !unless.test(statement)) return found[0]
    }
    return undefined
  }
  return Object.assign(find, {
    names: (sql: string) => tokensIn(sql)?.flatMap(nameOf).map(truncated) ?? [],
  })
}

function nameOf({ text, tokenName, keywordKind }: ScanToken): readonly string[] {
  if (tokenName !== 'IDENT' && keywordKind === 0) return []
  if (text.startsWith('"')) return [text.slice(1, -1).replaceAll('""', '"')]
  return [asciiLowercase(text)]
}

/** The server cuts a longer name after its last whole character. */
export const nameBytesMax = 63

function truncated(name: string): string {
  const characters = Array.from(name.slice(0, nameBytesMax + 1))
  while (textBytes(characters.join('')) > nameBytesMax) characters.pop()
  return characters.join('')
}

/** Keeps keywords and semicolons. Every identifier, literal and operator becomes the same word. */
function outlineOf({ text, tokenName, keywordKind }: ScanToken): string {
  if (tokenName.endsWith('_COMMENT')) return ''
  return keywordKind > 0 || text === ';' ? `${text} ` : 'other '
}
