/**
 * Stores a branch's dirty rows in `lockstep.branch`, so that it needs no new table or right. Without `undone_at`, no
 * sweep removes them. Each row has two entries: its table's OID follows a rename, and the name a copy-and-swap.
 */
import type { OwnStatements } from '../../local/postgres/postgres-client.ts'
import type { StoredReport } from '../rollback.ts'

const entry = (table: string): string =>
  `concat('dirty ', $1::text, ' ', md5(concat(${table}, key)))`
const entries = `array[${entry('relation::oid')}, ${entry('lockstep.full_name(relation)')}]`
/** A hash has only hexadecimal digits. */
const ofBranch =
  "from lockstep.branch where id between 'dirty ' || $1 || ' 0' and 'dirty ' || $1 || ' g'"

export function storedReportOf(own: OwnStatements, branch: string): StoredReport {
  return {
    async read() {
      const { rows } = await own.query(
        `select distinct lockstep.full_name(relation) as table, key from lockstep.change
         where exists (select ${ofBranch}) and branch = $1
           and exists (select from lockstep.branch where id = any (${entries}) offset 0) order by 1, 2`,
        [branch],
      )
      return rows.map(({ table, key }) => ({ table: String(table), key: String(key) }))
    },
    async write(rows) {
      await own.query(
        `insert into lockstep.branch (id) select unnest(${entries})
         from json_to_recordset($2::json) given(relation regclass, key text)`,
        [branch, JSON.stringify(rows.map(({ table, key }) => ({ relation: table, key })))],
      )
      // `begin_undo` has marked the branch as rolled back, but it stays open.
      await own.query('update lockstep.branch set undone_at = null where id = $1', [branch])
    },
    remove: async () => void (await own.query(`delete ${ofBranch}`, [branch])),
  }
}
