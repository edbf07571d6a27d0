/**
 * A renamed table keeps its triggers, which go on recording under its old name. After a copy-and-swap migration that
 * name belongs to another table, which cannot get its own triggers, because their names are unique in a database.
 */
import { TxError } from '../../core/tx-error.ts'
import type { Statement } from '../../local/port.ts'
import type { Engine, Table } from './engine.ts'
import { dropMovedTrigger, isOurs, triggerNamesOf } from './triggers.ts'

/** MariaDB's catalog skips a table while another process changes it, so one round may not be enough. */
const roundsMax = 16

/** Drops the triggers that other tables have kept from the time when they had the name of one of these. */
export async function dropFormerTriggers(
  engine: Engine,
  run: Statement,
  tables: readonly Table[],
): Promise<void> {
  const incomplete = tables.filter((table) =>
    triggerNamesOf(engine, table).some((name) => !table.triggers.includes(name)),
  )
  if (incomplete.length === 0) return
  for (let round = 0; ; round++) {
    const renamed = await formerTablesOf(engine, run, incomplete)
    if (renamed.length === 0) return
    if (round === roundsMax) {
      const text = `${renamed.join(', ')} still has the triggers of its former name. Call disable() for it`
      throw new TxError('cannot-undo', text)
    }
    for (const table of await engine.tables(run, renamed)) {
      const own = triggerNamesOf(engine, table)
      for (const name of table.triggers)
        if (isOurs(name) && !own.includes(name)) await dropMovedTrigger(engine, run, table, name)
    }
  }
}

/** The other tables with a trigger that has a name which one of these needs, or that records under the name of one. */
async function formerTablesOf(
  engine: Engine,
  run: Statement,
  tables: readonly Table[],
): Promise<readonly string[]> {
  const owners = new Map(
    tables.flatMap((table) => triggerNamesOf(engine, table).map((name) => [name, table.name])),
  )
  const starts = tables.map(
    ({ name }) => [name, `) values (${engine.branch}, ${engine.text(name)},`] as const,
  )
  const triggers = await run(
    `select name, relation, substr(body, instr(body, ') values ('), 400) as record from (${engine.allTriggers}) t`,
  )
  const moved = triggers.filter(({ name, relation, record }) => {
    const owner =
      owners.get(String(name)) ?? starts.find(([, start]) => String(record).startsWith(start))?.[0]
    return isOurs(String(name)) && owner !== undefined && owner !== relation
  })
  return [...new Set(moved.map(({ relation }) => String(relation)))]
}
