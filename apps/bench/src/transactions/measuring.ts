import { type RunningServer, startServer } from '@lockstep/servers'
import { PostgresAtResource } from '@lockstep/tx'
import { Pool } from 'pg'
import { cpuTimeOfTrees } from '../processes.ts'
import { type Banks, type Transfer, undoTable } from './baselines.ts'

/** One figure. */
export interface TransactionRow {
  readonly figure: string
  /** How many transactions are in flight at a time. */
  readonly outstanding: number
  readonly value: number
}

export interface TransactionBenchOptions {
  readonly outstanding: readonly number[]
  readonly rounds: number
  readonly roundMs: number
  /** How many in-doubt transactions recovery must resolve. */
  readonly inDoubt: number
}

const accounts = 10_000

/** Two servers that sync their disks, each with a table of accounts. */
export async function withBanks<Value>(
  preparedMax: number,
  work: (banks: Banks, servers: readonly RunningServer[]) => Promise<Value>,
): Promise<Value> {
  const settings = { max_prepared_transactions: String(preparedMax), max_connections: '100' }
  const servers: RunningServer[] = []
  const pools: Pool[] = []
  try {
    for (let side = 0; side < 2; side++) {
      const server = await startServer('postgres', { settings })
      servers.push(server)
      const pool = new Pool({ connectionString: server.url, max: 40 })
      // An idle connection reports here that its server has stopped.
      pool.on('error', () => undefined)
      pools.push(pool)
      await pool.query('create table account (id int primary key, balance bigint not null)')
      await pool.query(`insert into account select n, 0 from generate_series(0, ${accounts}) n`)
      await pool.query(undoTable)
      await PostgresAtResource.enable(pool, ['account'])
    }
    const [east, west] = pools as [Pool, Pool]
    return await work({ east, west }, servers)
  } finally {
    await Promise.all(pools.map((pool) => pool.end()))
    await Promise.all(servers.map((server) => server.stop()))
  }
}

/** Keeps `outstanding` transfers in flight for one round. */
export async function runLoad(
  transfer: Transfer,
  outstanding: number,
  { roundMs }: TransactionBenchOptions,
): Promise<{ readonly count: number; readonly tookMs: number }> {
  const began = performance.now()
  let count = 0
  const caller = async (own: number): Promise<void> => {
    // Each caller has accounts of its own, so nobody waits for a lock.
    for (let next = own; performance.now() - began < roundMs; next += outstanding) {
      await transfer(next % accounts)
      count++
    }
  }
  await Promise.all(Array.from({ length: outstanding }, (_, own) => caller(own)))
  return { count, tookMs: performance.now() - began }
}

/** One contender's throughput in each round. */
export interface Rates {
  readonly perSecond: number[]
  readonly perCpuSecond: number[]
}

/** Warms up by call count rather than time, because the JIT counts calls. */
async function warmUp(transfer: Transfer, outstanding: number, count: number): Promise<void> {
  let next = 0
  const caller = async (): Promise<void> => {
    while (next < count) await transfer(next++ % accounts)
  }
  await Promise.all(Array.from({ length: outstanding }, caller))
}

/** Warms the contenders up and measures them alternately. CPU time covers this process and `pids`. */
export async function measureRates(
  contenders: readonly Transfer[],
  outstanding: number,
  pids: readonly number[],
  options: TransactionBenchOptions,
): Promise<readonly Rates[]> {
  const rates = contenders.map((): Rates => ({ perSecond: [], perCpuSecond: [] }))
  for (const contender of contenders) await warmUp(contender, outstanding, 6 * options.roundMs)
  const longer = { ...options, roundMs: 2 * options.roundMs }
  for (let round = 0; round < options.rounds; round++) {
    for (let turn = 0; turn < contenders.length; turn++) {
      const at = (turn + round) % contenders.length
      const before = cpuTimeOfTrees(pids)
      const { count, tookMs } = await runLoad(contenders[at] as Transfer, outstanding, longer)
      rates[at]?.perSecond.push((count / tookMs) * 1e3)
      rates[at]?.perCpuSecond.push((count / (cpuTimeOfTrees(pids) - before)) * 1e6)
    }
  }
  return rates
}

export function row(figure: string, outstanding: number, value: number): TransactionRow {
  return { figure, outstanding, value: Number(value.toPrecision(3)) }
}
