import { isInstalled } from '@lockstep/servers'
import { LiveStore } from './live-store.ts'
import { median } from './rounds.ts'
import {
  benchLoads,
  type Comparison,
  compared,
  type LoadsOptions,
  rowsOf,
  type StoreRow,
} from './store-loads.ts'
import { treeProgram } from './stores.ts'
import { benchStarts } from './zookeeper-start.ts'
import { ZooKeeperStore } from './zookeeper-store.ts'

export interface ZabBenchOptions extends LoadsOptions {
  /** How often the leader is killed, and how often it is paused. */
  readonly failOvers: { readonly crash: number; readonly pause: number }
  /** The operations in flight when both sides have ZooKeeper's client. */
  readonly sameClient: readonly number[]
}

const plan = { shapes: ['pipelined'], growing: ['create'] } as const

/** The fault injected into each side's leader. */
const failures = [
  { figure: 'kill -9 of the leader', ours: 'crash', theirs: 'SIGKILL' },
  { figure: 'SIGSTOP of the leader', ours: 'pause', theirs: 'SIGSTOP' },
] as const

/**
 * Compares three of our processes with three ZooKeepers on this machine: puts (sets), reads from
 * one server, creates, the memory of a node, and the time from the loss of the leader to the next write. Both
 * sides sync before they acknowledge. Then the same client of ZooKeeper drives both sides.
 */
export async function benchZab(
  options: ZabBenchOptions,
): Promise<readonly StoreRow<'zookeeper'>[]> {
  // These nodes fill the compile cache. The later ones then run without Node's parser of TypeScript
  // in their memory, as those of an installed package do.
  const failOvers = await benchFailOvers(options)
  const loads = await benchLoads('zab', 'zookeeper', options, plan)
  const same = await benchSameClient({ ...options, outstanding: options.sameClient })
  return [...rowsOf([...loads, ...failOvers], 'zookeeper'), ...same]
}

/** Compares `lockstep zookeeper` with ZooKeeper, both driven by `node-zookeeper-client`. */
export async function benchSameClient(
  options: LoadsOptions,
): Promise<readonly StoreRow<'zookeeper'>[]> {
  // These starts fill the compile cache.
  const starts = await benchStarts(options.rounds)
  const rows = [...(await benchLoads('client-port', 'zookeeper', options, plan)), ...starts]
  return rowsOf(
    rows.map((row) => ({ ...row, figure: `same client: ${row.figure}` })),
    'zookeeper',
  )
}

async function benchFailOvers(options: ZabBenchOptions): Promise<readonly Comparison[]> {
  const ours = await LiveStore.start(treeProgram())
  let theirs: ZooKeeperStore | undefined
  try {
    if (isInstalled('zookeeper')) theirs = await ZooKeeperStore.start()
    // Each server has a client, and the first response counts.
    const callers = await ours.open(3, 3)
    const puts = (key: string, value: string) => callers.map((one) => one.put(key, value))
    const caller = { put: (key: string, value: string) => Promise.any(puts(key, value)) }
    const rows: Comparison[] = []
    for (const failure of failures) {
      const own: number[] = []
      const other: number[] = []
      for (let trial = 0; trial < options.failOvers[failure.ours]; trial++) {
        own.push(await ours.failOver(caller, failure.ours))
        await Promise.allSettled(puts('after', 'all are back'))
        if (theirs !== undefined) other.push(await theirs.failOver(failure.theirs))
      }
      const theirMedian = theirs === undefined ? undefined : median(other)
      rows.push(
        compared(
          `${failure.figure} to next put, each with its defaults, ms`,
          median(own),
          theirMedian,
        ),
      )
    }
    return rows
  } finally {
    await Promise.all([ours.stop(), theirs?.stop()])
  }
}
