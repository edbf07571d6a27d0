import type { ChallengeCard } from './card.ts'
import { blank } from './cards/blank.ts'
import { causalDelivery, growOnlyCounter, reliableBroadcast } from './cards/gossip.ts'
import { idsClock } from './cards/idgen.ts'
import { lockFence, lockLease } from './cards/lock.ts'
import { raftCommit, raftTruncate, raftUpToDate, raftVote } from './cards/raft.ts'
import { abd, paxos, primaryBackup } from './cards/replication.ts'
import { atMostOnce, uniqueIds } from './cards/retries.ts'
import { txAt, txRecovery, txSaga, txTcc } from './cards/tx.ts'
import { zabVote } from './cards/zab.ts'

/** Lockstep's own challenges without their labs, from the easiest to the hardest. */
export const cards: readonly ChallengeCard[] = [
  lockFence,
  lockLease,
  idsClock,
  txSaga,
  txTcc,
  txRecovery,
  txAt,
  raftVote,
  raftUpToDate,
  raftTruncate,
  raftCommit,
  zabVote,
  atMostOnce,
  uniqueIds,
  reliableBroadcast,
  growOnlyCounter,
  causalDelivery,
  primaryBackup,
  abd,
  paxos,
  blank,
]
