import { availableParallelism } from 'node:os'
import { configOf } from './base.ts'
import { LongestFirst } from './longest-first.ts'

/** The folders that only `.ci/full` runs. */
export const longer = '**/services/{long,nightly}/**'

/** The tests that need real servers or much time: `npm run test:services`. */
export default configOf({
  include: ['{packages,apps}/*/test/services/**/*.test.ts', 'test/services/**/*.test.ts'],
  exclude: [longer],
  globalSetup: ['test/config/extras.ts', 'test/config/bundle.ts'],
  sequence: { sequencer: LongestFirst },
  // Concurrent tests wait for the ends of leases together.
  maxConcurrency: 8,
  // These tests often wait for servers and processes, so one more worker uses the idle time.
  maxWorkers: availableParallelism() + 1,
})
