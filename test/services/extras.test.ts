/** The installer of the extras, in a small checkout whose `npm` is a script. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'

/** Installs `tool`, whose command prints the version in the lockfile. `HALFWAY` is a command that runs in between. */
const npm = `#!/bin/sh
mkdir -p node_modules/.bin node_modules/tool/node_modules/part node_modules/@tool/glibc
eval "$HALFWAY"
cp package-lock.json node_modules/tool/command
ln -s ../tool/command node_modules/.bin/tool
echo added
`

async function checkout() {
  const directory = await temporaryDirectory('lockstep 扩展 (1) ')
  onTestFinished(() => directory.remove())
  const at = (path: string): string => join(directory.path, path)
  const lock = (version: number): void => {
    const binary = { optional: true, os: [process.platform], cpu: [process.arch] }
    const packages = {
      'node_modules/tool/node_modules/part': {},
      'node_modules/@tool/glibc': binary,
      'node_modules/@tool/musl': binary,
      'node_modules/@other/aix': { ...binary, os: ['aix'] },
      other: { optional: true },
    }
    writeFileSync(at('extras/package-lock.json'), JSON.stringify({ version, packages }))
  }
  await cp(join(import.meta.dirname, '../../extras'), at('extras'), { recursive: true })
  writeFileSync(at('extras/package.json'), '{ "type": "module", "dependencies": { "tool": "1" } }')
  writeFileSync(at('npm'), npm, { mode: 0o755 })
  lock(1)
  const install = async (HALFWAY = '') => {
    const env = { PATH: `${directory.path}:${process.env['PATH']}`, HALFWAY, ROOT: directory.path }
    const child = spawn(process.execPath, [at('extras/main.ts')], { env, detached: true })
    const [stdout, stderr] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'exit'),
    ])
    return { code: child.exitCode, stdout, stderr }
  }
  const version = (): unknown =>
    JSON.parse(readFileSync(at('node_modules/.bin/tool'), 'utf8')).version
  /** Without the link that marks the complete one. */
  const attempts = (): number => readdirSync(at('node_modules/.extras')).length - 1
  return { at, lock, install, version, attempts }
}

const installed = { code: 0, stdout: '', stderr: expect.stringMatching(/^Installing.*\nadded\n$/) }
const silent = { code: 0, stdout: '', stderr: '' }

test('the extras are installed once, and again when their lockfile changes', async () => {
  const { lock, install, version, attempts } = await checkout()
  expect(await install()).toEqual(installed)
  expect(await install()).toEqual(silent)
  lock(2)
  expect(await install()).toEqual(installed)
  expect([version(), attempts()]).toEqual([2, 1])
})

test.each([
  ['npm ci', 'node_modules'],
  ['npm install', 'node_modules/tool/node_modules/part'],
])('they are installed again after %s has removed %s', async (_, path) => {
  const { at, install, attempts } = await checkout()
  await install()
  await rm(at(path), { recursive: true })
  expect(await install()).toEqual(installed)
  expect([existsSync(at(path)), attempts()]).toEqual([true, 1])
})

test.each([
  ['fails', 'exit 1', { code: 2, stderr: expect.stringContaining('could not be installed') }],
  [
    'misses a binary',
    'rm -r node_modules/@tool',
    { code: 2, stderr: expect.stringContaining("a tool's binary") },
  ],
  ['is killed', 'kill -9 0', { code: null }],
])('an install that %s does not count, and the next one removes it', async (_, halfway, end) => {
  const { install, version, attempts } = await checkout()
  expect(await install(halfway)).toMatchObject(end)
  expect(await install()).toEqual(installed)
  expect([version(), attempts()]).toEqual([1, 1])
})

test('a second command may begin and end during an install', async () => {
  const { install, version, attempts } = await checkout()
  const second = `HALFWAY= "${process.execPath}" "$ROOT/extras/main.ts" && test -d "$PWD" || exit 1`
  expect(await install(second)).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/added\nadded\n$/),
  })
  expect([version(), attempts()]).toEqual([1, 1])
})

test('a package of the main install is never replaced', async () => {
  const { at, install } = await checkout()
  mkdirSync(at('node_modules/tool'), { recursive: true })
  expect(await install()).toMatchObject({ code: 2, stderr: expect.stringContaining('Run npm ci') })
})
