import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { writeOut } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { resolveSwarm } from '../src/swarm-options.ts'
import { inProcess } from './in-process.ts'

const set = (...values: string[]): string[] => values.flatMap((value) => ['--set', value])
/** The shop without an ensemble, which runs fastest. */
const plain = set('ids=uuid', 'lock=none', 'tx=none')

test('the table has a row for each design, and the link of a cell replays its run', async () => {
  await inDirectory(async (directory) => {
    const file = join(directory, 'designs.csv')
    const args = ['designs', 'shop', ...plain, '--seeds', '1', '--json', '--csv', file]
    const { code, stdout } = await inProcess(...args)
    const { parts, rows } = JSON.parse(stdout)
    expect([code, parts]).toEqual([0, ['stock', 'fence']])
    expect(rows).toMatchObject([
      { design: { stock: 'read-then-write' }, is: 'unsafe' },
      { design: { stock: 'conditional' }, cells: { 0: { is: 'holds', runs: 1 } } },
    ])
    const { link, verdict } = rows[0].cells.find(({ is }: { is: string }) => is === 'violated')
    expect(JSON.parse((await inProcess('run', `#${link}`, '--json')).stdout).verdict).toEqual(
      verdict,
    )
    expect((await readFile(file, 'utf8')).trim().split('\r\n')).toHaveLength(3)
  })
})

test('the printed table names the broken rule, and a failure that does not apply', async () => {
  const fixed = set('stock=read-then-write', 'fence=false')
  const { stdout } = await inProcess('designs', 'shop', ...plain, ...fixed, '--seeds', '1')
  expect(stdout).toMatch(/^unsafe .*breaks '.+does not apply/m)
})

test('run computes a failure for the design, and says which part fell back', async () => {
  const args = ['--failure', 'pause', ...plain, ...set('faults.0.for=77'), '--settings']
  const { stdout, stderr } = await inProcess('run', '--new', 'shop', ...args)
  expect(stdout).toMatch(/^faults\.0\.for +77 /m)
  expect(stderr).toMatch(/fence is now false \(.+\)\.\n.*log is now disk/)
})

test('a swarm fixes the given parts, and draws the others', async () => {
  const given = { stock: 'read-then-write', lock: 'none', tx: 'none' }
  const { lab, scenario } = await resolveSwarm('shop', { runs: 1, seed: 0, workers: 1, set: given })
  expect(scenario.config).toEqual(given)
  const drawn = Array.from({ length: 40 }, (_, seed) => writeOut(lab, { ...scenario, seed }).config)
  for (const config of drawn) expect(config).toMatchObject({ ...given, fence: false, log: 'disk' })
  expect(new Set(drawn.map((config) => Object(config).ids)).size).toBeGreaterThan(1)
})

test.each([
  [['run', '--new', 'shop', ...set('fence=true', 'lock=none')], /fence: expected false \(/],
  [['swarm', 'shop', ...set('lock=none', 'fence=true')], /fence: expected false \(/],
  [['run', '--new', 'shop', '--failure', 'flood'], /one of nothing, pause/],
  [['run', '--new', 'shop', ...plain, '--failure', 'leader'], /something to hit/],
  [['run', '--new', 'raft', '--failure', 'pause'], /names no failures/],
  [['designs', 'raft'], /has parts/],
  [['designs', 'shop', '--parts', 'stock,colour'], /one of ids, stock.*colour/],
  [['designs', 'shop', '--parts', 'lock', ...set('lock=none')], /cannot fix it/],
])('%j is refused with the reason', async (args, reason) => {
  const { code, stderr } = await inProcess(...args)
  expect(stderr).toMatch(reason)
  expect(code).toBe(2)
})
