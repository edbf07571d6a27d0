/** What protocols share that replicate a state over a majority of nodes. */
export { Backoff } from './backoff.ts'
export { drawFounding } from './founding.ts'
export { inTurn } from './in-turn.ts'
export { type LeapRules, Leaps } from './leaps.ts'
export type { ReplicatedMachine } from './machine.ts'
export { type Groups, hasQuorum, majority, majorityIndex, quorumIndex } from './quorum.ts'
export { refusalsBy } from './refusals.ts'
export { withDefaults } from './settings.ts'
