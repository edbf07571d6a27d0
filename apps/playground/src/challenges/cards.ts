import { idCards } from './areas/idgen/cards.ts'
import { lockCards } from './areas/lock/cards.ts'
import { protocolCards } from './areas/protocols/cards.ts'
import { raftCards } from './areas/raft/cards.ts'
import { txCards } from './areas/tx/cards.ts'
import { zabCards } from './areas/zab/cards.ts'
import type { ChallengeCard } from './card.ts'

/** The built-in challenges' cards, easiest first. The page imports them, so they must not import any lab. */
export const cards: readonly ChallengeCard[] = [
  ...lockCards,
  ...idCards,
  ...txCards,
  ...raftCards,
  ...zabCards,
  ...protocolCards,
]
