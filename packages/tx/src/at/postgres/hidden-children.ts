/**
 * Detects when a rollback cascades into a table that its role cannot read in full.
 *
 * A cascade runs with the privileges of the table's owner, so it also reaches rows that no query of ours can
 * find. But the server counts the rows that a transaction changes in each table, and everybody may read these
 * counts. The branch itself has no rows there, because its changes of such a table are refused.
 */
import type { OwnStatements } from '../../local/postgres/postgres-client.ts'

/** A table that refers to another one by a foreign key with an action on delete. */
export interface HiddenChild {
  readonly parent: string
  readonly table: string
  /** How many of its rows this session has deleted or changed. `null` if the server does not count. */
  readonly changed: string | null
}

const hiddenChildren = `
select given.parent, lockstep.full_name(conrelid) as table, (
  select sum(pg_stat_get_xact_tuples_deleted(part) + pg_stat_get_xact_tuples_updated(part))::text
  from (select conrelid as part union select relid from pg_partition_tree(conrelid)) parts
  where current_setting('track_counts')::boolean
) as changed
from json_array_elements_text($1::json) given(parent)
join pg_constraint k on confrelid = given.parent::regclass join pg_class c on c.oid = conrelid
where contype = 'f' and confdeltype in ('c', 'n', 'd') and (conparentid = 0 or not c.relispartition)
  and (not has_table_privilege(conrelid, 'select') or row_security_active(conrelid))
order by given.parent, k.oid`

export async function hiddenChildrenOf(
  connection: OwnStatements,
  parents: readonly string[],
): Promise<readonly HiddenChild[]> {
  if (parents.length === 0) return []
  const { rows } = await connection.query(hiddenChildren, [JSON.stringify(parents)])
  return rows as readonly unknown[] as readonly HiddenChild[]
}

/** The tables whose rows may have changed between two readings. */
export function touched(
  before: readonly HiddenChild[],
  after: readonly HiddenChild[],
): readonly HiddenChild[] {
  return after.filter(({ changed }, at) => changed === null || changed !== before[at]?.changed)
}
