import { idChallenges } from './areas/idgen/exams.ts'
import { lockChallenges } from './areas/lock/exams.ts'
import { protocolChallenges } from './areas/protocols/exams.ts'
import { raftChallenges } from './areas/raft/exams.ts'
import { txChallenges } from './areas/tx/exams.ts'
import { zabChallenges } from './areas/zab/exams.ts'
import type { Challenge } from './challenge.ts'

/** The built-in challenges, in the order of `cards.ts`. Imports are static, because the grader is one script. */
export const challenges: readonly Challenge[] = [
  ...lockChallenges,
  ...idChallenges,
  ...txChallenges,
  ...raftChallenges,
  ...zabChallenges,
  ...protocolChallenges,
]
