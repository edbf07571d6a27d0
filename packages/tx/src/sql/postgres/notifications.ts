/**
 * `NOTIFY` is delivered at the commit, but a transaction gets no ID for it, and so looks read-only. No query shows a
 * pending notification either.
 */
import type { SqlDriver } from '@lockstep/drivers'
import { type Milliseconds, systemClock } from '@lockstep/process'
import type { LocalTransaction } from './local-transaction.ts'
import type { FindStatement, StatementKind } from './statement-kind.ts'

const never = /(?!)/
const notify: StatementKind = { word: /\bnotify\b/i, unless: never }
const block: StatementKind = { word: /\bdo\b/i, unless: never }

/**
 * Finds a notification in the body of a routine, also in a text that it executes, but not a column named `notify`.
 * JavaScript and PostgreSQL both read this pattern.
 */
const inBody = String.raw`(^|\W)(pg_notify"?\s*\(|notify(\s+[^\s,;'"$]+|\s*"[^"]+")\s*([,;'$]|$))|'\s*notify\s+'`
const notifyingBody = new RegExp(inBody, 'i')

/** Whether a statement sends a notification itself, or has the name of one of these functions or views. */
export function notifies(
  sql: string,
  find: FindStatement,
  senders: readonly string[] = [],
): boolean {
  if (find(sql, notify) !== undefined) return true
  if (notifyingBody.test(sql) && find(sql, block) !== undefined) return true
  const lower = sql.toLowerCase()
  const named = ['pg_notify', ...senders].filter((name) => lower.includes(name.toLowerCase()))
  return named.length > 0 && find.names(sql).some((name) => named.includes(name))
}

/** The body of the row `p` of `pg_proc`. That of a `BEGIN ATOMIC` function is stored as a tree. */
const body = "case when prosrc = '' then pg_get_functiondef(p.oid) else prosrc end"
/** Objects with a lower number came with the server. */
const firstOid = 16_384
const callOfPgNotify = "':funcid ' || 'pg_catalog.pg_notify(text, text)'::regprocedure::oid || ' '"

/**
 * An SQL condition: the database has a function, view or rule by which a statement could send one without changing a row.
 * A replica sends none.
 */
export const hasNotifyingFunction: string = `not pg_is_in_recovery() and (exists (
  select from pg_proc p where oid >= ${firstOid} and ${body} ~* 'notify'
    and (prorettype <> 'trigger'::regtype or oid in (select tgfoid from pg_trigger where tgtype & 1 = 0))
) or exists (
  select from pg_rewrite where oid >= ${firstOid} and ev_action::text ~ (${callOfPgNotify} || '|NOTIFY')
))`

const sendersSql = String.raw`
with recursive defined as (
  select oid, proname as name, regexp_replace(${body}, '--[^\n]*', '', 'g') as source, '' as tree
  from pg_proc p where oid >= ${firstOid} and prorettype <> 'trigger'::regtype
  union all
  select ev_class, relname, '', ev_action::text from pg_rewrite r join pg_class c on c.oid = ev_class
  where r.oid >= ${firstOid} and relkind = 'v'
), sender as (
  select oid, name from defined where source ~* $1 or tree ~ (${callOfPgNotify})
  union
  select d.oid, d.name from sender s join defined d on d.tree ~ (':(funcid|relid) ' || s.oid || ' ')
    or d.source ~* ('\m' || regexp_replace(s.name, '\W', '.', 'g') || '\M')
)
select distinct name::text from sender`

/** The catalog is slow. So a branch trusts an earlier look at it for this time. */
const catalogMs: Milliseconds = 1_000
const known = new WeakMap<
  SqlDriver,
  { readonly names: readonly string[]; readonly until: Milliseconds }
>()

/** The names of the routines and views that send a notification, also through each other. */
export async function sendersIn({
  driver,
  own,
}: Pick<LocalTransaction, 'driver' | 'own'>): Promise<readonly string[]> {
  const last = known.get(driver)
  if (last !== undefined && systemClock.elapsed() < last.until) return last.names
  const names = (await own.query(sendersSql, [inBody])).rows.map(({ name }) => String(name))
  known.set(driver, { names, until: systemClock.elapsed() + catalogMs })
  return names
}
