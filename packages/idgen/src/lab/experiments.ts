import { clockExperiments } from './experiments/clocks.ts'
import { counterExperiments } from './experiments/counters.ts'
import { restartExperiments } from './experiments/restarts.ts'
import type { IdExperiment } from './experiments/steady.ts'
import { uuidExperiments } from './experiments/uuids.ts'
import { workerExperiments } from './experiments/workers.ts'

/** The lab's lessons, in teaching order. */
export const experiments: readonly IdExperiment[] = [
  ...clockExperiments,
  ...restartExperiments,
  ...workerExperiments,
  ...counterExperiments,
  ...uuidExperiments,
]
