/**
 * `NOTIFY` is delivered at the commit, but a transaction gets no ID for it, and so looks read-only. No query shows a
 * pending notification either.
 */

/** Finds `NOTIFY` and `pg_notify(`, but not a column or table of such a name. */
const notifying =
  /(?:^|;|\*\/|\n|\b(?:begin|then|else|loop)\b)\s*notify\s+[\w"]|\bpg_notify"?\s*\(/i

/** Whether a statement sends a notification itself. */
export function notifies(sql: string): boolean {
  return notifying.test(sql)
}

/** An SQL condition: the database has a function that a statement could call to send one. A replica sends none. */
export const hasNotifyingFunction = `not pg_is_in_recovery() and exists (
  select from pg_proc where oid >= 16384 and prorettype <> 'trigger'::regtype and prosrc ~* 'notify')`
