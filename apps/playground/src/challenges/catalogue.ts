import { blank } from './cards/blank.ts'
import type { Challenge } from './challenge.ts'
import { abdChallenge } from './exams/abd.ts'
import { gossipChallenges } from './exams/gossip.ts'
import { idChallenges } from './exams/idgen.ts'
import { lockChallenges } from './exams/lock.ts'
import { paxosChallenge } from './exams/paxos.ts'
import { primaryBackupChallenge } from './exams/primary-backup.ts'
import { raftChallenges } from './exams/raft.ts'
import { retryChallenges } from './exams/retries.ts'
import { txChallenges } from './exams/tx.ts'
import { zabChallenges } from './exams/zab.ts'
import { labChallenge } from './kinds/lab-challenge.ts'

/** Lockstep's own challenges, in the order of `cards.ts`. */
export const challenges: readonly Challenge[] = [
  ...lockChallenges,
  ...idChallenges,
  ...txChallenges,
  ...raftChallenges,
  ...zabChallenges,
  ...retryChallenges,
  ...gossipChallenges,
  primaryBackupChallenge,
  abdChallenge,
  paxosChallenge,
  labChallenge(blank),
]
