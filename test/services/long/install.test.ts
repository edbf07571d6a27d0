/** Each way in `docs/start/installing.md`, by the commands of that page. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { textOf } from '../../deployment.ts'
import { entryPointsOf, libraries, published } from '../../published.ts'
import { stepsOf } from '../../tutorial.ts'
import { follow } from '../follow.ts'
import { commandCases, ownNameCases } from './installed-cases.ts'
import { OutsideProject, pack, packAllInOne } from '../outside-project.ts'
import { installedRaceCase } from './installed-race.ts'

const directory = await temporaryDirectory('lockstep-install-')
const projectNamed = (name: string) => new OutsideProject(join(directory.path, name))
// npm clones the repository, installs its tools and builds it, which takes minutes. It sees only what is committed.
const gitUrl = `git+${pathToFileURL(join(import.meta.dirname, '../../..')).href}`
/** 0.4.0, the last release without subpaths. */
const earlierCommit = 'a6e76fff'
const installMs = 1_200_000
let tarball = ''

beforeAll(async () => {
  tarball = await packAllInOne(directory.path)
}, installMs)

afterAll(() => directory.remove())

/** Follows a section of the page in a project, and expects the output that it shows. */
async function followSection(heading: string, project: OutsideProject): Promise<void> {
  const sections = textOf('docs/start/installing.md').split(/^## /m)
  const section = (sections.find((one) => one.startsWith(`${heading}\n`)) ?? '')
    .replace('/path/to/lockstep/lockstep-*.tgz', tarball)
    .replace('git+file:///path/to/lockstep', gitUrl)
    .replace('lockstep play', 'lockstep play --port 0')
    .replace(':8080/', ':…/')
  const steps = stepsOf(section)
  expect(steps).not.toEqual([])
  const shell = { cwd: project.path, env: project.env }
  for (const step of steps)
    expect(await follow(step, shell, AbortSignal.timeout(installMs))).toBeUndefined()
}

function npmCases(project: OutsideProject): void {
  ownNameCases(project)
  commandCases(project)
  installedRaceCase(project)
}

function globalCases(project: OutsideProject): void {
  const command = `${project.path}-global/bin/lockstep`
  commandCases(project, command)
  installedRaceCase(project, command)
}

describe.for([
  ['the tarball', 'In a Node project'],
  ['a git URL', 'From a git URL'],
] as const)('npm installs %s', ([, heading]) => {
  const project = projectNamed(heading)
  beforeAll(async () => {
    await project.write('package.json', '{}')
    await followSection(heading, project)
  }, installMs)
  npmCases(project)
})

describe('npm installs the tarball globally', () => {
  const project = projectNamed('java')
  beforeAll(async () => {
    await project.write('pom.xml', '<project/>')
    await followSection('For a Java project', project)
  }, installMs)
  globalCases(project)
})

describe.for(['10.34.11', '12.32.0'])('pnpm %s installs the tarball', (version) => {
  const project = projectNamed(`pnpm-${version}`)
  beforeAll(async () => {
    await project.write('package.json', '{ "type": "module" }')
    // The store of pnpm goes there.
    project.env['XDG_DATA_HOME'] = `${project.path}-data`
    // `npm run` passes on our own setting, with which pnpm 10 prints nothing.
    project.env['npm_config_loglevel'] = undefined
    await project.run('npm', 'install', '--global', `pnpm@${version}`)
    await followSection('With pnpm', project)
  }, installMs)
  commandCases(project)
  installedRaceCase(project)

  test('every subpath loads', async () => {
    const subpaths = libraries.flatMap(entryPointsOf).map((name) => name.slice(1))
    const code = 'process.argv.slice(1).forEach(require)'
    await expect(project.run(process.execPath, '-e', code, ...subpaths)).resolves.toBe('')
  })

  test('the copied shop compiles', async () => {
    const types = ['node', 'pg', 'node-zookeeper-client'].map((name) => `@types/${name}`)
    const clients = ['@electric-sql/pglite', 'ioredis', 'mysql2', 'node-zookeeper-client', 'pg']
    await project.run('pnpm', 'add', 'typescript', 'valibot', ...clients, ...types)
    await project.run('lockstep', 'init', 'copy')
    expect(await project.run('tsc', '-p', 'copy')).toBe('')
  })
})

describe('over an install of 0.4.0', () => {
  const git = projectNamed('earlier-git')
  const local = projectNamed('earlier-tarball')
  const java = projectNamed('earlier-java')

  beforeAll(async () => {
    await git.installAllInOne(`${gitUrl}#${earlierCommit}`)
    await git.run('npm', 'pack', './node_modules/lockstep', '--ignore-scripts')
    const earlier = join(git.path, 'lockstep-0.4.0.tgz')
    await local.installAllInOne(earlier)
    await java.write('pom.xml', '<project/>')
    await java.run('npm', 'install', '--global', earlier)
  }, installMs)

  describe('npm installs a git URL', () => {
    beforeAll(() => followSection('From a git URL', git), installMs)
    npmCases(git)
  })

  describe('npm installs the tarball', () => {
    beforeAll(() => local.run('npm', 'install', tarball).then(() => undefined), installMs)
    npmCases(local)
  })

  describe('npm installs the tarball globally', () => {
    beforeAll(
      () => java.run('npm', 'install', '--global', tarball).then(() => undefined),
      installMs,
    )
    globalCases(java)
  })
})

describe('npm installs each package from its own tarball', () => {
  const project = projectNamed('single')
  beforeAll(async () => {
    await pack(directory.path)
    await project.install(published)
  }, installMs)
  ownNameCases(project)
  commandCases(project)
})
