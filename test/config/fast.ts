import { availableParallelism } from 'node:os'
import { configOf } from './base.ts'

/** `npm run test:long` runs the same tests with far more seeds, and the searches in `test/long`. */
const isLong = process.env['LOCKSTEP_LONG'] === '1'

/** The tests that need no external server and no browser: `npm test` and `npm run test:slow`. */
export default configOf({
  include: ['{packages,apps}/*/test/**/*.test.ts', 'test/**/*.test.ts'],
  exclude: ['**/test/{services,browser}/**', ...(isLong ? [] : ['**/test/long/**'])],
  testTimeout: isLong ? 1_200_000 : 120_000,
  // Tests share no state, so each worker loads the packages once.
  isolate: false,
  maxWorkers: availableParallelism(),
})
