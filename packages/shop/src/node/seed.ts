import type { SelectStatement, SqlSessionTemplate } from '@lockstep/framework/sql-session'

/**
 * Fills a table that is empty. It asks with a plain read, which takes no lock: a row may belong to a prepared branch
 * that only this service can end, once it has started.
 */
export async function seed(
  sql: SqlSessionTemplate,
  anyRow: SelectStatement<void, unknown>,
  fill: () => Promise<unknown>,
): Promise<void> {
  const isEmpty = async (): Promise<boolean> =>
    (await sql.selectOne(anyRow, undefined)) === undefined
  if (!(await isEmpty())) return
  await sql.transactions.run(fill).catch(async (error: unknown) => {
    // Another replica may have been faster.
    if (await isEmpty()) throw error
  })
}
