import { mkdir, readdir, readFile, readlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { findProgram, hasServer, isAvailable, temporaryDirectory } from '@lockstep/servers'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { findJdbcDriver } from '../../../src/race/jdbc-driver.ts'
import { lockstep, startLockstep } from '../../command.ts'

const hasJava = isAvailable(
  'java',
  findProgram('javac') !== undefined && (await findJdbcDriver()) !== undefined,
  'Install a JDK, 25 or later, and libmariadb-java.',
)
const directory = await temporaryDirectory('lockstep-race-command-')
afterAll(() => directory.remove())

/** Writes the example into a new folder, with some fields of its race file changed. */
async function example(name, fields = {}) {
  const cwd = join(directory.path, name)
  await mkdir(cwd)
  const { stdout } = await lockstep(['race', '--example', 'shop'], { cwd })
  const path = join(cwd, 'shop/race.json')
  const file = JSON.parse(await readFile(path, 'utf8'))
  await writeFile(path, JSON.stringify({ ...file, settleMs: 300, ...fields }))
  return { cwd, stdout }
}

/** The arguments of the command that an output tells the user to run. */
const argumentsIn = (output) => /^ +npx lockstep (race .*)$/m.exec(output)[1].split(' ')

/** Resolves once a command prints a text to stderr, or ends. */
function printed({ child, finished }, text) {
  let stderr = ''
  return new Promise((resolve) => {
    child.stderr.on('data', (more) => (stderr += more).includes(text) && resolve())
    void finished.then(resolve)
  })
}

async function processesIn(folder) {
  const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name))
  const folders = await Promise.all(pids.map((pid) => readlink(`/proc/${pid}/cwd`).catch(() => '')))
  return pids.filter((_, index) => folders[index].startsWith(folder))
}

describe.concurrent.skipIf(!hasJava || !hasServer('mariadb'))('on MariaDB or MySQL', () => {
  test('the example shows its race, replays it, and shows none after the repair that it names', {
    timeout: 300_000,
  }, async () => {
    const { cwd, stdout: steps } = await example('repair')
    const found = await lockstep(argumentsIn(steps), { cwd })
    expect(found).toMatchObject({ code: 1, stdout: expect.stringMatching(/^Violated/) })
    expect(found.stdout).toContain('?experiment=shop-oversold')
    expect(found.stdout).toMatch(/Shop\.java:17 \(buy\)[^]*Shop\.java:19 \(buy\)/)
    expect(await readFile(join(cwd, 'shop/race.report.html'), 'utf8')).toContain('id="step-3"')

    const replay = [...argumentsIn(found.stdout), '--wait-at', '3', '--json']
    const replayed = await lockstep(replay, { cwd, input: '\n' })
    expect(replayed.stderr).toContain('before step 3.')
    expect(JSON.parse(replayed.stdout)).toMatchObject({ verdict: 'violated', isReplay: true })
    expect(replayed.code).toBe(1)

    const [, number, name, line] = /line (\d+) of (\S+) to:\n\n(.*)/.exec(steps)
    const lines = (await readFile(join(cwd, name), 'utf8')).split('\n')
    await writeFile(join(cwd, name), lines.with(number - 1, line).join('\n'))
    const repaired = await lockstep(argumentsIn(steps), { cwd })
    expect(repaired.stdout).toMatch(/^Nothing found/)
    expect(repaired.code).toBe(0)
  })

  test('a search with nothing to order is undecided, with exit code 4', async () => {
    const { cwd } = await example('undecided', { requests: ['POST /buy/1'] })
    const { code, stdout } = await lockstep(['race', 'shop/race.json', '--lang', 'zh'], { cwd })
    expect(stdout).toMatch(/^无法判定/)
    expect(code).toBe(4)
  })

  test('a service that does not start gives exit code 2, with its last output as plain text', async () => {
    const start = `"${process.execPath}" -e "console.error('no ' + String.fromCharCode(27) + '[2Jlicence')"`
    const { cwd } = await example('broken', { start })
    const { code, stdout, stderr } = await lockstep(['race', 'shop/race.json'], { cwd })
    expect(stderr).toMatch(/last output:\n {2}no .*licence/)
    expect(stderr).not.toContain('\u001b')
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' })
  })
})

test.skipIf(!hasJava || !hasServer('mariadb'))(
  'Ctrl-C leaves no process and no data of MariaDB or MySQL, also when it comes twice',
  async () => {
    const requests = ['POST /buy/1']
    const { cwd } = await example('interrupted', { requests })
    const failure = { format: 'lockstep-race-failure', version: 1, requests, plan: [] }
    await writeFile(join(cwd, 'failure.json'), JSON.stringify(failure))
    const temporary = join(cwd, 'tmp')
    await mkdir(temporary)
    const args = ['race', 'shop/race.json', '--replay', 'failure.json', '--wait-at', '2']
    const env = { ...process.env, TMPDIR: temporary }
    const started = startLockstep(args, { cwd, env })
    const { child, finished } = started
    onTestFinished(() => void child.kill())
    await printed(started, 'press Enter')
    expect(await processesIn(temporary)).not.toEqual([])
    child.kill('SIGINT')
    await printed(started, 'Stopping')
    child.kill('SIGINT')
    const { signal, stderr } = await finished
    expect(stderr).toContain('Stopping')
    expect(signal).toBe('SIGINT')
    expect(await processesIn(cwd)).toEqual([])
    expect(await readdir(temporary)).toEqual([])
  },
)

test('the example overwrites no file', async () => {
  const cwd = join(directory.path, 'taken')
  await mkdir(cwd)
  await writeFile(join(cwd, 'Shop.java'), 'mine')
  expect(await lockstep(['race', '--example', '.'], { cwd })).toMatchObject({
    code: 2,
    stdout: '',
  })
  expect(await readdir(cwd)).toEqual(['Shop.java'])
})
