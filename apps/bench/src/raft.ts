import { benchFailOvers } from './fail-over.ts'
import { median } from './rounds.ts'
import {
  benchLoads,
  compared,
  type Comparison,
  type LoadsOptions,
  rowsOf,
  type StoreRow,
} from './store-loads.ts'

export interface RaftBenchOptions extends LoadsOptions {
  readonly failOvers: number
  /** How many operations are in flight when both sides get the same client of etcd. */
  readonly gatewayOutstanding: number
}

/**
 * Compares three of our processes with three of etcd on this machine: puts, linearizable reads, the
 * memory of a node, and the time from the `kill -9` of the leader to the next acknowledged put. Both
 * sides sync before they acknowledge.
 */
export async function benchRaft(options: RaftBenchOptions): Promise<readonly StoreRow<'etcd'>[]> {
  // These nodes fill the compile cache, as in `benchZab`.
  const { withDefaults, withEtcdsTimeouts, etcd } = await benchFailOvers(options.failOvers)
  const loads = await benchLoads('raft', 'etcd', options)
  const gateway = await benchGateway(options)
  const failoverRow = (name: string, times: readonly number[]) =>
    compared(
      `kill -9 to next put, ${name}, ms`,
      median(times),
      etcd.length === 0 ? undefined : median(etcd),
    )
  const rows = [
    ...loads,
    ...gateway,
    failoverRow('each with its defaults', withDefaults),
    failoverRow('both with the timeouts of etcd', withEtcdsTimeouts),
  ]
  return rowsOf(rows, 'etcd')
}

/** Compares `lockstep etcd` with etcd, through the same client. */
async function benchGateway(options: RaftBenchOptions): Promise<readonly Comparison[]> {
  const loads = { ...options, outstanding: [options.gatewayOutstanding] }
  const rows = await benchLoads('gateway', 'etcd', loads, { shapes: ['pipelined'], growing: [] })
  return rows.map((row) => ({ ...row, figure: `gateway: ${row.figure}` }))
}
