import { once } from 'node:events'
import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { lockstep, startLockstep } from '../../command.ts'

const root = join(import.meta.dirname, '../../../../..')
let cwd = ''
const challenge = (...args: string[]) => lockstep(['challenge', ...args], { cwd })

beforeAll(async () => {
  cwd = await mkdtemp(join(tmpdir(), 'lockstep-challenge-'))
  await symlink(join(root, 'node_modules'), join(cwd, 'node_modules'))
  await writeFile(join(cwd, 'package.json'), '{"type":"module"}')
})
afterAll(() => rm(cwd, { recursive: true }))

test('a reader begins a challenge, fails it on a line, and passes it', async () => {
  const { challenges } = JSON.parse((await challenge('--json')).stdout)
  expect(challenges).toHaveLength(21)
  expect((await challenge('ids-clock', '--lang', 'zh')).stdout).toContain('雪花算法')
  const file = join(cwd, 'ids-clock.ts')
  const starter = await readFile(file, 'utf8')

  const failed = await challenge('ids-clock', 'ids-clock.ts')
  expect(failed.stdout).toMatch(/^Code +ids-clock.ts:3: standing\(\d+, \d+\) returned 'later'$/m)
  expect(failed.code).toBe(1)

  // As Windows PowerShell saves it.
  const solved = starter.replace(
    "return 'later'",
    "return ['earlier', 'same', 'later'][Math.sign(clockTick - lastTick) + 1]",
  )
  await writeFile(file, `\ufeff${solved.replaceAll('\n', '\r\n')}`, 'utf16le')
  expect((await challenge('ids-clock')).code).toBe(2)
  const passed = await challenge(
    'ids-clock',
    'ids-clock.ts',
    '--json',
    '--seed',
    '5',
    '--steps',
    '500',
  )
  expect([passed.code, JSON.parse(passed.stdout)]).toMatchObject([
    0,
    { result: 'passed', tried: { seeds: 12, firstSeed: 5, extended: {} } },
  ])
  expect(passed.stderr).toBe('')
})

test('a report in Chinese has no English label or verdict', async () => {
  await challenge('unique-ids')
  const { stdout } = await challenge('unique-ids', 'unique-ids.ts', '--lang', 'zh')
  expect(stdout).toMatch(/^结果 {5}不安全$[^]*^结论 {5}.*\p{Script=Han}/mu)
  expect(stdout).not.toMatch(/^[A-Z][a-z]+ |(?:[a-z]+ ){3}/m)
})

const solution =
  'export const onTry = (state) => ({ none: "run", tried: "repeat" })[state] ?? "refuse"'

test('a pass says what its search tried, and the printed flags repeat it', async () => {
  await writeFile(join(cwd, 'right.ts'), solution)
  const first = await challenge('tx-tcc-try', 'right.ts', '--steps', '500')
  expect(first.stdout).toMatch(/^Result +passed: no violation found$[^]*Extended search/m)
  const [, flags = ''] = /^Repeat +with (.*)/m.exec(first.stdout) ?? []
  expect(await challenge('tx-tcc-try', 'right.ts', ...flags.split(' '))).toEqual(first)
})

test('without flags, the search of a rule counts steps and not seconds', async () => {
  await writeFile(join(cwd, 'right.ts'), solution)
  const usual = await challenge('tx-tcc-try', 'right.ts', '--seed', '1')
  expect(usual).toEqual(
    await challenge('tx-tcc-try', 'right.ts', '--seed', '1', '--steps', '20000'),
  )
  expect(usual.code).toBe(0)
})

test('a protocol’s first answer comes before a minute of searching, and Ctrl-C is no pass', async () => {
  await writeFile(join(cwd, 'right.ts'), (await challenge('unique-ids', '--solution')).stdout)
  const { child, finished } = startLockstep(['challenge', 'unique-ids', 'right.ts'], { cwd })
  await once(child.stderr ?? child, 'data')
  child.kill('SIGINT')
  expect(await finished).toMatchObject({
    code: 130,
    stdout: '',
    stderr: expect.stringMatching(/^No violation found so far.* 60 s.*\nCancelled/),
  })
})

test.for([
  [
    'a promise that nobody awaits',
    'Promise.resolve().then(() => null.x)',
    /answer.ts:1: The code threw/,
  ],
  ['an exit', 'process.exit(0)', /stopped responding/],
] as const)('%s is no pass', async ([, code, said]) => {
  await writeFile(join(cwd, 'answer.ts'), `${code}\n${solution}`)
  const { code: exit, stdout } = await challenge('tx-tcc-try', 'answer.ts', '--seconds', '0')
  expect([exit, stdout]).toEqual([1, expect.stringMatching(said)])
})

test("the manual's file of a teacher grades answers, and a wrong one says what it lacks", async () => {
  const manual = await readFile(join(root, 'docs/guides/challenges.md'), 'utf8')
  const [, example = ''] = /```ts\n([^]*?)```/.exec(manual) ?? []
  await writeFile(join(cwd, 'teacher.ts'), example)
  const resultOf = async (comparison: string) => {
    await writeFile(
      join(cwd, 'mine.ts'),
      `export const hasWon = (votes, voters) => votes ${comparison} voters / 2`,
    )
    return JSON.parse(
      (await challenge('quorum', 'mine.ts', '--from', 'teacher.ts', '--json', '--seconds', '0'))
        .stdout,
    )
  }
  expect(await resultOf('>')).toMatchObject({ result: 'passed' })
  expect(await resultOf('>=')).toMatchObject({
    result: 'unsafe',
    verdict: { by: 'election safety' },
  })

  await writeFile(join(cwd, 'wrong.ts'), example.replace("id: 'quorum'", "id: '../quorum'"))
  const { code, stderr } = await challenge('--from', 'wrong.ts')
  expect([code, stderr]).toEqual([2, expect.stringContaining('default.0.id')])
})
