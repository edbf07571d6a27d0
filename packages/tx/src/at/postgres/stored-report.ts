/**
 * Stores a branch's dirty rows in `lockstep.branch`, so that it needs no new table or right. Without `undone_at`, no
 * sweep removes them. Each row has two entries: its table's OID follows a rename, and the name a copy-and-swap.
 */
import type { OwnStatements } from '../../local/postgres/postgres-client.ts'
import type { StoredReport } from '../rollback.ts'

const entry = (table: string): string =>
  `concat('dirty ', $1::text, ' ', md5(concat(${table}, key)))`
const entries = `unnest(array[${entry('relation::oid')}, ${entry('name')}]) entry`
/** A hash has only hexadecimal digits. */
const ofBranch =
  "from lockstep.branch where id between 'dirty ' || $1 || ' 0' and 'dirty ' || $1 || ' g'"

/** `full_name` is volatile, so no index could be searched by its result. The subquery calls it beforehand. */
const reportedRows = `
select distinct name as table, key from (
  select relation, lockstep.full_name(relation) as name, key from lockstep.change
  where branch = $1 and exists (select ${ofBranch}) offset 0
) changed cross join ${entries}
where exists (select from lockstep.branch where id = entry offset 0) order by 1, 2`

const addRows = `
insert into lockstep.branch (id) select entry
from (select "table"::regclass as relation, "table" as name, key from json_to_recordset($2::json) given("table" text, key text)) dirty
cross join ${entries} on conflict do nothing`

export function storedReportOf(own: OwnStatements, branch: string): StoredReport {
  return {
    async read() {
      const { rows } = await own.query(reportedRows, [branch])
      return rows.map(({ table, key }) => ({ table: String(table), key: String(key) }))
    },
    async add(rows) {
      await own.query(addRows, [branch, JSON.stringify(rows)])
      // `begin_undo` has marked the branch as rolled back, but it stays open.
      await own.query('update lockstep.branch set undone_at = null where id = $1', [branch])
    },
    remove: async () => void (await own.query(`delete ${ofBranch}`, [branch])),
  }
}
