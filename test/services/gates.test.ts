/** The scripts in `.ci` cannot pass without having tested, and every test file belongs to one of their steps. */
import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { repository } from '../config/base.ts'
import browser from '../config/browser.ts'
import fast from '../config/fast.ts'
import longMysql from '../config/long-mysql.ts'
import long from '../config/long.ts'
import mysql from '../config/mysql.ts'
import nightly from '../config/nightly.ts'
import services from '../config/services.ts'

const bash = (script: string) =>
  spawnSync('bash', ['-euo', 'pipefail', '-c', script], { cwd: repository, encoding: 'utf8' })

const closing = (passed: number, failed: number, skipped: number) =>
  `${passed} passed, ${failed} failed, ${skipped} skipped`
const junit = (failures: number, errors: number, skipped: number) =>
  `Tests run: 9, Failures: ${failures}, Errors: ${errors}, Skipped: ${skipped}`

test.for([
  ['passes', `echo ${closing(3, 0, 0)}`, 0, closing(5, 0, 0)],
  ['fails', `echo ${closing(3, 2, 0)}; exit 1`, 1, closing(5, 2, 0)],
  [
    'names a failed test, in colour',
    `printf "\\033[41m FAIL \\033[49m a > b\\nError: c\\n  at d\\n"; echo ${closing(3, 1, 0)}; exit 1`,
    1,
    ` FAIL  a > b\nError: c\n${closing(5, 1, 0)}`,
  ],
  [
    'names the place of a failure',
    `printf " FAIL  a\\nError: c\\n ❯ helper.ts:1\\n ❯ a.test.ts:2\\n ❯ a.test.ts:3\\n"; exit 1`,
    1,
    ` FAIL  a\nError: c\n ❯ a.test.ts:2\n${closing(2, 1, 0)}`,
  ],
  [
    'expects a failure',
    `echo " FAIL  a"; echo ${closing(3, 0, 0)}`,
    0,
    `in all\n\n${closing(5, 0, 0)}`,
  ],
  ['crashes after its tests', `echo ${closing(3, 0, 0)}; exit 1`, 1, closing(5, 1, 0)],
  ['runs no test', 'true', 1, closing(2, 1, 0)],
  ['skips a test', `echo ${closing(3, 0, 1)}`, 1, closing(5, 0, 1)],
  [
    'passes in Maven',
    `echo "[INFO] ${junit(0, 0, 0)}, Time elapsed: 1 s"; echo "[INFO] ${junit(0, 0, 0)}"`,
    0,
    closing(11, 0, 0),
  ],
  ['fails in Maven', `echo "[ERROR] ${junit(1, 2, 0)}"; exit 1`, 1, closing(8, 3, 0)],
  ['skips a test in Maven', `echo "[WARNING] ${junit(0, 0, 1)}"`, 1, closing(10, 0, 1)],
] as const)('a gate whose first step %s', ([, command, code, end]) => {
  const { status, stdout } = bash(
    `source .ci/steps.sh; tally sh -c '${command}'; tally echo ${closing(2, 0, 0)}; conclude`,
  )
  expect([status, stdout.trim().slice(-end.length)]).toEqual([code, end])
})

test('the closing lines name a failure of each step, however many an earlier one has', () => {
  const { stdout } = bash(
    `source .ci/steps.sh; tally seq -f ' FAIL  early %g' 30; tally seq -f ' FAIL  late %g' 1; conclude`,
  )
  expect(
    stdout
      .split('in all\n')
      .at(-1)
      ?.match(/(early|late) \d+/g),
  ).toEqual(['early 1', 'early 2', 'early 3', 'late 1'])
})

test('the closing lines name the slowest files of all steps, the slowest first', () => {
  const { stdout } = bash(
    `source .ci/steps.sh; tally seq -f 'slow: %g s  early' 61 90; tally echo 'slow: 100 s  late'; conclude`,
  )
  const [, lines] = /== Slowest files\n([^]*?)\n\n/.exec(stdout)
  expect(lines.split('\n')).toHaveLength(15)
  expect(lines).toMatch(/^  100 s  late\n   90 s  early\n/)
})

test.for([
  'run 0/4',
  'run 5/4',
  'run 1',
  'run 1/2 2/2',
  'full 1/9',
  'full lng',
  'full --help',
  'full 1/2 2/2',
])('.ci/%s prints the usage', (line) => {
  expect(bash(`.ci/${line}`)).toMatchObject({ status: 2, stdout: '', stderr: /^usage: / })
})

test('a part of the gates runs each configuration', () => {
  const parts = readFileSync(join(repository, '.ci/parts.sh'), 'utf8')
  const run = Array.from(
    parts.matchAll(/tally (?:env .*)?npm (?:run )?(test\S*)/g),
    ([, name]) => name,
  )
  const configurations = ['slow', 'services', 'mysql', 'browser', 'long', 'long-mysql', 'nightly']
  expect(run).toEqual(
    expect.arrayContaining(['test', ...configurations.map((one) => `test:${one}`)]),
  )
})

test('every test file is in exactly one configuration', () => {
  const filesOf = ({ test: { root = '.', include, exclude } }) => {
    const cwd = resolve(repository, root)
    return globSync(include, { cwd, exclude }).map((file) => join(cwd, file))
  }
  const onEitherServer = new Set([services, mysql, long, longMysql].flatMap(filesOf))
  const configured = [...[fast, nightly, browser].flatMap(filesOf), ...onEitherServer]
  const all = globSync('{apps,packages,test,pack,extras}/**/*.{test,spec}.{ts,tsx,js}', {
    cwd: repository,
    exclude: ['**/node_modules', '**/dist'],
  })
  expect(configured.toSorted()).toEqual(all.map((file) => join(repository, file)).toSorted())
})
