import { fc, test } from '@fast-check/vitest'
import {
  blankScenario,
  compareDesigns,
  figuresOf,
  knobPosition,
  type Lab,
  planDesigns,
  run,
  settingsOf,
  shortScenario,
  withFailure,
  withSettings,
  writeOut,
} from '@lockstep/sim'
import {
  failureIn,
  fillTable,
  firstArrivals,
  openingScenario,
  runTrial,
  withoutFailureSettings,
} from '@lockstep/sim/internal'
import { expect } from 'vitest'
import { partsLab } from './parts-lab.ts'

const designs = [
  { name: 'naive', label: 'Naive', note: 'In memory.', config: { store: 'memory', sync: false } },
  { name: 'sound', label: 'Sound', note: 'On disk.', config: {} },
]
const hurry = { name: 'hurry', label: 'Hurry', faults: () => [], config: () => ({ beatMs: 11 }) }
const long = {
  name: 'long',
  label: 'A long pause',
  faults: ({ config }) => [{ do: 'pause', node: 'n1', at: 200, for: 10 * config.beatMs }],
}
const failures = [...(partsLab.form?.failures ?? []), hurry, long]
const lab: Lab = { ...partsLab, form: { ...partsLab.form, designs, failures } }

const designOf = (scenario) =>
  settingsOf(lab, scenario).find(({ name }) => name === 'design')?.value

test('the page opens the first design, and a program still gets the lab’s own', () => {
  expect([openingScenario(lab), blankScenario(lab)].map(designOf)).toEqual(['naive', 'sound'])
})

test.prop([fc.constantFrom('naive', 'sound'), fc.constantFrom('none', 'one', 'two')])(
  'a named design replaces every part and no other setting, and given parts change it',
  (design, spare) => {
    const before = withSettings(lab, openingScenario(lab), { spare, beatMs: 77 })
    const chosen = withSettings(lab, before, { design })
    expect([designOf(chosen), chosen.config?.['beatMs']]).toEqual([design, 77])
    expect(designOf(withSettings(lab, before, { spare, design }))).toBe(
      spare === 'one' ? design : null,
    )
  },
)

test('the table of named designs is the same from whichever design it is asked', async () => {
  const [fromNaive, fromSound] = [openingScenario(lab), blankScenario(lab)].map((like) =>
    planDesigns(lab, { scenario: shortScenario(lab, like), parts: ['design'] }),
  )
  expect(fromNaive).toEqual(fromSound)
  const { rows } = await compareDesigns(lab, { parts: ['design'], designs: ['naive'], seeds: 2 })
  expect(rows.map(({ name, is }) => [name, is])).toEqual([['naive', 'unsafe']])
  expect(() => planDesigns(lab, { parts: ['design'], designs: ['best'] })).toThrow(/naive/)
})

test('a failure with settings is recognized by them, and they can be taken back', () => {
  const hurried = withFailure(lab, blankScenario(lab), 'hurry')
  const calm = withoutFailureSettings(lab, hurried)
  expect([hurried, calm].map((one) => failureIn(lab, one)?.name)).toEqual(['hurry', 'none'])
  expect(writeOut(lab, calm).config).toEqual(lab.config)
})

test.prop([fc.integer({ min: 10, max: 5_000 })])(
  'no heal cuts a named failure short, whether the setting or the failure came first',
  (beatMs) => {
    const short = shortScenario(lab)
    for (const scenario of [
      withFailure(lab, withSettings(lab, short, { beatMs }), 'long'),
      withSettings(lab, withFailure(lab, short, 'long'), { beatMs }),
    ])
      expect(scenario.healMs).toBeGreaterThanOrEqual(200 + 10 * beatMs)
  },
)

test('a knob finds its value, in whatever order parsing has left the keys', () => {
  const scenario = { ...blankScenario(lab), config: { sync: false, store: 'memory' } }
  const values = designs.map(({ config }) => config)
  expect(knobPosition(scenario, { id: 'design', path: 'config', values })).toBe(0)
})

test('a trial lasts as long as its lab needs', async () => {
  const slow = { ...lab, form: { ...lab.form, neededMs: () => 1_234 } }
  expect((await runTrial(slow, shortScenario(slow), 'none'))?.scenario.healMs).toBe(1_234)
})

test.prop([fc.scheduler(), fc.integer({ min: 2, max: 6 })], { numRuns: 20 })(
  'several workers fill the same table as one',
  async (scheduler, concurrency) => {
    const plan = planDesigns(lab, { parts: ['design'], seeds: 3 })
    const total = { count: 2, answered: 1, failed: 1, unanswered: 0, p50Ms: 1, p99Ms: 1, maxMs: 1 }
    const trial = async (scenario, failure: string) => {
      const is = (scenario.seed + failure.length) % 4 === 0 ? 'violated' : 'holds'
      return { scenario, total, verdict: { is, by: 'rule', text: '' } }
    }
    const measure = async ({ config }) => config.store.length
    const together = fillTable(plan, scheduler.scheduleFunction(trial), undefined, {
      concurrency,
      measure,
    })
    expect(await scheduler.waitFor(together)).toEqual(
      await fillTable(plan, trial, undefined, { measure }),
    )
  },
)

test.prop([fc.nat(), fc.integer({ min: 2, max: 6 })], { numRuns: 20 })(
  'bursts keep the rate, and the first arrivals are those that the load plans',
  (seed, burst) => {
    const load = { clients: 3, fromMs: 0, perSecond: 1_000, burst }
    const scenario = { ...blankScenario(lab), seed, load, healMs: 10_000 }
    const planned = lab
      .processes(writeOut(lab, scenario))
      .flatMap((one) =>
        one.is === 'client' && one.loop ? one.operations.map(([atMs]) => atMs) : [],
      )
      .sort((a, b) => a - b)
    expect(Math.abs(planned.length - 10_000)).toBeLessThan(2_000)
    expect(new Set(planned).size).toBeLessThan((1.2 * 10_000) / burst)
    expect(firstArrivals({ ...scenario, healMs: 1 }, 50)).toEqual(planned.slice(0, 50))
  },
)

test('latency is that of the timed answer, unless a run has none', async () => {
  const answerOf = (count: number) => (count % 2 === 0 ? 'even' : 'odd')
  const result = await run(lab, shortScenario(lab))
  const figuresFor = (timedAnswer?: string) =>
    figuresOf({ ...lab, form: { ...lab.form, answerOf, timedAnswer } }, result)
  const odd = figuresFor().answers?.find(({ words }) => words === 'odd')
  expect(figuresFor('odd').total).toMatchObject({
    p50Ms: odd?.p50Ms,
    count: figuresFor().total.count,
  })
  expect(figuresFor('odd').total.p50Ms).not.toBe(figuresFor().total.p50Ms)
  expect(figuresFor('prime').total).toEqual(figuresFor().total)
})
