/** Turbo replays a task while its inputs are unchanged, so they must include all that its tests use. */
import { globSync } from 'node:fs'
import { posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { read, roomsIn, type Source } from '../sources.ts'
import { codeOf, outsidePathsOf } from './references.ts'
import { root, turbo } from './turbo.ts'

interface Task {
  readonly taskId: string
  readonly hash: string
  readonly command: string
  readonly directory: string
  readonly inputs: Readonly<Record<string, string>>
  readonly dependencies: readonly string[]
  readonly envMode: string
}

const withSlashes = (path: string): string => path.replaceAll('\\', '/')
const filesAt = (globs: readonly string[]): readonly string[] =>
  globSync([...new Set(globs)], { cwd: root }).map(withSlashes)

function planOf(args: readonly string[], env = process.env): ReadonlyMap<string, Task> {
  const tasks: readonly Task[] = JSON.parse(turbo(['run', ...args, '--dry=json'], env)).tasks
  return new Map(tasks.map((task) => [task.taskId.replace('@lockstep/', ''), task]))
}

const plan = planOf(['test', 'build', 'build:page'])
const workspaces = [...roomsIn('packages'), ...roomsIn('apps')]

/** The files in the hash of a task, with those of the tasks that it depends on. */
function inputsOf(id: string): ReadonlySet<string> {
  const files = new Set<string>()
  const reached = new Set([id])
  // A loop over a set also visits what is added during it.
  for (const one of reached) {
    const { directory, inputs, dependencies } = plan.get(one) as Task
    for (const file of Object.keys(inputs)) files.add(posix.join(withSlashes(directory), file))
    for (const other of dependencies) reached.add(other.replace('@lockstep/', ''))
  }
  return files
}

/**
 * The sources of the workspaces that a file imports. Shared test code brings those of its peers. A library that
 * imports another's lab takes its servers, and only an app takes its lessons.
 */
function importedBy({ path: own, source }: Source): readonly string[] {
  const imports = source.matchAll(
    /(?:^(?:import|export|\}).* from |import\(|resolve\()'@lockstep\/([\w-]+)([^']*)'/gm,
  )
  const ofLab = own.startsWith('apps/') ? '!(review)/**/*.*' : '{model,checks,display}/**/*.*'
  return [...imports].flatMap(([, name, path = '']) => [
    `{packages,apps}/${name}/{package.json,src/**/*.*}`,
    ...(path.endsWith('lab') ? [`packages/${name}/lab/{*.ts,!(review)/*.ts,${ofLab}}`] : []),
    ...(path.includes('/review') ? [`packages/${name}/lab/review/**/*.ts`] : []),
    ...(name === 'testing' ? read(`packages/testing/src${path}.ts`).flatMap(importedBy) : []),
  ])
}

/** The files outside of its workspace that a file names, relative to itself or to the root. */
function readBy(file: Source): readonly string[] {
  const fromRoot = file.source.match(/(?<=')(apps|deploy|docs|packages)\/[\w./*-]+(?=')/g) ?? []
  return [...outsidePathsOf(file), ...fromRoot]
    .filter((path) => !/^(\.|node_modules|(apps|docs|packages)$)/.test(path))
    .map((path) => (posix.extname(path) === '' ? `${path}/**/*.*` : path))
}

/** `npm pack` writes it, and only an installed command reads it. */
const buildStamp = 'apps/cli/build.json'
const tested = workspaces.filter(({ folder }) => filesAt([`${folder}/test`]).length > 0)

describe.each(tested)('the test task of $folder', ({ name, folder }) => {
  test('runs its own tests, and hides the variables that it does not declare', () => {
    expect(plan.get(`${name}#test`)).toMatchObject({
      command: `vitest run --root ../.. ${folder}/`,
      envMode: 'strict',
    })
  })

  test('has all that its code imports or names among its inputs', () => {
    const code = codeOf(folder)
    const inputs = inputsOf(`${name}#test`)
    const used = filesAt([
      '{vitest.config.ts,test/setup.ts,test/config/*,package-lock.json}',
      `${folder}/{*.md,*.json,{bin,example,java,lab,src,test,tools}/**/*.*}`,
      ...code.flatMap(importedBy),
      ...code.flatMap(readBy),
    ])
    expect(
      used.filter((file) => !inputs.has(file) && file !== buildStamp),
      `declare the dependency, or add the input to ${folder}/turbo.json`,
    ).toEqual([])
  })
})

test.for<readonly [file: string, task: string, isInput: boolean]>([
  ['packages/testing/src/virtual-time.ts', 'drivers#test', true],
  ['packages/zab/src/index.ts', 'lock#test', true],
  ['packages/race/src/index.ts', 'site#test', true],
  ['packages/race/src/index.ts', 'playground#build:page', true],
  ['java/lessons/pom.xml', 'playground#build:page', true],
  ['java/lessons/src/main/java/lessons/pattern_state/Main.java', 'playground#build:page', true],
  ['java/distributed/src/main/java/distributed/locks/Seats.java', 'playground#build:page', true],
  ['java/distributed/src/test/java/distributed/locks/Show.java', 'playground#test', true],
  ['tsconfig.base.json', 'playground#build:page', true],
  ['apps/cli/README.md', 'site#test', true],
  ['packages/sim/src/index.ts', 'drivers#test', false],
  ['packages/drivers/test/sql.test.ts', 'lock#test', false],
  ['docs/guides/raft.md', 'lock#test', false],
  ['packages/raft/lab/model/servers.ts', 'lock#test', true],
  ['packages/raft/lab/lessons/elections/en.ts', 'lock#test', false],
  ['packages/raft/lab/lessons/elections/en.ts', 'playground#build:page', true],
  ['packages/raft/lab/lessons/elections/en.ts', 'raft#build', true],
])('%s is an input of %s: %s', ([file, task, isInput]) => {
  expect(inputsOf(task).has(file)).toBe(isInput)
})

test('a variable of ours changes the hash', () => {
  const hashWith = (env: NodeJS.ProcessEnv): string | undefined =>
    planOf(['test', '--filter=@lockstep/process'], env).get('process#test')?.hash
  const { hash } = plan.get('process#test') as Task
  expect(hashWith(process.env)).toBe(hash)
  expect(hashWith({ ...process.env, LOCKSTEP_SEED: 'another' })).not.toBe(hash)
})
