import type { Fault } from '@lockstep/process'
import { Speaker } from '@lockstep/sim'
import { unmodelledIn } from '@lockstep/sim/internal'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { modes } from '../../../lab/model/config.ts'
import { type Action, lab, opened, play } from './by-hand.ts'

const prepare = 'prepare 10 1 east west n1'
const kill = (node: string): Fault => ({ do: 'crash', node })
const restart = (node: string): Fault => ({ do: 'restart', node })

const designs = [
  ...['seata', 'lockstep'].flatMap((like) => modes.map((mode) => ({ like, mode }))),
  { like: 'mysql', mode: 'xa' },
]

/** The remarks of the paying bank: between the phases, after a commit, and after a rollback. */
function remarksIn(mode: string): readonly [string, string, string] {
  return mode === 'saga'
    ? ['remark-debited', 'remark-debited', 'remark-not-debited']
    : [`remark-${mode}-open`, `remark-${mode}-committed`, `remark-${mode}-rolled-back`]
}

describe.each(designs)('a transfer by hand in $mode like $like', (design) => {
  const [open, committed, rolledBack] = remarksIn(design.mode)
  const hasTc = design.like === 'seata' && design.mode !== 'saga'

  test('stays open beyond every timeout, and then commits', async () => {
    const { answers, remarks, verdict } = await play(opened(design), [
      [0, prepare],
      [200_000, 'commit n1'],
    ])
    expect([answers, verdict.is]).toEqual([['Held', 'committed'], 'holds'])
    expect(remarks.get('east')).toEqual([...new Set([open, committed])])
  })

  test('is rolled back on request', async () => {
    const { answers, remarks, verdict } = await play(opened(design), [
      [0, prepare],
      [3_000, 'rollback n1'],
    ])
    expect([answers, verdict.is]).toEqual([['Held', 'rolled back'], 'holds'])
    expect(remarks.get('east')).toEqual([open, rolledBack])
  })

  test.each(['commit n1', 'rollback n1'])(
    'is not said to be retried at a plain %s',
    async (step) => {
      const { remarks } = await play(opened(design), [
        [0, prepare],
        [3_000, step],
      ])
      expect([...remarks.values()].flat().filter((say) => say.includes('retry'))).toEqual([])
    },
  )

  test('is no violation while the user keeps it open, also after a restart of both banks', async () => {
    const { remarks, verdict } = await play(opened(design), [
      [0, prepare],
      ...['east', 'west'].flatMap((bank): Action[] => [
        [3_000, kill(bank)],
        [100, restart(bank)],
      ]),
    ])
    expect([remarks.get('east'), verdict.is]).toEqual([[open], 'holds'])
  })

  test('keeps what it holds while its coordinator is down, and is then recovered', async () => {
    const coordinator = hasTc ? 'tc' : 'n1'
    const outage: readonly Action[] = [
      [0, prepare],
      [3_000, kill(coordinator)],
    ]
    const down = await play(opened(design), outage)
    expect(down.remarks.get('east')).toEqual([open])
    expect(down.verdict.is).not.toBe('violated')

    const { answers, remarks, verdict } = await play(opened(design), [
      ...outage,
      [100_000, restart(coordinator)],
      [3_000, 'commit n1'],
    ])
    const goesForward = hasTc || (design.like === 'lockstep' && design.mode === 'saga')
    expect([answers, verdict.is]).toEqual([
      ['Held', hasTc ? 'committed' : 'why-none-open'],
      'holds',
    ])
    expect(remarks.get('east')?.at(-1)).toBe(goesForward ? committed : rolledBack)
  })

  test('causes no remark in an untouched run', async () => {
    expect((await play(opened(design), [])).remarks.size).toBe(0)
  })
})

test('the TC rolls back at its timeout what a restarted TM has lost', async () => {
  const { remarks, verdict } = await play(opened({}), [
    [0, prepare],
    [1_000, kill('n1')],
    [1_000, restart('n1')],
  ])
  expect([remarks.get('east')?.at(-1), verdict.is]).toEqual(['remark-at-rolled-back', 'holds'])
})

test('a commit without the TC has an unknown outcome, and the answer names what Seata would do otherwise', async () => {
  const { answers, scenario } = await play(opened({}), [
    [0, prepare],
    [1_000, kill('tc')],
    [1_000, 'commit n1'],
    [1_000, restart('tc')],
  ])
  expect(answers).toEqual(['Held', 'why-tc-silent'])
  expect(unmodelledIn(lab, scenario).map(({ say }) => say.split('.')[2])).toEqual([
    'tc',
    'reconnect',
    'held',
  ])
})

test('the answer blames the open transfer for a lock wait, and not a deadlock or a refused step', async () => {
  const start = { ...opened({ mode: 'xa', innodb_lock_wait_timeout: 2 }), healMs: 12_000 }
  const { headline } = await play(start, [
    [0, 'commit n1'],
    [0, prepare],
  ])
  expect(headline).toContain('your transfer kept its rows locked')
  expect(headline).not.toMatch(/deadlock|operation commit/)
})

test('a duplicate of a step gets the answer of the original', async () => {
  const start = opened({ like: 'lockstep', mode: 'xa' })
  const net = { ...start.net, duplicate: 1 }
  const { answers } = await play({ ...start, net }, [
    [0, 'rollback n2'],
    [0, 'prepare 10 3 north west n1'],
  ])
  expect(answers).not.toContain('why-still-open')
})

test('phase one is done only when every bank has voted yes', async () => {
  const { load: _, ...idle } = opened({ like: 'lockstep', mode: 'xa', workMs: 1_000 })
  const { answers } = await play(idle, [
    [0, prepare],
    [500, kill('west')],
  ])
  expect(answers).toEqual(['rolled back'])
})

test('a shutdown rolls the open transfer back', async () => {
  const { remarks } = await play(opened({ like: 'lockstep', mode: 'xa' }), [
    [0, prepare],
    [1_000, { do: 'stop', node: 'n1' }],
  ])
  expect(remarks.get('east')).toEqual(['remark-xa-open', 'remark-xa-rolled-back'])
})

test('steps out of order are refused, and a whole transfer waits for the rows beside them', async () => {
  const { answers } = await play(opened({ mode: 'xa' }), [
    [0, 'commit n1'],
    [100, 'prepare 10 1 east east n1'],
    [100, prepare],
    [100, prepare],
    [100, 'transfer 5 1 east west n1'],
    [100, 'rollback n1'],
  ])
  expect(answers.slice(0, 4)).toEqual(['why-none-open', 'why-one-bank', 'Held', 'why-still-open'])
  expect(answers.slice(4).sort()).toEqual(['committed', 'rolled back'])
})

test.each([
  [{ mode: 'at+xa' }, 'why-not-mixed'],
  [{ services: 'chain' }, 'why-not-with-services'],
  [{ textbook: 'outbox' }, 'why-not-in-lesson'],
])('with %o a step is refused, and nothing is suggested', async (settings, reason) => {
  const { answers, scenario } = await play(opened(settings), [[0, prepare]])
  expect(answers).toEqual([reason])
  expect(lab.views.console.byHand?.(scenario).suggestion).toBeUndefined()
})

test.each(['en', 'zh'] as const)('the console accepts what it prints in %s', async (language) => {
  const parse = (line: string) => lab.views.console.parse(line, nodes)
  const sentences = lab.words[language]?.sentences ?? {}
  const nodes = ['n1', 'n2']
  const lines = [
    'prepare 7 2 north east n2',
    'commit n2',
    'rollback n2',
    'transfer 10 1 west east n1',
    'transfer 3 4 east north n1',
    'deposit 30 2 west',
    'read 1',
    'read 3',
    'audit',
  ]
  for (const design of designs) {
    const { scenario } = await play({ ...opened(design), healMs: 600 }, [])
    const names = new Map(nodes.map((id) => [id, lab.views.name?.(id, scenario) ?? id]))
    const speaker = new Speaker({ language, sentences, names })
    for (const op of lines.map(parse))
      expect(parse(speaker.say(lab.views.reportOperation?.(op) ?? ''))).toEqual(op)
  }
})

test.each([
  'transfer',
  'transfer -1 1 east west n1',
  'transfer 1 1 1 east west',
  'prepare 10 east',
  'commit 1',
  'read 1 n1',
  'audit east',
])('the console refuses %s with its usage', (line) => {
  expect(() => lab.views.console.parse(line, ['n1'])).toThrow(/^expected/)
})

const node = fc.constantFrom('n1', 'n1', 'n2')
const server = fc.constantFrom('n1', 'n2', 'east', 'west', 'coordinator')
const line = fc.oneof(
  node.map((id) => `prepare 10 1 east west ${id}`),
  node.map((id) => `prepare 10 1 west east ${id}`),
  node.map((id) => `commit ${id}`),
  node.map((id) => `rollback ${id}`),
  fc.constantFrom('transfer 5 1 east west n1', 'deposit 37 1 west', 'read 1', 'audit'),
)
const fault = fc.record({
  do: fc.constantFrom('crash', 'stop', 'pause', 'isolate'),
  node: server,
  for: fc.constantFrom(5, 2_000, 80_000),
})
const action = fc.tuple(fc.constantFrom(0, 3, 8, 500, 20_000), fc.oneof(line, line, line, fault))

test('any steps and faults get answers, crash no node and break no rule', async () => {
  const withRaft = { like: 'lockstep', mode: 'xa', log: 'raft' }
  const property = fc.property(
    fc.constantFrom(...designs, withRaft),
    fc.array(action, { minLength: 3, maxLength: 9 }),
    async (design, drawn) => {
      const coordinator = design.like === 'seata' ? 'tc' : 'n1'
      const actions = drawn.map(([afterMs, what]): Action => {
        const isAlias = typeof what !== 'string' && what.node === 'coordinator'
        return [afterMs, isAlias ? { ...what, node: coordinator } : what]
      })
      const { answers, verdicts } = await play(opened(design), actions)
      expect(verdicts.filter(({ is }) => is === 'violated')).toEqual([])
      expect(answers).toHaveLength(actions.filter(([, what]) => typeof what === 'string').length)
    },
  )
  await fc.assert(property, { seed: 1, numRuns: 60 })
})

test.each(['seata', 'lockstep'])(
  'like %s, a transfer that an open one turns away does not hide its locks',
  async (like) => {
    const { answers, remarks } = await play(opened({ like, mode: 'at' }), [
      [0, prepare],
      [1_000, 'prepare 10 1 east west n2'],
    ])
    expect([answers.length, remarks.get('east')]).toEqual([2, ['remark-at-open']])
  },
)

test('the TC says that it rolled back, at its timeout, a transfer whose TM is gone', async () => {
  const { remarks } = await play(opened({}), [
    [0, prepare],
    [1_000, kill('n1')],
    [70_000, 'read 1'],
  ])
  expect(remarks.get('tc')).toEqual(['remark-timing-out', 'remark-timed-out'])
})

test('a transfer that timed out is not called rolled back before its last bank is', async () => {
  const outage: readonly Action[] = [
    [0, prepare],
    [1_000, kill('n1')],
    [1_000, kill('east')],
    [120_000, 'read 2'],
  ]
  const during = ['remark-timing-out', 'remark-retry-at-rollback']
  expect((await play(opened({}), outage)).remarks.get('tc')).toEqual(during)
  const { lastRemarks } = await play(opened({}), [
    ...outage,
    [0, restart('east')],
    [60_000, 'read 2'],
  ])
  expect(lastRemarks.get('tc')).toBe('remark-timed-out')
})

test('only a rollback that nobody asked for has a reason', () => {
  const reasonOf = (reason) =>
    lab.views.reasonOf({ type: 'Transferred', isCommitted: false, reason })
  expect([reasonOf('deadlock')?.text, reasonOf('rolled back')]).toEqual(['deadlock', undefined])
})

describe('a whole transfer that is typed', () => {
  const transfer = 'transfer 10 1 east west n1'

  test.each(designs)('is told of by its banks, in $mode like $like', async (design) => {
    const { answers, remarks, verdict } = await play(opened(design), [[0, transfer]])
    expect([answers, verdict.is]).toEqual([['committed'], 'holds'])
    expect(remarks.get('east')?.at(-1)).toBe(remarksIn(design.mode)[1])
  })

  test('is not called rolled back while the TC cannot reach a branch', async () => {
    const { answers, lastRemarks } = await play(opened({ like: 'seata', mode: 'at' }), [
      [0, { do: 'hold', from: 'west', to: 'n1' }],
      [10, transfer],
      [1_000, { do: 'cut', from: 'west', to: 'tc', both: true }],
      [100_000, 'read 1'],
    ])
    expect([answers[0], lastRemarks.get('tc')]).toEqual(['unfinished', 'remark-retry-at-rollback'])
  })
})
