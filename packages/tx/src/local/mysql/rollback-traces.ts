/**
 * A branch of MySQL commits many times, so its marker does not tell which changes a rollback has undone. Therefore
 * the rollback also leaves a trace for each table: a marker that is named after the table's last undo record.
 */
import type { Statement } from '../port.ts'

/** An expression for the beginning of a table's traces. No branch ID has a space. */
export function tracePrefixOf(relation: string): string {
  return `concat('undone ', crc32(${relation}), ' ')`
}

/** Call this before the branch's undo records are deleted. */
export async function leaveTraces(run: Statement, branch: string): Promise<void> {
  await run(
    `insert ignore into lockstep_branch (branch, state, changed)
     select concat(${tracePrefixOf('relation')}, max(position)), 'rolled-back', unix_timestamp()
     from lockstep_change where branch = ? group by relation`,
    [branch],
  )
}
