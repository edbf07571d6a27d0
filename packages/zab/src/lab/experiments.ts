import { broadcast, epochFirst, surplus } from './experiments/basics.ts'
import type { ZabExperiment } from './experiments/steady.ts'
import { away, surplusAndGap } from './experiments/synchronization.ts'
import {
  crashInBroadcast,
  observer,
  pausedLeader,
  recovery,
  rollover,
  slowFollower,
} from './experiments/running.ts'

/** The experiments as a course. */
export const experiments: readonly ZabExperiment[] = [
  broadcast,
  recovery,
  crashInBroadcast,
  surplus,
  surplusAndGap,
  away,
  pausedLeader,
  slowFollower,
  observer,
  rollover,
  epochFirst,
]
