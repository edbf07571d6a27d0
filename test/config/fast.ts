import { availableParallelism } from 'node:os'
import { configOf } from './base.ts'

/** The tests that need no external server and no browser: `npm test` and `npm run test:slow`. */
export default configOf({
  include: ['{packages,apps}/*/test/**/*.test.ts', 'test/**/*.test.ts'],
  exclude: ['**/test/{services,browser}/**'],
  // Tests share no state, so each worker loads the packages once.
  isolate: false,
  maxWorkers: availableParallelism(),
})
