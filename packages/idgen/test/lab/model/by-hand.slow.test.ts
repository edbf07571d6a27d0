import type { Fact, Fault } from '@lockstep/process'
import {
  blankScenario,
  figuresOf,
  type Lab,
  run,
  type Scenario,
  Speaker,
  withSettings,
  writeOut,
} from '@lockstep/sim'
import { openingScenario, withFault, withLoadSwitched, withOperation } from '@lockstep/sim/internal'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { idLab } from '../../../lab/lab.ts'

const lab = idLab as Lab
const nodes = ['n1', 'n2', 'n3']

/** A console line or a fault, at its time. */
type Action = readonly [atMs: number, what: string | Fault]

function opened(settings: Readonly<Record<string, string | number>> = {}): Scenario {
  return withSettings(lab, openingScenario(lab), settings)
}

/** `remarks` and `waits` are those of `watched`, and `lastRemark` is what it says at the end. */
async function play(start: Scenario, actions: readonly Action[], watched = 'n1') {
  const scenario = actions.reduce((edited, [at, what]) => {
    if (typeof what !== 'string')
      return withFault(lab, edited, { fault: { ...what, at, lasts: true } })
    const op = lab.views.console.parse(what, nodes)
    return withOperation(edited, at, op, lab.views.console.endpointOf?.(op))
  }, start)
  const remarks: Fact[] = []
  let lastRemark: string | undefined
  const waits = new Set<string>()
  const result = await run(lab, scenario, {
    onStep: (id, process) => {
      if (id !== watched) return
      const { remark, waiting } = lab.views.portrait?.(process.view(), id) ?? {}
      lastRemark = remark?.say
      if (waiting !== undefined) waits.add(waiting.say)
      if (remark !== undefined && JSON.stringify(remark) !== JSON.stringify(remarks.at(-1)))
        remarks.push(remark)
    },
  })
  const answers = result.history.flatMap((event) => {
    if (event.type === 'invoke' || !event.client.startsWith('you')) return []
    return [event.type === 'ok' ? 'ok' : result.reasons?.get(event.why)?.say]
  })
  return { ...result, remarks, lastRemark, waits, answers, figures: figuresOf(lab, result) }
}

const kill = (node: string): Fault => ({ do: 'crash', node })
const setBack = (ms: number): Fault => ({ do: 'clock', node: 'n1', jump: -ms })

test.each([
  ['the opening', opened(), ['db']],
  ['Snowflake', opened({ kind: 'snowflake' }), ['lender']],
  ['the counter', opened({ kind: 'counter' }), ['db', 'redis']],
  ['the blank scenario', blankScenario(lab), ['lender', 'db', 'redis']],
])('%s has only the stores that it uses, and no remark', async (_, scenario, stores) => {
  const services = lab.processes(writeOut(lab, scenario)).filter(({ is }) => is === 'service')
  expect(services.map(({ id }) => id)).toEqual(stores)
  const { remarks, figures } = await play({ ...scenario, healMs: 4_000 }, [])
  expect([remarks, figures.total.failed, figures.basis?.say]).toEqual([[], 0, 'figures.own-code'])
})

test.each([kill('db'), { do: 'pause', node: 'db' } as const])(
  'after $do of the database, the forecast counts down, and the answer says how long the segments lasted',
  async (fault) => {
    const { remarks, figures, trace } = await play(opened(), [[6_000, fault]])
    const usedUp = [...trace.events()].filter(({ name }) => name === 'used up its segments')
    const lasted = usedUp.map(({ at }) => (at / 1e6 - 6).toFixed(1))
    expect(figures.headline.text).toContain(
      `segments in memory lasted ${lasted[0]} to ${lasted[2]} s`,
    )
    expect(remarks.at(-1)?.say).toBe('remark-used-up')
    expect(remarks.length).toBeLessThan(Number(lasted[2]) + 3)
    // A silent database is noticed only after a timeout, so that forecast begins later.
    expect(remarks[0]?.['seconds']).toBeLessThan(Number(lasted[2]) + 1)
    expect(remarks[0]?.['seconds']).toBeGreaterThan(
      fault.do === 'crash' ? Number(lasted[0]) - 1 : 0,
    )
  },
)

test('without a load, the remark counts the ids that the user leaves, and a new segment ends it', async () => {
  const { remarks, answers } = await play(withLoadSwitched(opened(), 3_000, false), [
    [6_000, kill('db')],
    [6_500, 'next 10 segment n1'],
    [7_000, 'next 200 segment n1'],
    [7_500, { do: 'restart', node: 'db' }],
    [9_000, 'next 1 segment n1'],
  ])
  const left = Number(remarks[0]?.['left'])
  expect(remarks).toMatchObject([
    { say: 'remark-left-idle', left },
    { say: 'remark-left-idle', left: left - 10 },
    { say: 'remark-used-up' },
  ])
  expect(answers).toEqual(['ok', 'error.no-response', 'ok'])
})

test.each([
  ['wait', 2_000, 'remark-refused-waited', /refused IDs .* more than 300 ms behind, and waited/],
  ['wait', 200, 'remark-waited', /requests waited until the clock had caught up/],
  ['throw', 2_000, 'remark-refused', /refused IDs while its clock was behind/],
  ['reserve', 2_000, 'remark-may-reserve', /no request had to wait/],
])('the policy %s meets a rollback of %d ms', async (clockBack, ms, remark, answer) => {
  const start = opened({ kind: 'snowflake', clockBack })
  const { remarks, figures } = await play(start, [[6_000, setBack(ms)]])
  expect(remarks.at(-1)?.say).toBe(remark)
  expect(figures.headline.text).toMatch(answer)
})

test('after a rollback the user is refused, and near its end waits', async () => {
  const { answers, waits } = await play(opened({ kind: 'snowflake' }), [
    [6_000, setBack(2_000)],
    [6_100, 'next 1 snowflake n1'],
    [7_800, 'next 1 snowflake n1'],
  ])
  expect([answers, [...waits]]).toEqual([['error.clock-behind', 'ok'], ['waits-clock']])
})

test.each([
  [{ kind: 'snowflake' }, kill('lender'), /a Snowflake generator stops/],
  [{ kind: 'counter' }, kill('redis'), /needs Redis/],
  [{ kind: 'counter' }, kill('db'), /upper bound/],
  [{ step: 1_000 }, kill('db'), /segments in memory lasted for the remaining/],
  [{}, { ...kill('db'), for: 500 }, /outlasted the outage/],
  [{}, kill('lender'), /only Snowflake IDs use the lease store/],
  [{}, setBack(2_000), /only Snowflake IDs depend/],
])('with %o, the answer to %o is about that kind', async (settings, fault, answer) => {
  expect((await play(opened(settings), [[6_000, fault]])).figures.headline.text).toMatch(answer)
})

test('another kind drops the faults of the stores that go', () => {
  const killed = withFault(lab, opened(), { fault: { ...kill('db'), at: 6_000, lasts: true } })
  const faultsWith = (kind: string) => withSettings(lab, killed, { kind }).faults
  expect([faultsWith('snowflake'), faultsWith('counter')]).toEqual([[], killed.faults])
})

test('an id of another kind is refused', async () => {
  const { answers } = await play(opened({ kind: 'snowflake', healMs: 3_000 }), [
    [1_000, 'next 1 segment n1'],
    [1_100, 'insert 1 v7 n1'],
  ])
  expect(answers).toEqual(['why-other-kind', 'why-other-kind'])
})

test.each(['en', 'zh'] as const)('the console accepts what it prints in %s', (language) => {
  const { examples } = lab.views.console
  const parse = (line: string) => lab.views.console.parse(line, nodes)
  const scenario = writeOut(lab, opened())
  const named = new Map(nodes.map((id) => [id, lab.views.name?.(id, scenario) ?? id]))
  for (const names of [named, new Map()]) {
    const speaker = new Speaker({ language, sentences: lab.words[language]?.sentences, names })
    for (const op of [...examples, 'insert 3 v4 n2'].map(parse))
      expect(parse(speaker.say(lab.views.reportOperation?.(op) ?? ''))).toEqual(op)
  }
})

const kind = fc.constantFrom('segment', 'snowflake', 'counter')
const generator = fc.constantFrom('n1', 'n1', 'n2')
const fault = fc.oneof(
  fc.record({
    do: fc.constantFrom('crash', 'stop', 'pause', 'isolate'),
    node: fc.constantFrom('n1', 'n2', 'db', 'lender', 'redis'),
    for: fc.constantFrom(5, 400, 3_000),
  }),
  fc.record({
    do: fc.constant('clock'),
    node: generator,
    jump: fc.constantFrom(-2_000, -100, 2_000),
  }),
)
const request = fc.record({
  count: fc.constantFrom(1, 10, 200),
  other: fc.option(kind, { freq: 2 }),
  node: generator,
})

test('any requests and faults get answers, crash no node and repeat no id', async () => {
  const property = fc.property(
    kind,
    fc.constantFrom('wait', 'throw', 'borrow', 'reserve'),
    fc.array(fc.tuple(fc.integer({ min: 0, max: 3_000 }), fc.oneof(request, fault)), {
      minLength: 3,
      maxLength: 10,
    }),
    async (own, clockBack, drawn) => {
      const actions = drawn.map(
        ([at, what]): Action => [
          at,
          'do' in what ? what : `next ${what.count} ${what.other ?? own} ${what.node}`,
        ],
      )
      const start = opened({ kind: own, ...(own === 'snowflake' && { clockBack }) })
      const load = { clients: 2, fromMs: 200, thinkMs: 300 }
      const { answers, verdicts } = await play({ ...start, load }, actions)
      expect(verdicts.filter(({ is }) => is === 'violated')).toEqual([])
      expect(answers).toHaveLength(drawn.filter(([, what]) => !('do' in what)).length)
    },
  )
  await fc.assert(property, { seed: 1, numRuns: 60 })
})

test.each([
  ['segment', ['remark-restarted']],
  ['snowflake', ['remark-guard-worker']],
])('after a restart, a generator of the kind %s remarks %j', async (idKind, said) => {
  const restart = { do: 'restart', node: 'n1' } as const
  const { remarks } = await play(opened({ kind: idKind }), [
    [4_000, kill('n1')],
    [4_500, restart],
  ])
  expect(remarks.map(({ say }) => say)).toEqual(said)
})

const restart = (node: string, wipe = false): Fault => ({ do: 'restart', node, wipe })
const idle = (settings: Readonly<Record<string, string | number>>): Scenario =>
  withLoadSwitched(opened(settings), 2_000, false)
const snowflake = 'next 1 snowflake n1'

test.each([
  ['own', 0, false, 'remark-guard-mark'],
  ['own', 3_000, false, 'remark-behind-mark'],
  ['own', 3_000, true, 'remark-no-mark'],
  ['leased', 3_000, false, 'remark-behind-worker'],
])(
  'with %s worker ids, a rollback of %d ms while it is down, and a wiped disk %s, a generator names its safeguard',
  async (workerIds, ms, wipe, said) => {
    const { remarks } = await play(idle({ kind: 'snowflake', workerIds }), [
      [4_000, snowflake],
      [4_100, kill('n1')],
      [4_200, setBack(ms)],
      [4_500, restart('n1', wipe)],
    ])
    expect(remarks[0]?.say).toBe(said)
  },
)

test('a generator with a flaw names no safeguard', async () => {
  const start = { ...idle({ kind: 'snowflake', workerIds: 'own' }), flaws: ['mark-ignored'] }
  const { remarks } = await play(start, [
    [4_000, kill('n1')],
    [7_000, restart('n1')],
  ])
  expect(remarks).toEqual([])
})

test('a rollback that stays after the last id is told, and not for ever', async () => {
  const { remarks, lastRemark } = await play(idle({ kind: 'snowflake' }), [
    [8_000, setBack(2_000)],
    [8_100, snowflake],
    [45_000, snowflake],
  ])
  expect([remarks.map(({ say }) => say), lastRemark]).toEqual([['remark-past-last'], undefined])
})

test('a generator that is paused beyond its lease stops, and leases again', async () => {
  const { remarks, answers } = await play(idle({ kind: 'snowflake' }), [
    [3_000, { do: 'pause', node: 'n1', for: 8_000 }],
    [12_000, snowflake],
    [14_000, snowflake],
  ])
  expect(remarks.map(({ say }) => say)).toEqual(['remark-lease-over', 'remark-leased-again'])
  expect(answers).toEqual(['error.worker-lost', 'ok'])
})

test('the forecast of an idle generator ends once the database is back', async () => {
  const down: readonly Action[] = [[3_000, kill('db')]]
  const lastOf = async (actions: readonly Action[]) =>
    (await play(idle({ step: 1_000 }), [[2_500, 'next 1 segment n1'], ...actions])).lastRemark
  expect(await lastOf(down)).toBe('remark-left-idle')
  expect(await lastOf([...down, [6_000, restart('db')]])).toBeUndefined()
})

test.each([false, true])('Redis says why its counter jumps, with a wiped disk %s', async (wipe) => {
  const lastOf = async (actions: readonly Action[]) =>
    (await play(opened({ kind: 'counter', healMs: 5_000 }), actions, 'redis')).lastRemark
  expect(await lastOf([])).toBeUndefined()
  const outage: readonly Action[] = [
    [3_000, kill('redis')],
    [3_500, restart('redis', wipe)],
  ]
  expect(await lastOf(outage)).toBe('remark-skipped')
})

test('a duplicate of two generators is blamed on their worker id', async () => {
  const played = await play(opened({ kind: 'snowflake', workerIds: 'own', workerBits: 1 }), [])
  expect(lab.form?.causeOf?.(played)?.say).toBe('cause-same-worker')
})
