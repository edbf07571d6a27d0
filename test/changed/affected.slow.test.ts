import { execFileSync } from 'node:child_process'
import { appendFileSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { read } from '../sources.ts'
import { affectedSince, testsOf } from './affected.ts'

/** A repository with our manifests, and nothing else. */
const checkout = await temporaryDirectory('lockstep-changed-')
const settings = ['user.name=test', 'user.email=test@example.org', 'commit.gpgsign=false']

function git(...args: readonly string[]): void {
  const options = settings.flatMap((setting) => ['-c', setting])
  execFileSync('git', [...options, ...args], { cwd: checkout.path, stdio: 'pipe' })
}

function append(file: string, text = '\n'): void {
  const path = join(checkout.path, file)
  mkdirSync(dirname(path), { recursive: true })
  appendFileSync(path, text)
}

function commit(): void {
  git('add', '.')
  git('commit', '--message=change')
}

beforeAll(() => {
  const manifests = read('.gitignore', '{.,apps/*,packages/*}/{package*,turbo}.json')
  for (const { path, source } of manifests) append(path, source)
  git('init', '--initial-branch=main')
  commit()
})
beforeEach(() => {
  git('checkout', '--force', '-B', 'work', 'main')
  git('clean', '--force', '-d')
})
afterAll(() => checkout.remove())

test.for([
  ['packages/zab/src/a.ts', 'packages/lock', 'packages/host'],
  ['packages/zab/test/a.ts', 'packages/zab', 'packages/lock'],
  ['packages/testing/src/a.ts', 'packages/drivers', 'packages/process'],
  ['docs/guides/histories.md', 'apps/cli', 'packages/raft'],
  ['apps/cli/src/main.ts', 'apps/bench', 'apps/grader'],
] as const)('a change to %s affects %s, and not %s', ([file, affected, spared]) => {
  append(file)
  const folders = affectedSince('main', checkout.path)
  expect(folders).toContain(affected)
  expect(folders).not.toContain(spared)
})

test.for(['raft', 'zab', 'idgen', 'lock', 'tx', 'shop', 'patterns', 'framework'])(
  'a lesson of %s affects no other library, and its review only the page and the site',
  (area) => {
    const folder = `packages/${area}`
    append(`${folder}/lab/review/questions.ts`)
    expect(affectedSince('main', checkout.path)).toEqual(['apps/playground', 'apps/site', folder])
    append(`${folder}/lab/lessons/topic/en.ts`)
    const folders = affectedSince('main', checkout.path)
    expect(folders).toContain('apps/cli')
    expect(folders.filter((one) => one.startsWith('packages/'))).toEqual([folder])
  },
)

test.for([
  [['packages/tx/lab/lessons/tcc/en.ts', 'packages/tx/lab/review/a.ts'], 'packages/tx/test/lab/'],
  [['packages/tx/lab/lessons/tcc/en.ts', 'packages/tx/lab/lessons/steady.ts'], 'packages/tx/'],
  [['packages/tx/lab/lessons/tcc/en.ts', 'packages/raft/src/a.ts'], 'packages/tx/'],
] as const)('after a change to %j, the tests of tx include those in %s', ([files, path]) => {
  expect(testsOf('packages/tx', files)).toContain(path)
})

test("after a change to a lesson, all of an app's tests run", () => {
  expect(testsOf('apps/playground', ['packages/tx/lab/lessons/tcc/en.ts'])).toEqual([
    'apps/playground/',
  ])
})

test("a branch's own commits count, and later ones of its base do not", () => {
  git('checkout', '-B', 'ahead')
  append('packages/sim/test/a.ts')
  commit()
  git('checkout', 'work')
  append('packages/race/test/a.ts')
  commit()
  expect(affectedSince('ahead', checkout.path)).toEqual(['packages/race'])
})

test.for(['test/config/base.ts', 'package-lock.json'])('%s affects every workspace', (file) => {
  append(file)
  const tested = read('{apps,packages}/*/package.json').filter(
    ({ source }) => JSON.parse(source).scripts?.test,
  )
  expect(affectedSince('main', checkout.path)).toEqual(tested.map(({ path }) => dirname(path)))
})
