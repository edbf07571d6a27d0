/** One thread of a swarm. It runs the seeds that the pool gives it, and reports them. */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { loadLab } from '@lockstep/playground/load-lab'
import { swarm } from '@lockstep/sim'
import type { PoolOptions, SeedsDone, Seeds } from './swarm-pool.ts'

const port = parentPort
if (port === null) throw new Error('this file is a worker of the swarm')
const { source, scenario } = workerData as Pick<PoolOptions, 'source' | 'scenario'>
const lab = await loadLab(source)

async function runSeeds(to: MessagePort, { block, firstSeed, runs }: Seeds): Promise<void> {
  const done: SeedsDone = { block, report: await swarm(lab, scenario, { firstSeed, runs }) }
  to.postMessage(done)
}

// A run that throws ends the thread, and the pool hears of it.
port.on('message', (seeds: Seeds) => void runSeeds(port, seeds))
