import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { labNamed } from '@lockstep/playground/areas'
import { inDirectory } from '@lockstep/servers'
import { blankScenario, encodeLink } from '@lockstep/sim'
import { afterEach, expect, test, vi } from 'vitest'
import { probe } from './echo-lab.ts'
import { inProcess, interrupt } from './in-process.ts'

const echo = join(import.meta.dirname, 'echo-lab.ts')
/** With one worker the runs take place in this thread, where `probe` sees them. */
const vary = (...args: string[]) => inProcess('vary', echo, '--new', '--workers', '1', ...args)

afterEach(() => {
  vi.restoreAllMocks()
})

test('each value has the median and the range of its seeds', async () => {
  const { code, stdout } = await vary(
    'waitMs',
    '10..30:20',
    '--figure',
    'total.p50Ms',
    '--seed',
    '4',
  )
  expect(stdout).toMatch(/^10 +15 \(14\.\.16\) +0 of \d+ +holds: 3\n30 +35 \(34\.\.36\) /m)
  expect(stdout).not.toContain('Incomplete')
  expect(code).toBe(0)
})

test('JSON and CSV have every run, with values of the type of the setting', async () => {
  await inDirectory(async (directory) => {
    const file = join(directory, 'runs.csv')
    const { stdout } = await vary('waitMs', '10,10.0,20', '--seeds', '2', '--json', '--csv', file)
    const { points, runs, isComplete } = JSON.parse(stdout)
    expect([runs.length, isComplete]).toEqual([4, true])
    expect(points).toMatchObject([
      { value: 10, figures: { 'total.p50Ms': { min: 11, max: 12 } } },
      { value: 20, figures: { 'total.p50Ms': { min: 21, max: 22 } } },
    ])
    const rows = (await readFile(file, 'utf8')).trim().split('\r\n')
    expect(rows.map((row) => row.split(',', 3).join())).toEqual([
      'waitMs,seed,verdict',
      '10,1,holds',
      '20,1,holds',
      '10,2,holds',
      '20,2,holds',
    ])
  })
})

test('other threads make the runs, with the same output', async () => {
  const args = ['echo', '--new', '--lab', echo, 'fate', '--seeds', '4', '--json', '--workers']
  const alone = await inProcess('vary', ...args, '1')
  const onRun = vi.spyOn(probe, 'onRun')
  expect(await inProcess('vary', ...args, '2')).toEqual(alone)
  expect([JSON.parse(alone.stdout).runs.length, onRun.mock.calls.length]).toEqual([12, 0])
})

test.each(['violated', 'unknown'])(
  'a run that is %s fails, and its command replays it',
  async (is) => {
    const set = ['--set', 'waitMs=20', '--set', 'seed=1', '--set', 'fate=holds']
    const { code, stdout } = await vary('fate', `holds,${is}`, ...set)
    expect(stdout).toContain(`holds: 2, ${is}: 1`)
    expect(code).toBe(1)
    // The path of the lab may need quotes.
    const options = /^Replay +npx lockstep run .*echo-lab\.ts\S* (.*)/m.exec(stdout)?.[1] ?? ''
    const replay = await inProcess('run', echo, ...options.replaceAll('"', '').split(' '), '--json')
    expect(JSON.parse(replay.stdout)).toMatchObject({
      seed: 2,
      verdict: { is },
      figures: { total: { p50Ms: 22 } },
    })
  },
)

test('with a flaw, one violated run is expected', async () => {
  expect((await vary('fate', '--flaw', 'harmless')).code).toBe(0)
  expect((await vary('fate', 'holds', '--flaw', 'harmless')).code).toBe(1)
})

test('Ctrl-C prints the runs that have ended, and says that there are more', async () => {
  let started = 0
  vi.spyOn(probe, 'onRun').mockImplementation(() => {
    if (++started === 4) interrupt()
  })
  const { code, stdout } = await vary('waitMs', '10,20')
  expect(stdout).toMatch(/holds: 2\n20 .* holds: 1\n/)
  expect(stdout).toContain('Incomplete: interrupted after 3 of 6 runs')
  expect([code, started]).toEqual([130, 4])
})

test.for<[args: string[], says: RegExp]>([
  [['waitMs', '10,101'], /waitMs=101.*at most 100/],
  [['load.thinkMs', '100,1', '--set', 'healMs=200000'], /load.thinkMs=1\..*at most 100000/],
  [['waitMs', '30..10'], /a range such as/],
  [['colour', 'red'], /Choose one of: .*waitMs/],
  [['seed', '1,2'], /--seeds/],
  [['waitMs', '--csv', '/nowhere/runs.csv'], /Name another file with --csv/],
])('%s is refused before anything runs', async ([args, says]) => {
  const onRun = vi.spyOn(probe, 'onRun')
  expect(await vary(...args)).toEqual({ code: 2, stdout: '', stderr: expect.stringMatching(says) })
  expect(onRun).not.toHaveBeenCalled()
})

test('an unknown figure is refused after one run, and an absent operation is named', async () => {
  const onRun = vi.spyOn(probe, 'onRun')
  const { code, stderr } = await vary('waitMs', '--figure', 'speed')
  expect([code, onRun.mock.calls.length]).toEqual([2, 1])
  expect(stderr).toContain('total.p50Ms')
  const absent = await vary('waitMs', '10', '--figure', 'operations.put.p50Ms')
  expect(absent).toMatchObject({ code: 0, stderr: expect.stringContaining('No run has') })
})

test('a skipped fault and an outage without an end survive in the table and in the CSV', async () => {
  const faults = ['n1', 'n2', 'n2'].map(
    (node) => ({ do: 'crash', node, at: 2_500, lasts: true }) as const,
  )
  const link = `#${encodeLink({ ...blankScenario(labNamed('raft')), healMs: 3_000, faults })}`
  await inDirectory(async (directory) => {
    const file = join(directory, 'runs.csv')
    const { stdout } = await inProcess(
      'vary',
      link,
      'nodes',
      '3',
      '--seeds',
      '1',
      '--workers',
      '1',
      '--csv',
      file,
    )
    expect(stdout).toMatch(/^3 .* at least \d.* no end in 1 run.* a fault was skipped in 1 run$/m)
    const [names = [], cells = []] = (await readFile(file, 'utf8'))
      .split('\r\n')
      .map((line) => line.split(','))
    const columns = ['longestOutage.hasEnded', 'skippedFaults']
    expect(columns.map((name) => cells[names.indexOf(name)])).toEqual(['0', '1'])
    expect(names).toContain('like')
  })
})
