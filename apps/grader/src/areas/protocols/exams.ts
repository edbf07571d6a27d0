import type { Challenge } from '../../challenge.ts'
import { labChallenge } from '../../kinds/lab-challenge.ts'
import { blank } from './cards/blank.ts'
import { abdChallenge } from './exams/abd.ts'
import { gossipChallenges } from './exams/gossip.ts'
import { paxosChallenge } from './exams/paxos.ts'
import { primaryBackupChallenge } from './exams/primary-backup.ts'
import { retryChallenges } from './exams/retries.ts'

export const challenges: readonly Challenge[] = [
  ...retryChallenges,
  ...gossipChallenges,
  primaryBackupChallenge,
  abdChallenge,
  paxosChallenge,
  labChallenge(blank),
]
