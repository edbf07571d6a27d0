/** One thread of the core's bench. It measures the load that it is given, and reports the figures. */
import { parentPort, workerData } from 'node:worker_threads'
import { type CoreLoad, measureLoad } from './raft-core.ts'

parentPort?.postMessage(measureLoad(workerData as CoreLoad))
