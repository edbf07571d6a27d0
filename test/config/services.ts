import { globSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname } from 'node:path'
import { configOf } from './base.ts'

/** The tests that need real servers or much time: `npm run test:services`. */
export default configOf({
  // One project for each package that has such tests, and one for the repository.
  projects: globSync(['{packages,apps}/*/test/services', 'test/services']).map((folder) => ({
    test: {
      name:
        dirname(folder) === 'test'
          ? 'repository'
          : folder.replace(/^\w+\/(\w+)\/.*/, '@lockstep/$1'),
      root: dirname(folder),
      include: ['services/**/*.test.ts'],
      // The trial runs of the benchmarks, and the longest searches.
      exclude: process.env['LOCKSTEP_LONG'] === '1' ? [] : ['services/long/**'],
      testTimeout: 120_000,
      // Concurrent tests wait for the ends of leases together.
      maxConcurrency: 8,
    },
  })),
  // These tests mostly wait for servers and processes.
  maxWorkers: availableParallelism(),
})
