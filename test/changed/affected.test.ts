import { expect, test } from 'vitest'
import { affectedBy, workspaces } from './affected.ts'

const all = [
  { name: 'c', folder: 'apps/c', dependencies: ['b'], reads: [] },
  { name: 'b', folder: 'packages/b', dependencies: ['a', 'ws'], reads: [] },
  { name: 'a', folder: 'packages/a', dependencies: [], reads: [] },
  { name: 'ab', folder: 'packages/ab', dependencies: [], reads: [] },
]

test.each([
  ['packages/a/src/a.ts', ['apps/c', 'packages/a', 'packages/b'], false],
  ['packages/ab/src/a.ts', ['packages/ab'], false],
  ['apps/c/README.md', ['apps/c'], true],
  ['docs/operating.md', [], true],
  ['package-lock.json', ['apps/c', 'packages/a', 'packages/ab', 'packages/b'], true],
  ['test/config/base.ts', ['apps/c', 'packages/a', 'packages/ab', 'packages/b'], true],
])('a change to %s affects %j', (file, folders, isRepository) => {
  expect(affectedBy([file], all)).toEqual({ folders, isRepository })
})

test('what only tests and labs depend on counts too', () => {
  const of = (name: string) => affectedBy([`packages/${name}/src/index.ts`], workspaces()).folders
  expect(of('servers')).toContain('packages/drivers')
  expect(of('zab')).toContain('packages/lock')
  expect(of('zab')).not.toContain('packages/host')
})

test.each([
  ['docs/ids.md', 'packages/idgen'],
  ['docs/histories.md', 'apps/cli'],
  ['packages/testing/src/virtual-time.ts', 'packages/drivers'],
])('a change to %s affects %s, which reads or runs it', (file, folder) => {
  expect(affectedBy([file], workspaces()).folders).toContain(folder)
})
