import { sqlDriver } from '@lockstep/drivers'
import { SqlWorkerLeases } from '@lockstep/idgen'
import { createSqlFence } from '@lockstep/lock'
import { checkOptions } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { Outbox, SqlFences } from '@lockstep/tx'
import { hasActions } from './actions.ts'
import { type AtTables, dialectOf } from './dialects.ts'
import { createKeyTable, keyTable } from './key-table.ts'
import { defaultModes, type TableOptions, tableRules } from './options.ts'

/**
 * Creates every table that a service with these options needs, and enables AT if that is one of its modes. A
 * `distributedService` calls this when it starts.
 *
 * If everything exists, the account needs no right to create anything. So an owner can call this in a migration,
 * and the service can run under a restricted account. Several replicas may call it at once.
 */
export async function createTables(options: TableOptions): Promise<void> {
  checkOptions(options, tableRules)
  const {
    database,
    modes = defaultModes,
    tables = [],
    ids,
    coordinator,
    idempotency,
    outbox,
  } = options
  const dialect = dialectOf(database)
  const definitions = Array.isArray(tables) ? [] : Object.entries(tables)
  for (const [name, columns] of definitions)
    await sqlDriver(database).create(`create table if not exists ${name} (${columns})`)
  await createSqlFence(database)
  if (hasTccFences(options)) await new SqlFences(database).create()
  if (idempotency !== undefined) await createKeyTable(database)
  if (outbox !== undefined) await new Outbox(database).create()
  if (ids !== undefined) await new SqlWorkerLeases({ database }).create()
  if (coordinator !== undefined && coordinator.log === undefined)
    await dialect.decisionLog().create()
  if (!modes.includes('at')) return
  for (const refusal of await dialect.enableAt(atTablesOf(options)))
    warn(`AT will refuse some changes: ${refusal}`)
}

export function atTablesOf({ tables = [], idempotency }: TableOptions): AtTables {
  return {
    listed: Array.isArray(tables) ? tables : Object.keys(tables),
    own: ['lock_fences', ...(idempotency ? [keyTable] : [])],
  }
}

/** Whether the service has `lockstep_fence`. In AT mode, messages wait there for the decision. */
export function hasTccFences({ modes = defaultModes, outbox }: TableOptions): boolean {
  return hasActions(modes) || (modes.includes('at') && outbox !== undefined)
}
