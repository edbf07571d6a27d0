/** Runs the last release's public tests on today's code: `npm run test:last-release -- [PATH ...] [--shard 1/4]`. */
import { mkdtemp, realpath, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseCLI, startVitest } from 'vitest/node'
import { setup as installExtras } from '../config/extras.ts'
import { releaseConfig } from './config.ts'
import { addExamples } from './examples.ts'
import { expectedFailures } from './expected-failures.ts'
import { outcomeOf } from './outcome.ts'
import { internalsOf, testsOf } from './public-tests.ts'
import { redirectToToday } from './redirect.ts'
import { ReleaseTree } from './release-tree.ts'
import { extractRelease, isInHistory, release } from './release.ts'
import { sourceTests } from './source-tests.ts'
import { type Verdict, verdictOf } from './verdict.ts'

async function testIn(root: string): Promise<Verdict> {
  const { filter, options } = parseCLI(['vitest', 'run', ...process.argv.slice(2)])
  extractRelease(root)
  const tree = new ReleaseTree(root)
  const all = testsOf(tree)
  const publicTests = all.filter((file) => internalsOf(tree, file).length === 0)
  console.log(
    `${release.version} has ${publicTests.length} public test files; ${all.length - publicTests.length} are left out as internal.`,
  )
  const files = [...publicTests, await addExamples(root)]
  redirectToToday(tree)

  process.chdir(root)
  const vitest = await startVitest(
    filter,
    { ...options, root, config: false },
    releaseConfig(root, files),
  )
  const outcomes = vitest.state.getTestModules().map(outcomeOf)
  const verdict = verdictOf(outcomes, [...sourceTests, ...expectedFailures], files)
  const problems = [
    ...verdict.problems,
    ...vitest.state.getUnhandledErrors().map(() => 'failed: an unhandled error, printed above'),
    ...(outcomes.length === 0 ? ['failed: no test ran'] : []),
  ]
  return { ...verdict, problems }
}

if (!isInHistory()) {
  console.error(
    `The tests of ${release.version} come from the commit ${release.commit}, which is not in this folder's git history. In a shallow clone, run git fetch --unshallow.`,
  )
  process.exit(2)
}
await installExtras()

const folder = await realpath(await mkdtemp(join(tmpdir(), 'lockstep-last-release-')))
try {
  const { passed, skipped, expected, problems } = await testIn(folder)
  for (const problem of problems) console.log(problem)
  console.log(
    `\nExpected failures: ${expected} (test/last-release/expected-failures.ts and source-tests.ts)`,
  )
  console.log(`${passed} passed, ${problems.length} failed, ${skipped} skipped`)
  process.exitCode = problems.length === 0 ? 0 : 1
} finally {
  process.chdir(tmpdir())
  await rm(folder, { recursive: true, force: true })
}
