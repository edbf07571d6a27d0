import type { Clock } from '@lockstep/process'
import { randomId } from '../core/jitter.ts'
import { storeIdLength } from '../core/saga-id.ts'
import type { Statements } from './statements.ts'

/**
 * Reads the ID of the database, and generates it if it has none. It is a row of `lockstep_saga_engine` that
 * belongs to no application and never expires. A table of its own would need a privilege that the role may
 * lack.
 */
export async function storeIdOf(sql: Statements, clock: Clock): Promise<string> {
  const drawn = randomId(clock, 'tx store').slice(-storeIdLength)
  const values = `'store', '*', ?, ${Number.MAX_SAFE_INTEGER}`
  const insert = `insert into lockstep_saga_engine (life, app, plans, expires) values (${values})`
  await sql.run(`${insert} ${sql.dialect.unlessExists('life')}`, [drawn])
  const { rows } = await sql.run("select plans from lockstep_saga_engine where life = 'store'")
  return rows[0]?.['plans'] ?? drawn
}
