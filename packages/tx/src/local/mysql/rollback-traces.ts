/**
 * What a rollback leaves for the statements that run meanwhile.
 *
 * A branch of MySQL commits many times, so its marker does not tell which changes a rollback has undone. Therefore
 * the rollback also leaves a trace for each table: a marker that is named after the table's last undo record. The
 * images move to `lockstep_undone` for a while, so that a statement can tell whether they concern it.
 */
import type { Statement } from '../port.ts'
import { undoneSeconds } from '../undecided/undo-log.ts'

export const undoneSchema = `create table if not exists lockstep_undone (
  trace varchar(191) not null,
  position bigint not null,
  undone bigint not null,
  row_key text not null,
  image_before longtext,
  image_after longtext,
  primary key (trace, position),
  key (undone)
) engine InnoDB collate ascii_bin`

/** A query that has a row if the account has a right on that table. One that an earlier release set up has none. */
export function undoneTableWith(right: 'select' | 'insert', schema = 'database()'): string {
  return `select 1 from information_schema.columns where table_schema = ${schema}
    and table_name = 'lockstep_undone' and column_name = 'trace' and instr(privileges, '${right}') > 0`
}

/** An expression for the beginning of a table's traces. No branch ID has a space. */
export function tracePrefixOf(relation: string): string {
  return `concat('undone ', crc32(${relation}), ' ')`
}

const traces = `(select relation, concat(${tracePrefixOf('relation')}, max(position)) as trace
  from lockstep_change where branch = ? group by relation) traces`

/** Call this before the branch's undo records are deleted. */
export async function leaveTraces(run: Statement, branch: string): Promise<void> {
  await run(
    `insert ignore into lockstep_branch (branch, state, changed)
     select trace, 'rolled-back', unix_timestamp() from ${traces}`,
    [branch],
  )
  if ((await run(undoneTableWith('insert'))).length === 0) return
  await run(
    `insert ignore into lockstep_undone (trace, position, undone, row_key, image_before, image_after)
     select trace, position, unix_timestamp(), row_key, image_before, image_after
     from ${traces} join lockstep_change using (relation) where branch = ?`,
    [branch, branch],
  )
}

/** Removes the images of old rollbacks. Even a `delete` that finds nothing takes locks, so a plain read comes first. */
export async function sweepUndone(run: Statement): Promise<void> {
  if ((await run(undoneTableWith('insert'))).length === 0) return
  const old = `from lockstep_undone where undone < unix_timestamp() - ${undoneSeconds}`
  if ((await run(`select 1 ${old} limit 1`)).length > 0) await run(`delete ${old}`)
}
