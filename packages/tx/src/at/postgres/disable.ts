import type { SqlDriver } from '@lockstep/drivers'
import { drain } from '../drain.ts'
import { triggerName } from './schema.ts'
import { followSwapsOfTables } from './swapped-tables.ts'

const named = 'json_array_elements_text($1::json) name'
const enabled = `select name::regclass::text as name from ${named}
  where exists (select from pg_trigger where tgrelid = name::regclass and starts_with(tgname, '${triggerName}'))`
const pending = `select branch from lockstep.change, ${named}
  where relation = name::regclass or relation in (select relid from pg_partition_tree(name::regclass)) limit 1`

/** Drops our triggers. The guards go last, because the other modes must respect the global locks that are left. */
export async function disableTables(driver: SqlDriver, tables: readonly string[]): Promise<void> {
  const values = [JSON.stringify(tables)]
  const { rows } = await driver.query(enabled, values)
  if (rows.length === 0) return
  // The comment that reveals a swap goes with its trigger.
  await followSwapsOfTables(
    driver,
    rows.map(({ name }) => String(name)),
  )
  const drop = async (...suffixes: readonly string[]): Promise<void> => {
    for (const { name } of rows)
      await driver.create(
        suffixes.map((one) => `drop trigger if exists ${triggerName}${one} on ${name}`).join('; '),
      )
  }
  await drop('')
  await drain(async () =>
    (await driver.query(pending, values)).rows.map(({ branch }) => String(branch)),
  )
  await drop('_truncate', '_guard', '_guard_truncate')
}
