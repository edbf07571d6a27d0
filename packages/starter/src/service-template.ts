import { codeOf } from '@lockstep/drivers/internal'
import {
  type RowBounds,
  type SelectStatement,
  type SqlResult,
  type SqlSessionFactory,
  SqlSessionTemplate,
  type UpdateStatement,
} from '@lockstep/framework/sql-session'
import type { OnlyConnection } from './only-connection.ts'
import { isBesideCaller, note } from './transaction-scope.ts'

/** A service's template, which tells the transaction's scope of its reads and writes. */
export class ServiceTemplate extends SqlSessionTemplate {
  readonly #connection: OnlyConnection

  constructor(factory: SqlSessionFactory, connection: OnlyConnection) {
    super(factory)
    this.#connection = connection
  }

  override selectList<P, R>(
    statement: SelectStatement<P, R>,
    parameters: P,
    bounds?: RowBounds,
  ): Promise<readonly R[]> {
    noteSelect(statement)
    return this.#send(() => super.selectList(statement, parameters, bounds))
  }

  override selectOne<P, R>(
    statement: SelectStatement<P, R>,
    parameters: P,
  ): Promise<R | undefined> {
    noteSelect(statement)
    return this.#send(() => super.selectOne(statement, parameters))
  }

  override update<P>(statement: UpdateStatement<P>, parameters: P): Promise<SqlResult> {
    note('mayHaveWritten')
    return this.#send(() => super.update(statement, parameters))
  }

  #send<R>(statement: () => Promise<R>): Promise<R> {
    return isBesideCaller() ? this.#connection.apart(statement) : statement()
  }
}

const bracketed = /\([^()]*\)/g
const tableRead = /^\s*select\b.*\bfrom\s+(?!dual\b|\w+_schema\.|\S*\[)\S/is
const noSnapshot = /\b(?:for\s+(?:update|share)|share\s+mode|limit\s+0)\b/i

/**
 * A read that this misses only moves a fence's refusal from before its method to the end of the transaction. So it
 * looks only at the outermost `from`.
 */
function noteSelect({ texts }: { readonly texts: readonly string[] }): void {
  let code = codeOf(texts.join('?'), 'mysql')
  while (code.search(bracketed) >= 0) code = code.replaceAll(bracketed, '[]')
  if (/\breturning\b/i.test(code)) note('mayHaveWritten')
  else if (tableRead.test(code) && !noSnapshot.test(code)) note('hasRead')
}
