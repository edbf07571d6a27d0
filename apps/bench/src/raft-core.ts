/**
 * Measures the protocol alone: three nodes in one thread, from a client's request to its response, without
 * sockets, disks or a simulator. The unit is processor time, so other work on the machine matters little.
 */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { CoreNodes, type RaftCoreRow } from './core-nodes.ts'
export interface RaftCoreOptions {
  /** How many requests arrive together. */
  readonly batches: readonly number[]
  /** How many keys the store holds meanwhile. */
  readonly keys: readonly number[]
  /** Entries of one measurement. */
  readonly entries: number
}

/** One measurement. It has a heap of its own. */
export type CoreLoad = { readonly entries: number } & (
  | { readonly of: 'batch'; readonly batch: number }
  | { readonly of: 'keys'; readonly keys: number }
  | { readonly of: 'run' }
)

const defaultBatch = 64
const fewKeys = 1000

/**
 * Measures each size of batch, then each number of keys, then a long run.
 *
 * Each measurement has a thread of its own, one at a time. A million keys left on a shared heap
 * would slow down the measurements after them.
 */
export async function benchRaftCore(options: RaftCoreOptions): Promise<readonly RaftCoreRow[]> {
  const { entries } = options
  const loads: readonly CoreLoad[] = [
    ...options.batches.map((batch) => ({ of: 'batch', batch, entries }) as const),
    ...options.keys.map((keys) => ({ of: 'keys', keys, entries }) as const),
    { of: 'run', entries },
  ]
  const rows: RaftCoreRow[] = []
  for (const load of loads) rows.push(...(await measureInWorker(load)))
  return rows
}

/** Measures one load, after JIT warm-up, with the nodes' memory in steady state. */
export function measureLoad(load: CoreLoad): readonly RaftCoreRow[] {
  const { entries } = load
  const nodes = new CoreNodes(load.of === 'batch' ? load.batch : defaultBatch)
  const name = `batches of ${load.of === 'batch' ? load.batch : defaultBatch}`
  if (load.of === 'keys') {
    nodes.putAll(load.keys)
    nodes.put(entries, load.keys)
    return [nodes.measure(`${name}, ${load.keys} keys`, entries, load.keys)]
  }
  nodes.put(entries, fewKeys)
  if (load.of === 'batch') return [nodes.measure(name, entries, fewKeys)]
  const fresh = new CoreNodes(defaultBatch)
  return ['1st', '2nd', '3rd', '4th', '5th'].map((ordinal) =>
    fresh.measure(`${name}, ${ordinal} fifth of a run`, entries, fewKeys),
  )
}

async function measureInWorker(load: CoreLoad): Promise<readonly RaftCoreRow[]> {
  const worker = new Worker(new URL('./raft-core-worker.ts', import.meta.url), {
    workerData: load,
    execArgv: ['--conditions=@lockstep/source'],
  })
  try {
    // An error in a load ends the thread, and rejects this promise.
    const [rows] = (await once(worker, 'message')) as [readonly RaftCoreRow[]]
    return rows
  } finally {
    await worker.terminate()
  }
}
