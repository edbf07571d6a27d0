import type { Form } from '@lockstep/sim'
import { drawKeyOperation, keyLoadMix, keyLoadSettings } from '@lockstep/sim/internal'
import type { LabOp, LabValue } from './judges.ts'
import type { RaftLabConfig } from './work.ts'

const isLibrary = ({ textbook }: RaftLabConfig): boolean => textbook === undefined

/** Raft's new experiment. Its timeouts leave room for a round trip between continents. */
export const form: Form<RaftLabConfig, LabOp, LabValue> = {
  name: 'Raft',
  blank: {
    config: { electionTimeoutMinMs: 300, electionTimeoutMaxMs: 600, attemptTimeoutMs: 400 },
  },
  settings: [
    {
      name: 'electionTimeoutMs',
      label: 'Election timeout',
      factors: { electionTimeoutMinMs: 1, electionTimeoutMaxMs: 2 },
      values: [60, 80, 100, 150, 200, 300, 500],
    },
    { name: 'heartbeatMs', label: 'Heartbeat' },
    { name: 'reads', label: 'Reads', applies: isLibrary },
    { name: 'preVote', label: 'Pre-vote', applies: isLibrary },
    { name: 'voters', label: 'First members (0 is all)', isRare: true, maxOf: (nodes) => nodes },
    ...keyLoadSettings,
  ],
  load: { mix: keyLoadMix, operation: drawKeyOperation },
  leaderMark: 'became leader',
  peers: ['zab'],
}
