import { availableParallelism } from 'node:os'
import { configOf } from './base.ts'

/** The tests that need Chromium: `npm run test:browser`. */
export default configOf({
  name: 'browser',
  root: 'apps/playground',
  include: ['test/browser/**/*.test.ts'],
  exclude: ['test/browser/long/**'],
  globalSetup: ['../../test/config/bundle.ts'],
  // A browser waits for frames much of the time.
  maxWorkers: availableParallelism(),
})
