/** A restock, and two buyers at once. */
import type { TimedFault } from '@lockstep/process'
import {
  run,
  type Scenario,
  type SettingValue,
  Speaker,
  withSettings,
  writeOut,
} from '@lockstep/sim'
import { openingScenario, withFault, withLoadSwitched, withOperation } from '@lockstep/sim/internal'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseOperation, reportOperation } from '../../../lab/display/console.ts'
import { shopLab } from '../../../lab/lab.ts'
import { namedDesigns } from '../../../lab/display/named-designs.ts'
import type { ShopOp } from '../../../lab/model/work.ts'

type Settings = Readonly<Record<string, SettingValue>>
/** `race` presses the button for two buyers. */
type Action = readonly [atMs: number, line: string | Omit<TimedFault, 'at'>]

const nodes = ['o1', 'o2']
const { console: lines } = shopLab.views

function withLine(scenario: Scenario, atMs: number, line: string): Scenario {
  const buttons = Object.values(lines.byHand(writeOut(shopLab, scenario)).buttons).flat()
  return (line === 'race' ? buttons.at(-1).lines : [line]).reduce((edited, one) => {
    const op = parseOperation(one, nodes)
    return withOperation(edited, atMs, op, lines.endpointOf(op))
  }, scenario)
}

/** The load has its first buyers from 1 s on, and ends at `loadOffMs`. */
async function play(settings: Settings, actions: readonly Action[], loadOffMs = 1_300) {
  const opened = withSettings(shopLab, openingScenario(shopLab), { accounts: 40, ...settings })
  let scenario = withLoadSwitched({ ...opened, healMs: 2_500 }, loadOffMs, false)
  for (const [at, action] of actions)
    scenario =
      typeof action === 'string'
        ? withLine(scenario, at, action)
        : withFault(shopLab, scenario, { fault: { ...action, at } as TimedFault })
  const remarks = new Map<string, string | undefined>()
  const told = new Set<string>()
  const result = await run(shopLab, scenario, {
    keeping: { rows: 'all' },
    onStep: (id, process) => {
      const { remark } = shopLab.views.portrait?.(process.view(), id) ?? {}
      remarks.set(id, remark?.say)
      if (remark !== undefined) told.add(remark.say)
    },
  })
  const ends = result.history.filter((one) => one.type !== 'invoke' && one.client.startsWith('you'))
  const answers = ends.map((one) => (one.type === 'ok' ? one.value.type : one.why))
  return { ...result, answers, remarks, told }
}

const lastItem: readonly Action[] = [
  [2_000, 'stock 1'],
  [2_600, 'race'],
]
const racy = ['check-then-decrement', 'synchronized', 'unlock-before-commit']

test.each(racy.slice(0, 2))(
  '%s sells the one item twice, also on a slow network',
  async (design) => {
    const { answers, verdict } = await play({ design, 'net.delaySpreadMs': 20 }, lastItem)
    expect(answers).toEqual(['stocked', 'placed', 'placed'])
    expect(verdict).toMatchObject({ is: 'violated', by: 'nothing oversold' })
  },
)

const local = namedDesigns.filter(({ config }) => config.tx === 'local').map(({ name }) => name)

test.each(local.filter((name) => !racy.includes(name)))('%s sells it once', async (design) => {
  const { answers, verdict, marks } = await play({ design }, lastItem)
  expect(answers.filter((one) => one === 'placed')).toHaveLength(1)
  expect(marks.get('refused a slow order')).toBe(1)
  expect(verdict.is).toBe('holds')
})

test.each(['conditional-update', 'lua-stream'])(
  '%s sells again after it has sold out',
  async (design) => {
    const actions: Action[] = [
      [1_800, 'audit'],
      [2_500, 'stock 2'],
      [3_000, 'race'],
    ]
    const { answers, verdict } = await play({ design, items: 3 }, actions)
    expect(answers).toEqual(['audited', 'stocked', 'placed', 'placed'])
    expect(verdict).toMatchObject({ is: 'holds', fact: { sold: 5, items: 5 } })
  },
)

test('a restock does not make up for items that were oversold before it', async () => {
  const { verdict } = await play({ items: 1 }, [[2_000, 'stock 9']])
  expect(verdict).toMatchObject({ is: 'violated', by: 'nothing oversold' })
})

test('a restock waits for an order that has read the stock', async () => {
  const actions: Action[] = [
    [2_000, 'buy 30 slowly o1'],
    [2_050, 'stock 0'],
  ]
  const { answers, verdict } = await play({ design: 'redis-lock' }, actions)
  expect([answers, verdict.is]).toEqual([['placed', 'stocked'], 'holds'])
})

test('a restock survives a restart of the database', async () => {
  const crash = { do: 'crash', node: 'database', for: 50 } as const
  const { verdict } = await play(
    { design: 'unique-key' },
    [
      [2_000, 'stock 70'],
      [2_100, crash],
    ],
    0,
  )
  expect(verdict).toMatchObject({ is: 'holds', fact: { items: 70 } })
})

test.each([
  ['crash', 'remark-closed'],
  ['pause', 'remark-silent'],
] as const)(
  'the database tells its rollback after a %s, until the next order',
  async (kind, code) => {
    const { told, remarks } = await play({ design: 'for-update' }, [
      [2_000, 'buy 30 slowly o1'],
      [2_200, { do: kind, node: 'o1', for: 8_000 }],
      [11_000, 'buy 31'],
    ])
    expect([[...told], remarks.get('database')]).toEqual([[code], undefined])
  },
)

test('Redis tells that a restart has set its counter back, until that changes', async () => {
  const { told, remarks } = await play({ design: 'counter-queue' }, [
    [2_000, { do: 'crash', node: 'redis', for: 100 }],
    [3_000, 'buy 30'],
  ])
  expect([[...told], remarks.get('redis')]).toEqual([['remark-restored'], undefined])
  expect((await play({ design: 'counter-queue' }, [])).told.size).toBe(0)
})

test('an order that the broker never got is the cause of an item that stays unsold', async () => {
  const result = await play({ design: 'lua-broker' }, [
    [2_000, 'stock 1'],
    [3_000, { do: 'crash', node: 'broker', for: 2_000 }],
    [3_500, 'buy 30'],
  ])
  expect(shopLab.form?.causeOf?.(result)?.say).toBe('cause-unsent')
})

test('the help offers only the buyers that have an account', () => {
  const scenario = withSettings(shopLab, openingScenario(shopLab), { accounts: 40 })
  expect(() => lines.parse('help', nodes, writeOut(shopLab, scenario))).toThrow('1 to 40,')
})

test('three databases refuse a restock, and say what to do instead', async () => {
  const { answers, verdict } = await play({ design: 'global-transaction' }, lastItem)
  expect(answers).toEqual([expect.stringContaining('Items on sale'), 'placed', 'placed'])
  expect(verdict.is).toBe('holds')
})

test('the console accepts what it prints, in both languages', () => {
  const ops: readonly ShopOp[] = [
    { type: 'buy', buyer: 7 },
    { type: 'buy', buyer: 7, isRepeat: true },
    { type: 'buy', buyer: 7, slowlyAt: 'o2' },
    { type: 'stock', count: 0 },
    { type: 'audit' },
  ]
  for (const language of ['en', 'zh'] as const) {
    const speaker = new Speaker({ language, sentences: shopLab.words[language].sentences })
    expect(ops.map((op) => parseOperation(speaker.say(reportOperation(op)), nodes))).toEqual(ops)
  }
  for (const line of ['stock', 'stock -1', 'stock 100001', 'buy 0', 'buy 7 slowly o3', 'buy 7 8'])
    expect(() => parseOperation(line, nodes)).toThrow(/o1/)
})

const step = fc.constantFrom('stock 0', 'stock 1', 'stock 4', 'race', 'race', 'buy 30', 'audit')
const fault = fc.record({
  do: fc.constantFrom('pause', 'crash', 'isolate'),
  node: fc.constantFrom('o1', 'o2', 'database'),
  for: fc.constantFrom(20, 2_000),
})
const turns = (action: fc.Arbitrary<Action[1]>) =>
  fc.array(fc.tuple(fc.constantFrom(0, 5, 130, 1_200), action), { maxLength: 7, size: 'max' })
const safe = ['conditional-update', 'for-update', 'version', 'unique-key', 'reconciled']

test('any steps get answers, and break no design that is safe under their faults', async () => {
  const sales = fc.oneof(
    fc.tuple(fc.constantFrom(...safe), turns(fc.oneof(step, step, fault))),
    fc.tuple(fc.constantFrom('redis-lock', 'lua-broker', 'lua-stream'), turns(step)),
  )
  const setup = fc.tuple(fc.constantFrom(3, 20), fc.constantFrom(1_300, 2_000))
  const property = fc.property(sales, setup, async ([design, planned], [items, loadOffMs]) => {
    let atMs = 1_200
    const actions = planned.map(([afterMs, action]): Action => [(atMs += afterMs), action])
    const { verdicts, answers, scenario } = await play({ design, items }, actions, loadOffMs)
    expect(verdicts.filter(({ is }) => is === 'violated')).toEqual([])
    expect(answers).toHaveLength(scenario.hand.length)
  })
  await fc.assert(property, { seed: 1, numRuns: 25 })
})
