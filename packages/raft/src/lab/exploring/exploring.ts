import type { Exploring } from '@lockstep/sim'
import type { RaftLabConfig } from '../work.ts'
import { flawSpaces } from './flaw-spaces.ts'
import { judge } from './judge.ts'
import { look, type RaftLook } from './look.ts'
import { requests } from './requests.ts'

/** How `explore` searches Raft. */
export const exploring: Exploring<RaftLabConfig, RaftLook> = {
  bounds: {
    terms: 2,
    changes: 1,
    jointChanges: 0,
    learners: 0,
    transfers: 0,
    writes: 0,
    reads: 0,
    crashes: 0,
    lostDisks: 1,
  },
  // Pre-vote and the quorum check only prevent elections, so a search reaches its states sooner without them.
  config: { preVote: false, checkQuorum: false, commitDelayMs: 0 },
  look,
  judge,
  requests,
  levels: ({ term }) => ({ terms: term }),
  refuses: ({ reads }) =>
    reads === 'lease'
      ? "A search cannot judge reads 'lease', because its clocks stand still."
      : undefined,
  marks: ['became leader'],
  leavesOut: ['operations other than put and get, retries of clients, leases and watches'],
  flaws: flawSpaces,
}
