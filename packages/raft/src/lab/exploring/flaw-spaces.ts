import type { Bounds, SearchSpace } from '@lockstep/sim'
import type { RaftLabConfig } from '../work.ts'

type Space = SearchSpace<RaftLabConfig>

/** Only the named faults and requests. */
function only(bounds: Bounds, config: Space['config'] = {}): Space {
  return { bounds: { changes: 0, lostDisks: 0, ...bounds }, config }
}

/** The flaws that need other faults, requests or settings than the lab's own bounds have. */
export const flawSpaces: Readonly<Record<string, Space>> = {
  'vote-twice': only({ cuts: 1 }),
  'vote-without-sync': only({ crashes: 1, stalls: 1 }),
  'ack-before-sync': only({ crashes: 1, stalls: 1, writes: 1 }),
  'count-own-before-sync': only({ crashes: 1, stalls: 1, writes: 1 }),
  'stale-read': only({ writes: 2, reads: 1 }),
  'stale-read-index': only({ writes: 2, reads: 1 }),
  'blank-vote-after-adding': only({ changes: 1, lostDisks: 1 }, { voters: 2 }),
  'blank-vote-in-joint': only({ jointChanges: 1, lostDisks: 1, cuts: 1 }),
  'bootstrap-again': only({ lostDisks: 1 }, { voters: 1 }),
  'heal-as-follower': only({ nodes: 2, changes: 1, lostDisks: 1 }),
  'one-majority-of-two': only({ jointChanges: 1 }),
}
