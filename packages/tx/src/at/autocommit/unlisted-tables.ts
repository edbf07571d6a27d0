import { warn } from '@lockstep/process/internal'

/** Resolves with whether it has enabled the table, so that the statement can run again. */
export type OnNotEnabled = (table: string) => Promise<boolean>

/** What each resource does about a change of a table that is not enabled. Without an entry, it refuses. */
export const notEnabledHandlers: WeakMap<object, OnNotEnabled> = new WeakMap()

/**
 * Lets a resource enable a table that is missing from a list, when a statement first changes it. The starter of 0.3.0
 * enabled all tables, so its programs may list only some. Each table is enabled once, so that a later `disable` holds.
 */
export function enableUnlistedOnDemand(
  resource: { enable(tables: readonly string[]): Promise<unknown> },
  listed: readonly string[],
): void {
  const outcomes = new Map(listed.map((name) => [name.toLowerCase(), Promise.resolve(false)]))
  const enable = async (table: string): Promise<boolean> => {
    warn(`AT changes ${table}, which therefore needs triggers. Add it to the service's tables`)
    const isEnabled = await resource.enable([table]).then(
      () => true,
      () => false,
    )
    outcomes.set(table.toLowerCase(), Promise.resolve(false))
    return isEnabled
  }
  notEnabledHandlers.set(resource, async (table) => {
    if (table.startsWith('lockstep_')) return false
    const outcome = outcomes.get(table.toLowerCase()) ?? enable(table)
    outcomes.set(table.toLowerCase(), outcome)
    return await outcome
  })
}
