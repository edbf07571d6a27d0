import type { ScanToken } from 'libpg-query'

/** Statements that are known by their first word. */
export interface StatementKind {
  /** Finds such a word anywhere in a text. */
  readonly word: RegExp
  /** Matches the statements that begin with such a word, but are of another kind. */
  readonly unless: RegExp
}

/** Returns the first word of the first statement of this kind in a text, if the text has one. */
export type FindStatement = (sql: string, kind: StatementKind) => string | undefined

/** A comment, or a semicolon that more text follows. Other texts are one bare statement. */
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
  const statementsIn = (sql: string): readonly string[] => {
    if (!needsScanner.test(sql)) return [sql]
    try {
      return scanSync(sql.replace(controls, ' ')).tokens.map(outlineOf).join('').split(';')
    } catch {
      // What the scanner refuses, the database refuses too, and says why.
      return [sql]
    }
  }
  return (sql, { word, unless }) => {
    if (!word.test(sql)) return undefined
    for (const statement of statementsIn(sql).map((one) => one.trimStart())) {
      const found = word.exec(statement)
      if (found?.index === 0 && !unless.test(statement)) return found[0]
    }
    return undefined
  }
}

/** Keeps keywords and semicolons. Every name, value and sign becomes the same word. */
function outlineOf({ text, tokenName, keywordKind }: ScanToken): string {
  if (tokenName.endsWith('_COMMENT')) return ''
  return keywordKind > 0 || text === ';' ? `${text} ` : 'other '
}
