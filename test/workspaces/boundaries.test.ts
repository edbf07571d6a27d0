import { expect, test } from 'vitest'
import { roomsIn, type Source } from '../sources.ts'
import { codeOf, outsidePathsOf } from './references.ts'

/** `npm run areas` reads the grader's sources, to generate two of them. */
const generator = 'apps/playground/test/areas/lists.ts'

const foreignCodeIn = (file: Source): readonly string[] =>
  outsidePathsOf(file).filter((path) =>
    /^(test|(apps|packages)\/[^/]+\/(bin|lab|src|test|tools))(\/|$)/.test(path),
  )

test.for([...roomsIn('packages'), ...roomsIn('apps')])(
  "$folder has no relative path to another workspace's code, or to the root's tests",
  ({ folder }) => {
    const found = codeOf(folder)
      .filter(({ path }) => path !== generator)
      .flatMap((file) => foreignCodeIn(file).map((target) => `${file.path} names ${target}`))
    expect(found, 'import it by its package; shared test code goes in packages/testing').toEqual([])
  },
)

test.for<readonly [source: string, found: readonly string[]]>([
  ["import { a } from '../../idgen/test/a.ts'", ['packages/idgen/test/a.ts']],
  ["export { a } from '../../../test/a.ts'", ['test/a.ts']],
  ['await import(`../../tx/src/${name}.ts`)', ['packages/tx/src']],
  ["new URL('../../../apps/cli/bin/a.js', import.meta.url)", ['apps/cli/bin/a.js']],
  ["join(import.meta.dirname, '..', '..', 'tx', 'test')", ['packages/tx/test']],
  ['fork(`${import.meta.dirname}/../../tx/test/a.ts`)', ['packages/tx/test/a.ts']],
  ["import { a } from '../src/a.ts'", []],
  ["read('../../../docs/reference/locks.md')", []],
])('in a test of the locks, %s names %j', ([source, found]) => {
  expect(foreignCodeIn({ path: 'packages/lock/test/a.test.ts', source })).toEqual(found)
})
