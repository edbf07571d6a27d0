/** Finds tables and sequences that lose or repeat values on any server. They may be older than Lockstep. */
import type { ServerRisk } from '../server-risks.ts'
import type { SqlRunner } from './port.ts'

const ofPostgres = `select case when relpersistence <> 'p' then 'unlogged'
  when exists (select from pg_sequence where seqrelid = pg_class.oid and seqcycle) then 'cycles' end as flaw
  from pg_class where oid = to_regclass($1)`

const ofMysql = `select if(e.transactions = 'YES', null, t.engine) as flaw
  from information_schema.tables t left join information_schema.engines e on e.engine = t.engine
  where t.table_schema = coalesce(nullif(?, ''), database()) and t.table_name = ?`

/** Resolves with `undefined` if there is no such table or sequence. */
export async function tableRisks(
  runner: Pick<SqlRunner, 'dialect' | 'query'>,
  table: string,
): Promise<readonly ServerRisk[] | undefined> {
  if (runner.dialect === 'sqlite') return []
  const { rows } = await (runner.dialect === 'postgres'
    ? runner.query(ofPostgres, [table])
    : runner.query(ofMysql, ['', ...table.split('.')].slice(-2)))
  if (rows[0] === undefined) return undefined
  const { flaw = null } = rows[0]
  return flaw === null ? [] : [{ ...described(table, flaw), needsPowerLoss: false }]
}

function described(table: string, flaw: string): Omit<ServerRisk, 'needsPowerLoss'> {
  if (flaw === 'unlogged') {
    const problem = `${table} is unlogged or temporary, so a crash resets it`
    return { problem, remedy: 'alter it with SET LOGGED' }
  }
  if (flaw === 'cycles') {
    return { problem: `${table} starts again after its end`, remedy: 'alter it with NO CYCLE' }
  }
  const problem = `${table} has the engine ${flaw}, which a crash can set back`
  return { problem, remedy: 'alter it with ENGINE InnoDB' }
}
