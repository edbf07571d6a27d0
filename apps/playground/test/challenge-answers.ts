/** The released entry point of the grader's test answers. */
export { answers } from '@lockstep/grader/answers'
