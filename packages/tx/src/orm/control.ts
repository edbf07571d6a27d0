import type { SqlDialect } from '@lockstep/drivers'
import { maskSpans } from '@lockstep/process/internal'

/** The kinds of transaction control statements that an ORM sends. */
export type Control =
  | 'begin'
  | 'commit'
  | 'rollback'
  /** Sets or releases a savepoint. */
  | 'savepoint'
  | 'rollback-to'
  /** Begins a transaction with an isolation level or an access mode. */
  | 'begin-with-mode'
  | 'set-mode'
  /** Sets the mode of all later transactions. */
  | 'set-default-mode'

const mayBeControl = /^\s*(?:begin|start|commit|end|rollback|abort|savepoint|release|set)/i
/** No such statement is longer, even with the comments of a tracer. */
const lengthMax = 4_000

const noise = '(?: work| transaction)?'
const name = '[^ ;]+'
const patterns: readonly (readonly [Control, string])[] = [
  ['begin', `begin${noise}|start transaction`],
  ['commit', `(?:commit|end)${noise}`],
  ['rollback', `(?:rollback|abort)${noise}`],
  ['savepoint', `(?:savepoint|release(?: savepoint)?) ${name}`],
  ['rollback-to', `rollback${noise} to(?: savepoint)? ${name}`],
  ['begin-with-mode', `(?:begin(?! not atomic)|start transaction) .*`],
  ['set-mode', 'set transaction .*'],
  ['set-default-mode', 'set (?:session |global )(?:characteristics as )?transaction .*'],
]
const controls = patterns.map(([kind, text]) => [kind, new RegExp(`^(?:${text})$`, 'i')] as const)

/** `undefined` for every other statement. A session refuses anything else that would end its transaction. */
export function controlIn(sql: string, dialect: SqlDialect): Control | undefined {
  if (sql.length > lengthMax) return undefined
  const masked = maskSpans(sql, dialect, { comment: ' ', quoted: '"', marker: ' ' })
  if (!mayBeControl.test(masked)) return undefined
  const bare = masked.replace(/\s+/g, ' ').trim().replace(/ ?;$/, '')
  return controls.find(([, pattern]) => pattern.test(bare))?.[0]
}
