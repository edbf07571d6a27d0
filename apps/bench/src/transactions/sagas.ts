/** Measures durable sagas of three empty steps in PostgreSQL, against workflows of DBOS in the same server. */
import { randomUUID } from 'node:crypto'
import { DBOS } from '@dbos-inc/dbos-sdk'
import type { RunningServer } from '@lockstep/servers'
import { Saga } from '@lockstep/tx'
import { SqlSagas } from '@lockstep/tx/sql-sagas'
import { Pool } from 'pg'
import { median, medianRatio } from '../rounds.ts'
import type { Transfer } from './baselines.ts'
import {
  measureRates,
  row,
  type TransactionBenchOptions,
  type TransactionRow,
} from './measuring.ts'

const step = (): Promise<number> => Promise.resolve(1)

const saga = Saga.named<number>('three')
  .step('a', { run: step })
  .step('b', { run: step })
  .step('c', { run: step })

const workflow = DBOS.registerWorkflow(
  async (_input: number) => ({
    a: await DBOS.runStep(step, { name: 'a' }),
    b: await DBOS.runStep(step, { name: 'b' }),
    c: await DBOS.runStep(step, { name: 'c' }),
  }),
  { name: 'three' },
)

/** Both take an id from the caller, and keep the result. The CPU time is that of this process and the server. */
export async function sagaRates(
  server: RunningServer,
  outstanding: number,
  options: TransactionBenchOptions,
): Promise<readonly TransactionRow[]> {
  const database = new Pool({ connectionString: server.url }).on('error', () => undefined)
  // This is DBOS's default. Otherwise it sets it in a query that overlaps a connection's first one, of which `pg` warns.
  const idleTimeout = encodeURIComponent('-c idle_in_transaction_session_timeout=60000')
  const systemDatabaseUrl = server.url.replace(/\w+$/, `dbos?options=${idleTimeout}`)
  DBOS.setConfig({
    name: 'bench',
    systemDatabaseUrl,
    runAdminServer: false,
    enableOTLP: false,
    logLevel: 'error',
  })
  await DBOS.launch()
  try {
    await using sagas = await SqlSagas.open({ name: 'bench', sagas: [saga], database })
    const contenders: readonly Transfer[] = [
      (input) => sagas.run(saga, input, { id: randomUUID() }),
      (input) => DBOS.withNextWorkflowID(randomUUID(), () => workflow(input)),
    ]
    const [ours, theirs] = await measureRates(contenders, outstanding, [server.pid], options)
    if (ours === undefined || theirs === undefined) return []
    return [
      row('sagas in SQL: a second', outstanding, median(ours.perSecond)),
      row('sagas in SQL: DBOS, a second', outstanding, median(theirs.perSecond)),
      row('sagas in SQL: per CPU second', outstanding, median(ours.perCpuSecond)),
      row('sagas in SQL: DBOS, per CPU second', outstanding, median(theirs.perCpuSecond)),
      row(
        'sagas in SQL: ratio per CPU second',
        outstanding,
        medianRatio(ours.perCpuSecond, theirs.perCpuSecond),
      ),
    ]
  } finally {
    await DBOS.shutdown()
    await database.end()
  }
}
