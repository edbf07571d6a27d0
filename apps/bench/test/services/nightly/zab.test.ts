import { hasServer } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { benchZab } from '../../../src/zab.ts'

test('the bench of the tree measures every figure of both sides in one run', {
  timeout: 400_000,
}, async () => {
  const span = { rounds: 1, warmUpMs: 20, measureMs: 200 }
  const rows = await benchZab({
    outstanding: [4],
    connections: 2,
    keys: 20,
    ...span,
    failOvers: { crash: 1, pause: 1 },
    sameClient: [4],
  })
  const timed = rows.filter(({ figure }) => !figure.includes('processor'))
  const loads = [
    ...['put', 'get', 'create'].flatMap((name) => [
      `${name}s a second`,
      `${name} p50, ms`,
      `${name} p99, ms`,
    ]),
    ...['largest', 'middle', 'smallest'].map((size) => `memory of the ${size} node, MB`),
  ]
  const starts = [
    'the first startZooKeeper() of a process',
    'startZooKeeper()',
    'lockstep zookeeper',
  ]
  expect(timed.map(({ figure }) => figure)).toEqual([
    ...loads,
    ...['kill -9', 'SIGSTOP'].map(
      (how) => `${how} of the leader to next put, each with its defaults, ms`,
    ),
    ...[...loads, ...starts.map((how) => `${how} to its first write, ms`)].map(
      (name) => `same client: ${name}`,
    ),
  ])
  for (const side of hasServer('zookeeper')
    ? (['lockstep', 'zookeeper'] as const)
    : (['lockstep'] as const)) {
    expect(timed.filter((row) => !Number.isFinite(row[side]))).toEqual([])
    // On a busy machine, a short load may end without any operation.
    expect(timed.filter((row) => row.outstanding === '' && row[side] === 0)).toEqual([])
  }
})
