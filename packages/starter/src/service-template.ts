import {
  type RowBounds,
  type SelectStatement,
  type SqlResult,
  SqlSessionTemplate,
  type UpdateStatement,
} from '@lockstep/framework/sql-session'
import { note } from './transaction-scope.ts'

/** A service's template, which tells the transaction's scope of its reads and writes. */
export class ServiceTemplate extends SqlSessionTemplate {
  override selectList<P, R>(
    statement: SelectStatement<P, R>,
    parameters: P,
    bounds?: RowBounds,
  ): Promise<readonly R[]> {
    noteSelect(statement)
    return super.selectList(statement, parameters, bounds)
  }

  override selectOne<P, R>(
    statement: SelectStatement<P, R>,
    parameters: P,
  ): Promise<R | undefined> {
    noteSelect(statement)
    return super.selectOne(statement, parameters)
  }

  override update<P>(statement: UpdateStatement<P>, parameters: P): Promise<SqlResult> {
    note('mayHaveWritten')
    return super.update(statement, parameters)
  }
}

/** A read that this misses only moves a fence's refusal to the end of the transaction. */
function noteSelect({ texts }: { readonly texts: readonly string[] }): void {
  const sql = texts.join('?')
  if (/\breturning\b/i.test(sql)) note('mayHaveWritten')
  else if (/\bfrom\s+(?!dual\b)\S/i.test(sql) && !/\b(?:update|share)\b/i.test(sql)) note('hasRead')
}
