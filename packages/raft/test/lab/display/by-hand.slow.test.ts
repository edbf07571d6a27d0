import type { NodeId, TimedFault } from '@lockstep/process'
import { type Lab, parseScenario, run, type Scenario, withSettings, writeOut } from '@lockstep/sim'
import { openingScenario, unmodelledIn, withFault, withOperation } from '@lockstep/sim/internal'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { english } from '../../../lab/display/words/english.ts'
import { raftLab } from '../../../lab/lab.ts'

const lab = raftLab as Lab
type Step = readonly [atMs: number, line: string, node?: NodeId | undefined] | TimedFault

/** Does steps in a new experiment without a load, whose first leader is n2. */
async function byHand(
  like: string,
  settings: Record<string, number | boolean>,
  steps: readonly Step[],
) {
  const { load: _, ...idle } = withSettings(lab, openingScenario(lab, like), settings)
  let scenario: Scenario = { ...idle, config: { ...idle.config, electsAtStart: true } }
  for (const step of steps) {
    scenario =
      'do' in step
        ? withFault(lab, scenario, { fault: { ...step, lasts: true } })
        : withOperation(scenario, step[0], lab.views.console.parse(step[1], []), step[2])
  }
  const told = new Set<string>()
  const result = await run(lab, parseScenario(JSON.parse(JSON.stringify(scenario)), [lab]), {
    onStep: (id, process) => {
      const { waiting, remark } = lab.views.portrait?.(process.view(), id) ?? {}
      if (waiting !== undefined) told.add(`${id} ${english.say(waiting)}`)
      if (remark !== undefined) told.add(english.say(remark))
    },
  })
  const answers = result.history.flatMap((call) => {
    if (call.type !== 'invoke' || !call.client.startsWith('you')) return []
    const end = result.history.findLast(({ id }) => id === call.id) ?? call
    const why = 'why' in end ? (result.reasons?.get(end.why)?.say ?? end.why) : 'open'
    const text = end.type === 'ok' ? lab.views.operation(call.op, end.value) : `${end.type} ${why}`
    return [{ text, endMs: end.at / 1000 }]
  })
  const notes = unmodelledIn(lab, writeOut(lab, scenario)).map(({ say }) => say.split('.').at(-1))
  return { ...result, told, notes, answers, texts: answers.map(({ text }) => text) }
}

const split: TimedFault = {
  do: 'partition',
  groups: [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
  ],
  at: 3_000,
}

describe('a write to the minority', () => {
  test.each([
    ['etcd', 'the leader', 'n2', { 'election-timeout': 10_000 }],
    ['etcd', 'its follower', 'n1', { 'election-timeout': 10_000 }],
    ['paper', 'the leader', 'n2', {}],
    ['lockstep', 'the leader', 'n2', { electionTimeoutMs: 10_000 }],
  ])('waits, and is overwritten: like %s, at %s', async (like, _, node, settings) => {
    const { texts, answers, told, verdict } = await byHand(like, { nodes: 5, ...settings }, [
      split,
      [7_000, 'put x 1', node],
      ...['n3', 'n4', 'n5'].map((other): Step => [30_000, 'put x 2', other]),
      { do: 'heal', at: 45_000 },
      [48_000, 'get x', node],
    ])
    expect(texts[0]).toBe('fail pinned-overwritten')
    expect(answers[0]?.endMs).toBeGreaterThan(45_000)
    expect(texts.slice(1, 4).toSorted()).toEqual(
      like === 'etcd'
        ? ['put x = 2', 'put x = 2', 'put x = 2']
        : ['fail pinned-follower', 'fail pinned-follower', 'put x = 2'],
    )
    expect(texts[4]).toBe('get x → 2')
    expect(told).toContain(`${node} waits for a majority to store x=1`)
    expect(told).toContain(`A new leader overwrote x=1 in the log of ${node}`)
    expect(verdict.is).toBe('holds')
  })

  test("is overwritten at etcd's defaults too, and the other side's write awaits the election", async () => {
    const { texts } = await byHand('etcd', { nodes: 5 }, [
      split,
      [3_100, 'put x 1', 'n2'],
      [3_200, 'put x 2', 'n3'],
      { do: 'heal', at: 9_000 },
    ])
    expect(texts).toEqual(['fail pinned-overwritten', 'put x = 2'])
  })

  test('commits if the partition heals before an election', async () => {
    const { texts } = await byHand('etcd', { nodes: 5 }, [
      split,
      [3_100, 'put x 1', 'n2'],
      { do: 'heal', at: 3_400 },
    ])
    expect(texts).toEqual(['put x = 1'])
  })

  test('enters no log once the leader has stepped down, unless a leader returns in time', async () => {
    const late = (healMs: number) =>
      byHand('etcd', { nodes: 5 }, [split, [6_000, 'put x 1', 'n2'], { do: 'heal', at: healMs }])
    const [dropped, held] = [await late(14_000), await late(9_000)]
    expect(dropped.texts).toEqual(['info write-timed-out'])
    expect([...dropped.told]).toEqual(['n2 waits for a leader'])
    expect(held.texts).toEqual(['put x = 1'])
    expect(held.told).toContain('n2 held x=1 back until it knew a leader')
  })

  test("does not take the answer of another client's session at the same index", async () => {
    const { texts } = await byHand('etcd', {}, [
      { do: 'isolate', node: 'n2', at: 3_000 },
      [3_050, 'put y 1', 'n2'],
      [6_000, 'put x 2', 'n1'],
      { do: 'heal', at: 8_000 },
    ])
    expect(texts[0]).toBe('fail pinned-overwritten')
  })

  test('is not taken by a later leader, even in a session that is committed', async () => {
    const { texts } = await byHand('etcd', {}, [
      [3_000, 'put x 1', 'n1'],
      { do: 'slow', from: 'you-n1', to: 'n1', by: 5_000, at: 3_002 },
      { do: 'crash', node: 'n2', at: 3_200 },
      [20_000, 'get x', 'n3'],
    ])
    expect(texts).toEqual(['fail pinned-lost', 'get x → nothing'])
  })

  test('is answered from the log if a later leader commits it', async () => {
    const { texts } = await byHand('etcd', {}, [
      ...['n1', 'n3'].map((from): Step => ({ do: 'cut', from, to: 'n2', at: 3_000 })),
      [3_050, 'put x 1', 'n2'],
      { do: 'heal', at: 8_000 },
      [9_000, 'get x', 'n1'],
    ])
    expect(texts).toEqual(['put x = 1', 'get x → 1'])
  })
})

describe('a write that times out', () => {
  const link = { from: 'n1', to: 'n2', at: 3_000 }

  // https://github.com/etcd-io/etcd/issues/13433
  test.each<readonly [string, TimedFault, string]>([
    ['a held link', { do: 'hold', ...link, for: 12_000 }, '1'],
    ['a paused follower', { do: 'pause', node: 'n1', at: 3_000, for: 12_000 }, '1'],
    ['a cut link', { do: 'cut', ...link, for: 12_000 }, '2'],
  ])('lands late unless it was dropped: %s', async (_, fault, value) => {
    const { texts, told, notes, verdict } = await byHand('etcd', {}, [
      fault,
      [4_000, 'put x 1', 'n1'],
      [13_000, 'put x 2', 'n2'],
      [17_000, 'get x', 'n2'],
      [18_000, 'put x 3', 'n2'],
      [40_000, 'get x', 'n2'],
    ])
    expect(texts).toEqual([
      'info write-timed-out',
      'put x = 2',
      `get x → ${value}`,
      'put x = 3',
      'get x → 3',
    ])
    expect(told.has('x=1 was applied after its client had timed out')).toBe(value === '1')
    expect([notes[0], verdict.is]).toEqual(['pinned', 'holds'])
  })

  test('has an unknown outcome at any node, even before the first session', async () => {
    const down = ['n1', 'n3'].map((node): Step => ({ do: 'crash', node, at: 3_000 }))
    const { texts } = await byHand('etcd', {}, [...down, [6_000, 'put x 1'], [12_000, 'get x']])
    expect(texts).toEqual(['info write-timed-out', 'fail read-timed-out'])
  })
})

describe('a lease', () => {
  const granted: readonly Step[] = [
    [3_000, 'grant 7 10000'],
    [4_000, 'put x 1 --lease=7'],
  ]

  // etcd 3.4.23 had 13 of 20 s left at a follower after 6 s.
  test.each([undefined, 'n1', 'n2'])('counts down in an idle cluster, at %s', async (node) => {
    const asked = [8_000, 8_000, 8_000].map((at): Step => [at, 'lease timetolive 7', node])
    const { texts } = await byHand('etcd', {}, [...granted, ...asked])
    for (const text of texts.slice(2)) expect(text).toMatch(/→ (49|50)\d\d of 10000 ms/)
  })

  test('is not counted by a follower that forwards nothing', async () => {
    const asked = ['n1', 'n2'].map((node): Step => [8_000, 'lease timetolive 7', node])
    const { texts } = await byHand('lockstep', {}, [...granted, ...asked])
    expect(texts.slice(2)).toEqual([
      'fail pinned-follower',
      expect.stringMatching(/→ (49|50)\d\d of/),
    ])
  })

  test('is restarted by a new leader, and takes its key along', async () => {
    const { texts, told, notes } = await byHand('etcd', {}, [
      ...granted,
      { do: 'crash', node: 'n2', at: 11_000 },
      [20_000, 'get x', 'n1'],
      [26_000, 'get x', 'n1'],
    ])
    expect(texts.slice(2)).toEqual(['get x → 1', 'get x → nothing'])
    expect([...told]).toEqual([
      'The new leader restarted lease 7 at its full 10 s',
      'Lease 7 expired, so x was deleted',
    ])
    expect(notes).toEqual(['lease'])
  })

  test('is not said to expire if it was revoked, or is as short as a generated one', async () => {
    const { told } = await byHand('etcd', {}, [
      ...granted,
      [5_000, 'lease revoke 7'],
      [6_000, 'grant 8 1500'],
      [7_000, 'grant 9 2000'],
      [20_000, 'get x'],
    ])
    expect([...told]).toEqual(['Lease 9 expired after 2 s without renewal'])
  })
})

describe('a member that hears no leader', () => {
  const later: Step = [20_000, 'get x', 'n3']

  test.each([
    [true, 'Thanks to pre-vote, n1 rejoined without an election'],
    [false, "Without pre-vote, n1's higher term deposed n2"],
  ])('returns, with pre-vote %s', async (preVote, remark) => {
    const away: Step = { do: 'isolate', node: 'n1', at: 3_000, for: 10_000 }
    expect([...(await byHand('etcd', { 'pre-vote': preVote }, [away, later])).told]).toEqual([
      remark,
    ])
  })

  test('campaigns in vain while it can only send', async () => {
    const deaf = ['n2', 'n3'].map((from): Step => ({ do: 'cut', from, to: 'n1', at: 3_000 }))
    const { told, notes } = await byHand('etcd', {}, [...deaf, later])
    expect([[...told], notes]).toEqual([
      ['n1 hears no leader, and campaigns in vain'],
      ['direction'],
    ])
  })

  test.each(['crash', 'stop'] as const)(
    'is no disturber after a %s of the leader',
    async (kind) => {
      const steps: Step[] = [{ do: kind, node: 'n2', at: 3_000 }, later]
      expect((await byHand('etcd', { 'pre-vote': false }, steps)).told.size).toBe(0)
    },
  )

  // etcd 3.4.23 answered the first read, and neither of the others.
  test('serves serializable reads, unless it has restarted', async () => {
    const { texts, told, notes } = await byHand('etcd', {}, [
      ...['n2', 'n3'].map((node): Step => ({ do: 'crash', node, at: 3_000 })),
      [6_000, 'get x --consistency=s', 'n1'],
      [7_000, 'get x', 'n1'],
      { do: 'crash', node: 'n1', at: 13_000, for: 500 },
      [14_000, 'get x --consistency=s', 'n1'],
    ])
    expect(texts.slice(1)).toEqual(['fail read-timed-out', 'fail read-timed-out'])
    expect([...told]).toEqual([
      'Without a leader, n1 serves only serializable reads',
      'Without a quorum, n1 cannot start serving',
    ])
    expect(notes).toEqual([])
  })
})

test('a serializable read at an isolated node is stale, and the checker says so', async () => {
  const { texts, verdict } = await byHand('etcd', {}, [
    [2_000, 'put x 1'],
    { do: 'isolate', node: 'n1', at: 3_000 },
    [4_000, 'put x 2', 'n2'],
    [5_000, 'get x --consistency=s', 'n1'],
    [6_000, 'get x', 'n1'],
  ])
  expect(texts.slice(2)).toEqual(['get x --consistency=s → 1', expect.stringMatching(/^fail/)])
  expect(verdict).toMatchObject({ is: 'violated', by: 'linearizability' })
})

test.each([undefined, 'n1'])("etcdctl's verbs get the store's answers at %s", async (node) => {
  const dialogue = [
    'put xa = 1',
    'put xb = 2',
    'put xb = 3 --prev-kv → was xb = 2',
    'get x --prefix → xa = 1, xb = 3',
    'get x --prefix --limit=1 → xa = 1',
    'get x --prefix --keys-only → xa, xb',
    'get xb --rev=3 → xb = 2',
    'watch xb --rev=4 → xb = 3 (revisions 4 to 4)',
    'del x --prefix → 2 deleted',
    'get xa → nothing',
    'compaction 4 → done',
    'grant 26 60000 → lease 26 for 60000 ms',
    'put a = 1 --lease=01a → done',
    'lease list → 01a',
    'lease keep-alive 01a → 60000 ms',
    'lease revoke 01a → done',
    'get a → nothing',
    'watch a → nothing',
  ]
  const steps = dialogue.map((line): Step => [2_000, line.replace(/ → .*/, ''), node])
  const { texts, verdict } = await byHand('etcd', {}, steps)
  expect(texts).toEqual(dialogue)
  expect(verdict.is).toBe('holds')
})

test('a watch waits for its key', async () => {
  const { texts } = await byHand('etcd', {}, [
    [2_000, 'watch x', 'n1'],
    [3_000, 'put y 1'],
    [20_000, 'put x 1'],
  ])
  expect(texts[0]).toMatch(/^watch x → x = 1 /)
})

test('any steps and faults get answers, and break no rule', async () => {
  const node = fc.constantFrom('n1', 'n2', 'n3')
  const line = fc.constantFrom(
    'put x 1',
    'put x 2',
    'put x 3',
    'get x',
    'get x',
    'cas x 1 2',
    'del x',
    'del x --prefix',
    'get a z',
    'get x --rev=2',
    'watch x --rev=1',
    'compaction 2',
    'lease grant 1',
    'grant 7 500',
    'put y 1 --lease=7',
    'lease revoke 7',
    'lease timetolive 7',
    'get ""',
  )
  const kind = fc.constantFrom('crash', 'pause', 'isolate', 'isolate', 'stop')
  const step = fc.oneof(
    { weight: 3, arbitrary: fc.tuple(line, fc.option(node, { nil: undefined })) },
    fc.record({ do: kind, node, for: fc.integer({ min: 1, max: 4_000 }) }),
  )
  const timed = fc.array(fc.tuple(fc.constantFrom(0, 2, 5, 300, 1_500), step), {
    maxLength: 14,
    size: 'max',
  })
  const like = fc.constantFrom('etcd', 'paper', 'lockstep')
  const property = fc.property(like, timed, async (preset, drawn) => {
    let at = 500
    const steps = drawn.map(([afterMs, one]): Step => {
      at += afterMs
      return 'do' in one ? { ...one, at } : [at, ...one]
    })
    const { texts, verdict } = await byHand(preset, {}, steps)
    expect(texts).toHaveLength(steps.filter((one) => !('do' in one)).length)
    expect(texts).not.toContain('invoke open')
    expect(verdict).not.toMatchObject({ is: 'violated' })
  })
  await fc.assert(property, { seed: 1, numRuns: 20 })
})

test('like etcd, a read with a long deadline succeeds once the quorum is back', async () => {
  const { texts } = await byHand('etcd', { 'work.timeoutMs': 60_000 }, [
    [1_000, 'put x 1'],
    { do: 'crash', node: 'n1', at: 2_000, for: 15_000 },
    { do: 'crash', node: 'n2', at: 2_000, for: 15_000 },
    [5_000, 'get x'],
  ])
  expect(texts.at(-1)).toBe('get x → 1')
})
