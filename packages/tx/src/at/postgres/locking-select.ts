import { messageOf } from '@lockstep/process/async'
import { textBytes } from '@lockstep/process/validation'
import type { Node, ParseResult, SelectStmt } from 'libpg-query'
import { TxError } from '../../core/tx-error.ts'

/** A table in a statement, with its name as the statement has it. */
interface TableInStatement {
  readonly schema: string | null
  readonly name: string
  /** The name by which the statement refers to it. */
  readonly alias: string
}

/** A `SELECT … FOR UPDATE`. */
export interface LockingSelect {
  /** The offset of its first column. */
  readonly start: number
  readonly tables: readonly TableInStatement[]
}

/** Most statements lock nothing and need no parser. */
const mayLock = (sql: string): boolean => /\bfor\b/i.test(sql) && /\b(?:update|share)\b/i.test(sql)

/**
 * Loads PostgreSQL's parser. It is 1.8 MB, so applications without AT do not load it.
 *
 * @throws {TxError} `invalid-option` if it is missing, as in a bundle.
 */
export async function loadParser(): Promise<(sql: string) => Promise<ParseResult>> {
  try {
    const { loadModule, parse } = await import('libpg-query')
    await loadModule()
    return parse
  } catch (cause) {
    const text = `AT in PostgreSQL needs the package libpg-query, which reads a WebAssembly file from its own folder. In a bundler, mark libpg-query as external, and install it beside the bundle. Loading it failed: ${messageOf(cause)}`
    throw new TxError('invalid-option', text, { cause })
  }
}

/**
 * Finds out whether a statement reads rows and locks them. A statement that writes needs no check: the
 * triggers see each row.
 *
 * @throws {TxError} `cannot-undo` if the statement locks rows where they cannot be checked.
 */
export async function lockingSelectIn(sql: string): Promise<LockingSelect | undefined> {
  if (!mayLock(sql)) return undefined
  const parse = await loadParser()
  // The database rejects whatever the parser rejects, with its own error.
  const { stmts = [] } = await parse(sql).catch(() => ({ stmts: [] }))
  const selects = stmts.flatMap(({ stmt }) =>
    stmt !== undefined && 'SelectStmt' in stmt ? [stmt.SelectStmt] : [],
  )
  const [select] = selects
  const clauses = selects.reduce((sum, one) => sum + lockingClausesIn(one), 0)
  if (select === undefined || clauses === 0) return undefined
  if (stmts.length > 1 || clauses > 1 || select.lockingClause === undefined) {
    const text = 'FOR UPDATE must belong to the outermost SELECT of a single statement'
    throw new TxError('cannot-undo', text)
  }
  const start = indexOfByte(sql, firstColumnOf(select))
  return {
    start,
    tables: lockedTablesOf(select),
  }
}

/** Counts the locking clauses of a statement and of everything inside of it. */
function lockingClausesIn(tree: unknown): number {
  if (typeof tree !== 'object' || tree === null) return 0
  const inside = Object.values(tree).reduce((sum: number, one) => sum + lockingClausesIn(one), 0)
  return inside + ('lockingClause' in tree ? 1 : 0)
}

function firstColumnOf({ targetList = [] }: SelectStmt): number {
  const [first] = targetList
  return first !== undefined && 'ResTarget' in first ? (first.ResTarget.location ?? 0) : 0
}

/** `FOR UPDATE OF` locks only the tables that it names. */
function lockedTablesOf({
  fromClause = [],
  lockingClause = [],
}: SelectStmt): readonly TableInStatement[] {
  const lists = lockingClause.map((one) =>
    'LockingClause' in one ? one.LockingClause.lockedRels?.flatMap(tablesIn) : undefined,
  )
  return fromClause
    .flatMap(tablesIn)
    .filter(({ alias }) => lists.some((list) => list?.some(({ name }) => name === alias) ?? true))
}

function tablesIn(node: Node): readonly TableInStatement[] {
  if ('JoinExpr' in node) {
    const { larg, rarg } = node.JoinExpr
    return [larg, rarg].flatMap((side) => (side === undefined ? [] : tablesIn(side)))
  }
  if (!('RangeVar' in node)) return []
  const { schemaname = null, relname = '', alias } = node.RangeVar
  return [{ schema: schemaname, name: relname, alias: alias?.aliasname ?? relname }]
}

/** Converts a UTF-8 byte offset to a string index. */
function indexOfByte(text: string, byte: number): number {
  let index = 0
  let bytes = 0
  for (const character of text) {
    if (bytes >= byte) break
    bytes += textBytes(character)
    index += character.length
  }
  return index
}
