import { IdError } from '../id-error.ts'

/**
 * MySQL's `UPDATE` returns no rows, so the taken ids come back as the insert id. For a table with a trigger that is
 * always 0, and every process would issue the same ids.
 */
export function hiddenInsertId(table: string): IdError {
  const text = `a trigger on ${table} hides the ids that were taken: drop it, or under AT use a table whose name begins with lockstep_`
  return new IdError('invalid-option', text)
}
