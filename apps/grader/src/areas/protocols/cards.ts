import type { ChallengeCard } from '../../card.ts'
import { blank } from './cards/blank.ts'
import { causalDelivery, growOnlyCounter, reliableBroadcast } from './cards/gossip.ts'
import { abd, paxos, primaryBackup } from './cards/replication.ts'
import { atMostOnce, uniqueIds } from './cards/retries.ts'

/** @public Read by the generator of `src/cards.ts`, which lists easier areas first. */
export const difficulty = 6

export const cards: readonly ChallengeCard[] = [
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
