/** Checkouts as people have them. The page's site and explanations must come out as they do here. */
import { execFile } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { inDirectory } from '@lockstep/servers'
import { afterAll, expect, test } from 'vitest'
import { copyOfRepository } from '../repository-copy.ts'

const root = join(import.meta.dirname, '../../..')
const run = promisify(execFile)

const copy = await copyOfRepository('lockstep 学习笔记 (1) ')
afterAll(() => copy.remove())

// Another program adds `course.json` to the site's folder.
const contentOf = (folder: string) =>
  globSync('**/*.{html,json}', { cwd: folder, exclude: ['course.json'] })
    .toSorted()
    .map((path) => [path, readFileSync(join(folder, path), 'utf8')])

test.each([
  ['api', 'apps/site/src/main.ts'],
  ['patterns', 'apps/playground/tools/explanations/main.ts'],
  ['code', 'apps/playground/tools/explanations/deciding-main.ts'],
])('%s is complete with the paths of Windows, in an odd folder', async (name, generator) => {
  const imitation = ['--import', './test/services/windows-paths.ts']
  const args = ['--conditions=@lockstep/source', ...imitation, generator, join(copy.path, 'out')]
  await run(process.execPath, args, { cwd: copy.path })
  const built = contentOf(join(root, 'apps/playground/dist/page', name))
  expect(built).not.toEqual([])
  expect(contentOf(join(copy.path, 'out'))).toEqual(built)
})

test('Git for Windows checks out no CRLF', async () => {
  await inDirectory(async (cwd) => {
    const git = (...args: string[]) => run('git', ['-c', 'core.autocrlf=true', ...args], { cwd })
    for (const file of ['.gitattributes', 'package.json'])
      await cp(join(root, file), join(cwd, file))
    await git('init')
    await git('add', '.')
    await git('checkout-index', '--all', '--prefix=out/')
    expect(readFileSync(join(cwd, 'out/package.json'), 'utf8')).not.toContain('\r')
  })
})

test.each([
  ['22.18.0', 2],
  ['24.21.0', 0],
])('Node %s gets one sentence before a build, and the exit code %d', async (version, code) => {
  await inDirectory(async (cwd) => {
    for (const file of ['package.json', 'apps/cli/bin', 'pack']) {
      await cp(join(root, file), join(cwd, file), { recursive: true })
    }
    const old = `Object.defineProperty(process.versions,'node',{value:'${version}'})`
    const { PATH, HOME } = process.env
    const args = [
      'run',
      'prestart',
      '--silent',
      `--node-options=--import=data:text/javascript,${old}`,
    ]
    const ended = await run('npm', args, { cwd, env: { PATH, HOME } }).catch((error) => error)
    expect({ code: 0, ...ended }).toMatchObject({
      code,
      stderr: expect.stringMatching(/^lockstep needs Node 26 or newer;.*\n$/),
    })
  })
})

test('a folder that Vite cannot build in gets one sentence', async () => {
  await inDirectory(async (directory) => {
    const cwd = join(directory, 'C# notes')
    for (const file of ['package.json', 'apps/cli/bin', 'pack']) {
      await cp(join(root, file), join(cwd, file), { recursive: true })
    }
    await expect(run('npm', ['start', '--silent'], { cwd })).rejects.toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/^lockstep cannot be built in .*'#'.*\n$/),
    })
  })
})

test.for([
  ['pack/lockstep.js', {}, 'without --ignore-scripts'],
  ['pack/prepare.js', { _PACOTE_NO_PREPARE_: '', npm_config_global: 'true' }, 'in a project'],
] as const)(
  '%s says in one sentence why an install from git has no build',
  async ([file, env, remedy]) => {
    await inDirectory(async (cwd) => {
      for (const name of ['package.json', file]) await cp(join(root, name), join(cwd, name))
      await expect(run(process.execPath, [file], { cwd, env })).rejects.toMatchObject({
        code: 2,
        stderr: expect.stringMatching(new RegExp(`^lockstep .*${remedy}.*\\n$`)),
      })
    })
  },
)
