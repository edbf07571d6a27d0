/** Mutates a folder, and prints the mutants that no test kills: `npm run test:mutants -- FOLDER [TESTS ...]`. */
import { existsSync, statSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { Stryker } from '@stryker-mutator/core'
import { read } from './sources.ts'

function refuse(reason: string): never {
  console.error(`${reason}\nusage: npm run test:mutants -- FOLDER [TESTS ...]`)
  process.exit(2)
}

/** The files of a folder that end in a certain way, or a single file. */
function filesAt(path: string, end: string): readonly string[] {
  if (!existsSync(path)) refuse(`${path} does not exist.`)
  return statSync(path).isFile() ? [path] : read(`${path}/**/*${end}`).map((file) => file.path)
}

/** The quick tests in the nearest test folder that mirrors a source folder or one of its parents. */
function testsOf(folder: string): readonly string[] {
  const mirror = folder.replace('/src', '/test')
  const quick = read(`${mirror}/**/*.test.ts`, `${mirror.replace(/\.ts$/, '')}.test.ts`)
    .map(({ path }) => path)
    .filter((path) => !/\/test\/(services|browser|long)\/|\.slow\.test\.ts$/.test(path))
  return quick.length > 0 || folder.endsWith('/src')
    ? quick
    : testsOf(folder.replace(/\/[^/]+$/, ''))
}

const [folder = '', ...named] = process.argv
  .slice(2)
  .map((path) => relative('.', resolve(path)).replaceAll('\\', '/'))
if (!/^(packages|apps)\/[^/]+\/src(\/|$)/.test(folder)) {
  refuse('Name a folder or file of sources, such as packages/check/src/ids.')
}
const mutate = [...filesAt(folder, '.ts')]
const testFiles =
  named.length > 0 ? named.flatMap((path) => filesAt(path, '.test.ts')) : [...testsOf(folder)]
if (testFiles.length === 0) refuse(`There is no test for ${folder}.`)
console.log(`Mutates ${mutate.length} files, and runs:\n  ${testFiles.join('\n  ')}`)
// With its own option `testFiles`, Stryker would activate a mutant only after its module has loaded.
process.env['LOCKSTEP_MUTANT_TESTS'] = testFiles.join('\n')
await new Stryker({ mutate }).runMutationTest()
