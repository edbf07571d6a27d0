import { nodes } from '@lockstep/testing/maelstrom/nodes'
import { expect, test } from 'vitest'
import { idleNodesNote, checkRun } from '../../src/run/verdict.ts'
import { virtualRun } from '../virtual-run.ts'

const busy = { isStalled: false, text: 'busy' }
const stalled = { isStalled: true, text: 'stalled' }

test('a contradiction counts on any machine, and a pass unless the runner stalled', async () => {
  const wrong = await virtualRun({ workload: 'echo' }, (peer) => nodes.echo(peer, true))
  expect(checkRun(wrong.state, wrong.calls, stalled).is).toBe('violated')
  const { state, calls } = await virtualRun({ workload: 'echo' }, (peer) => nodes.echo(peer, false))
  expect([busy, stalled].map((load) => checkRun(state, calls, load).is)).toEqual([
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
      checkRun(state, calls, busy),
      checkRun(state, slow),
      checkRun(state, slow, busy),
      checkRun(state, calls, stalled),
      checkRun(short.state, short.calls, busy),
    ].map(({ is }) => is),
  ).toEqual(['violated', 'violated', 'unknown', 'unknown', 'unknown'])
})

test('a node that answers nothing does not pass', async () => {
  const { state, calls } = await virtualRun({ workload: 'lin-kv' }, () => {})
  expect(checkRun(state, calls)).toMatchObject({ is: 'violated', by: 'progress' })
  expect(checkRun(state, calls).text).toMatch(/flushes stdout$/)
  expect(checkRun(state, calls, busy).is).toBe('unknown')
})

test.for([
  [0.5, 'holds'],
  [1, 'violated'],
] as const)(
  'with one node of three refusing, availability %d is %s',
  async ([availability, is]) => {
    let issued = 0
    const { state, calls } = await virtualRun({ workload: 'unique-ids', availability }, (peer) =>
      peer.on('generate', () =>
        peer.id === 'n1' ? { type: 'error', code: 11 } : { id: issued++ },
      ),
    )
    expect(checkRun(state, calls).is).toBe(is)
  },
)

test('ids from a counter in memory repeat only if nodes are killed', async () => {
  const options = { workload: 'unique-ids', nemesisIntervalMs: 300, timeLimitMs: 20_000 } as const
  const verdicts = []
  for (const nemesis of ['partition', 'kill'] as const) {
    const { state, calls } = await virtualRun({ ...options, nemesis: [nemesis] }, (peer) =>
      nodes['unique-ids'](peer, false),
    )
    verdicts.push(checkRun(state, calls).is)
  }
  expect(verdicts).toEqual(['holds', 'violated'])
})

test('a store that reads a missing key as 0 is told so', async () => {
  const { state, calls } = await virtualRun({ workload: 'txn-rw-register' }, (peer) =>
    peer.on('txn', ({ txn }) => ({
      txn: txn.map(([step, key, value]) => [step, key, value ?? 0]),
    })),
  )
  expect(checkRun(state, calls).text).toMatch(/must read as null, not as 0$/)
})

test('the final polls name no log whose sends all failed', async () => {
  const { calls } = await virtualRun({ workload: 'kafka' }, (peer) =>
    peer.on('send', ({ key, msg }) =>
      key === '0' ? { offset: msg } : { type: 'error', code: 11 },
    ),
  )
  expect(calls.at(-1)?.request).toEqual({ type: 'poll', offsets: { 0: 0 } })
})

test.for([
  ['cas', 10, /^No cas request succeeded/],
  ['cas', 22, /^Not linearizable: .* did not swap/],
  ['read', 20, /^Not linearizable/],
] as const)('a store that answers every %s with error %d fails', async ([type, code, said]) => {
  const { state, calls } = await virtualRun({ workload: 'lin-kv', rate: 50 }, (peer) => {
    nodes['lin-kv'](peer, false)
    peer.on(type, () => ({ type: 'error', code }))
  })
  expect(checkRun(state, calls).text).toMatch(said)
})

test.for(['txn-list-append', 'txn-rw-register'] as const)(
  'a node that aborts every write fails %s',
  async (workload) => {
    const { state, calls } = await virtualRun({ workload }, (peer) =>
      peer.on('txn', ({ txn }) =>
        txn.every(([step]) => step === 'r') ? { txn } : { type: 'error', code: 14 },
      ),
    )
    expect(checkRun(state, calls).text).toMatch(/^No writing txn request succeeded/)
  },
)

test.for([
  ['every other poll', 'holds', (polls: number) => polls % 2 === 0],
  ['every poll', 'violated', () => true],
] as const)('with one node that answers %s empty, kafka is %s', async ([, is, isEmpty]) => {
  const logs: Record<string, number[]> = {}
  const { state, calls } = await virtualRun({ workload: 'kafka', recoveryMs: 0 }, (peer) => {
    let polls = 0
    nodes.kafka(peer, false)
    peer.on('send', ({ key, msg }) => ({ offset: (logs[key] ??= []).push(msg) - 1 }))
    peer.on('poll', ({ offsets }) => {
      if (peer.id === 'n1' && isEmpty(polls++)) return { msgs: {} }
      const polled = Object.entries(offsets).map(([key, from]) => [
        key,
        [...(logs[key] ?? []).entries()].slice(from, from + 2),
      ])
      return { msgs: Object.fromEntries(polled) }
    })
  })
  expect(checkRun(state, calls).is).toBe(is)
})

test('a pass names the nodes that answered nothing', async () => {
  const { calls } = await virtualRun({ workload: 'echo' }, (peer) =>
    peer.on('echo', ({ echo }) => (peer.id === 'n1' ? new Promise(() => {}) : { echo })),
  )
  expect(idleNodesNote(calls)).toMatch(/^No request to n1 got/)
  expect(idleNodesNote(calls.filter(({ node }) => node !== 'n1'))).toBeUndefined()
})
