/**
 * `NOTIFY` is delivered at the commit, but a transaction gets no ID for it, and so looks read-only. No query shows a
 * pending notification either.
 */
import type { SqlDriver } from '@lockstep/drivers'
import { type Milliseconds, systemClock } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'
import { asciiLowercase } from '../ascii-lowercase.ts'
import type { LocalTransaction } from './local-transaction.ts'
import { findStatement, nameBytesMax, namesIn, type StatementKind } from './statement-kind.ts'

const never = /(?!)/
const notify: StatementKind = { word: /\bnotify\b/i, unless: never }
const block: StatementKind = { word: /\bdo\b/i, unless: never }

/**
 * Finds a notification in the body of a routine, also in dynamic SQL, but not a column named `notify`.
 * JavaScript and PostgreSQL both read this pattern.
 */
const inBody = String.raw`(^|\W)(pg_notify"?\s*\(|notify(\s+[^\s,;'"$]+|\s*"[^"]+")\s*([,;'$]|$))|'\s*notify\s+'`
const notifyingBody = new RegExp(inBody, 'i')

/** Whether a statement sends a notification itself, or has the name of one of these functions or views. */
export function notifies(sql: string, notifiers: readonly string[] = []): boolean {
  if (findStatement(sql, notify) !== undefined) return true
  if (notifyingBody.test(sql) && findStatement(sql, block) !== undefined) return true
  const lower = asciiLowercase(sql)
  const named = ['pg_notify', ...notifiers].filter((name) =>
    lower.includes(asciiLowercase(name).replaceAll('"', '""')),
  )
  return named.length > 0 && namesIn(sql).some((name) => named.includes(name))
}

/** The body of the row `p` of `pg_proc`. That of a `BEGIN ATOMIC` function is stored as a tree. */
const body = "case when prosrc = '' then pg_get_functiondef(p.oid) else prosrc end"
/** Objects with a lower OID are built in. */
const firstOid = 16_384

/** An SQL condition: a statement could call a function that sends one without changing a row. A replica sends none. */
export const hasNotifyingFunction: string = `not pg_is_in_recovery() and exists (
  select from pg_proc p where oid >= ${firstOid} and ${body} ~* 'notify'
    and (prorettype <> 'trigger'::regtype or oid in (select tgfoid from pg_trigger where tgtype & 1 = 0)))`

const routines = `(select oid, proname, lower((${body}) collate "C") as source
  from pg_proc p where oid >= ${firstOid} and prorettype <> 'trigger'::regtype offset 0) routine`
const views = `pg_rewrite r join pg_class c on c.oid = ev_class and ev_type = '1' and r.oid >= ${firstOid}`

/** The server records no dependency on its own functions, so the trees of the views are searched for `pg_notify`. */
const directNotifiers = String.raw`
select oid::text, name::text from (
  select oid, proname as name from ${routines}
  where case when strpos(source, 'notify') > 0 then regexp_replace(source, '--[^\n]*', '', 'g') ~ $1 end
  union all
  select c.oid, relname from ${views}
  where strpos(ev_action::text, ':funcid ' || 'pg_catalog.pg_notify(text, text)'::regprocedure::oid || ' ') > 0
) found where not pg_is_in_recovery()`

/** The routines that mention one of the given names, and the views that depend on one of the given objects. */
const callersOfNotifiers = `
select oid::text, proname::text as name from ${routines} where source ~ lower($1 collate "C")
union all
select c.oid::text, relname::text from ${views}
join pg_depend on classid = 'pg_rewrite'::regclass and objid = r.oid
where refclassid in ('pg_proc'::regclass, 'pg_class'::regclass) and refobjid = any ($2::text::oid[])`

/** Matches a name in a routine's body. A name that the server may have cut goes on there. */
function patternOf(name: string): string {
  const mayBeCut = textBytes(name) > nameBytesMax - 4
  return name.replaceAll(/[^\w\P{ASCII}]/gu, '.') + (mayBeCut ? '' : String.raw`\y`)
}

/** Reading the catalog is slow, so the result is cached for this time. */
const catalogMs: Milliseconds = 1_000
const cache = new WeakMap<
  SqlDriver,
  { readonly names: readonly string[]; readonly until: Milliseconds }
>()

/** The names of the routines and views that send a notification, also through each other. */
export async function notifiersIn(local: LocalTransaction): Promise<readonly string[]> {
  const { driver, own } = local
  local.throwIfEnded()
  const last = cache.get(driver)
  if (last !== undefined && systemClock.elapsed() < last.until) return last.names
  const found = new Map<unknown, string>()
  let { rows } = await own.query(directNotifiers, [inBody])
  // One recursive query would take a second, because the server would compile it.
  while (rows.length > 0) {
    local.throwIfEnded()
    for (const { oid, name } of rows) found.set(oid, String(name))
    const words = rows.map(({ name }) => patternOf(String(name)))
    const values = [String.raw`\y(${words.join('|')})`, `{${rows.map(({ oid }) => oid).join()}}`]
    rows = (await own.query(callersOfNotifiers, values)).rows.filter(({ oid }) => !found.has(oid))
  }
  const names = [...found.values()]
  cache.set(driver, { names, until: systemClock.elapsed() + catalogMs })
  return names
}
