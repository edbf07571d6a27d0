import { globSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { basename, dirname } from 'node:path'
import { configOf, repository } from './base.ts'

/** `npm run test:long` runs the same tests with far more seeds, and the searches in `test/long`. */
const isLong = process.env['LOCKSTEP_LONG'] === '1'
const patience = isLong ? 10 : 1

/** The packages of a folder. A new one is found by its manifest. */
const roomsIn = (folder: string): readonly string[] =>
  globSync(`${folder}/*/package.json`, { cwd: repository }).map((manifest) => dirname(manifest))

export default configOf({
  projects: [
    ...roomsIn('packages').map((root) => ({
      test: {
        name: `@lockstep/${basename(root)}`,
        root,
        include: ['test/**/*.test.ts'],
        exclude: ['test/services/**'],
        testTimeout: 60_000 * patience,
        // These have no state outside of what a test makes: starting a worker anew for each file would take longer than the tests.
        isolate: false,
      },
    })),
    ...roomsIn('apps').map((root) => ({
      test: {
        name: `@lockstep/${basename(root)}`,
        root,
        include: ['test/**/*.test.ts'],
        exclude: ['test/browser/**', 'test/services/**', ...(isLong ? [] : ['test/long/**'])],
        testTimeout: 120_000 * patience,
        isolate: false,
      },
    })),
    {
      test: {
        name: 'repository',
        root: 'test',
        include: ['**/*.test.ts'],
        exclude: ['services/**'],
        isolate: false,
        testTimeout: 60_000 * patience,
      },
    },
  ],
  // Tests of live clusters mostly wait, so there are more workers than cores.
  maxWorkers: Math.ceil(availableParallelism() * 1.5),
})
