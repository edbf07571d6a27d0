import { Worker } from 'node:worker_threads'
import { programAt } from './program.ts'

const memoryMaxMb = 1024

/** Starts a worker thread from its source file, with bounded memory. */
export function startWorker(source: URL, workerData: object): Worker {
  const { file, nodeArgs } = programAt(source)
  return new Worker(file, {
    workerData,
    execArgv: nodeArgs,
    resourceLimits: { maxOldGenerationSizeMb: memoryMaxMb },
  })
}
