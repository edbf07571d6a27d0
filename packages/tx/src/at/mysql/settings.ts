import type { Statement } from '../../local/port.ts'

/** Session variables, each with the SQL of its value. */
type Settings = Readonly<Record<string, string>>

/** Under these settings every stored value can be written again, also a zero in an auto-increment column or a date. */
export const fixedSettings: Settings = {
  time_zone: "'+00:00'",
  sql_mode: "'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'",
  sql_select_limit: '18446744073709551615',
  sql_safe_updates: '0',
}

/**
 * Runs work under other session settings, and then restores the connection's own. MySQL has no `SET STATEMENT`,
 * and its hint `SET_VAR` does not reach a `CREATE TRIGGER`.
 *
 * After a failed statement or a timeout, `run` refuses to restore them. `MysqlTransactions` then closes the
 * connection, so the pool's next user never gets these settings.
 */
export async function withSettings<Value>(
  run: Statement,
  settings: Settings,
  work: () => Promise<Value>,
): Promise<Value> {
  const set = (assignments: (name: string, saved: string) => string): Promise<unknown> => {
    const all = Object.keys(settings).map((name) => assignments(name, `@lockstep_${name}`))
    return run(`set ${all.join(', ')}`)
  }
  await set((name, saved) => `${saved} = @@session.${name}, session ${name} = ${settings[name]}`)
  try {
    return await work()
  } finally {
    await set((name, saved) => `session ${name} = ${saved}, ${saved} = null`)
  }
}
