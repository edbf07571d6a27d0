/** What protocols share that replicate a state over a majority of nodes. */
export { drawFounding } from './founding.ts'
export { type Groups, hasQuorum, majority, majorityIndex, quorumIndex } from './quorum.ts'
