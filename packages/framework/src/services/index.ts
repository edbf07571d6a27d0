/** Lets transactional methods take part in the transactions of other services. */
export { type JoiningService, joinCallers } from './join-callers.ts'
