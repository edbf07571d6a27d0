import { expect, test } from 'vitest'
import { judgeRun } from '../../src/run/verdict.ts'
import { nodes } from '../nodes/nodes.ts'
import { virtualRun } from '../virtual-run.ts'

const busy = { isStalled: false, text: 'busy' }
const stalled = { isStalled: true, text: 'stalled' }

test('a contradiction counts on any machine, and a pass unless the runner stalled', async () => {
  const wrong = await virtualRun({ workload: 'echo' }, (peer) => nodes.echo(peer, true))
  expect(judgeRun(wrong.state, wrong.calls, stalled).is).toBe('violated')
  const { state, calls } = await virtualRun({ workload: 'echo' }, (peer) => nodes.echo(peer, false))
  expect([busy, stalled].map((load) => judgeRun(state, calls, load).is)).toEqual([
    'holds',
    'unknown',
  ])
})

test('on a busy machine a value is lost only if prompt nodes lack it after a long recovery', async () => {
  const lossy = (recoveryMs: number) =>
    virtualRun({ workload: 'g-set', nemesis: ['partition'], recoveryMs }, (peer) =>
      nodes['g-set'](peer, true),
    )
  const [{ state, calls }, short] = [await lossy(5_000), await lossy(500)]
  const slow = calls.map((call) => ({ ...call, endedAt: call.endedAt + (call.isFinal ? 1e6 : 0) }))
  expect(
    [
      judgeRun(state, calls, busy),
      judgeRun(state, slow),
      judgeRun(state, slow, busy),
      judgeRun(state, calls, stalled),
      judgeRun(short.state, short.calls, busy),
    ].map(({ is }) => is),
  ).toEqual(['violated', 'violated', 'unknown', 'unknown', 'unknown'])
})

test('a node that answers nothing does not pass', async () => {
  const { state, calls } = await virtualRun({ workload: 'lin-kv' }, () => {})
  expect(judgeRun(state, calls)).toMatchObject({ is: 'violated', by: 'progress' })
  expect(judgeRun(state, calls, busy).is).toBe('unknown')
})

test.for([
  [0.5, 'holds'],
  [1, 'violated'],
] as const)(
  'with one node of three refusing, availability %d is %s',
  async ([availability, is]) => {
    const { state, calls } = await virtualRun({ workload: 'echo', availability }, (peer) =>
      peer.on('echo', ({ echo }) => (peer.id === 'n1' ? { type: 'error', code: 11 } : { echo })),
    )
    expect(judgeRun(state, calls).is).toBe(is)
  },
)

test('ids from a counter in memory repeat only if nodes are killed', async () => {
  const options = { workload: 'unique-ids', nemesisIntervalMs: 300, timeLimitMs: 20_000 } as const
  const verdicts = []
  for (const nemesis of ['partition', 'kill'] as const) {
    const { state, calls } = await virtualRun({ ...options, nemesis: [nemesis] }, (peer) =>
      nodes['unique-ids'](peer, false),
    )
    verdicts.push(judgeRun(state, calls).is)
  }
  expect(verdicts).toEqual(['holds', 'violated'])
})
