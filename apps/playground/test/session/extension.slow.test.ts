import { extensionLimitMs, newExperiment, withLoadUntil } from '@lockstep/sim/internal'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { labNamed, labs } from '../../src/areas.ts'
import { Page } from './page.ts'

const raft = labNamed('raft')

/** A new experiment whose load lasts only briefly. */
function brief(lab, seed = 1) {
  const scenario = newExperiment(lab)
  return { ...scenario, seed, healMs: scenario.load.fromMs + 400 }
}

test.each(labs.filter((lab) => lab.form?.load))(
  'an extension of $name keeps what has happened, and is the run of its link',
  (lab) =>
    fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 100, max: 300 }), async (seed, byMs) => {
        const scenario = brief(lab, seed)
        const page = new Page()
        await page.run({ type: 'open', scenario })
        // A client that has no further operation may close its session.
        const lastMs = scenario.healMs - (scenario.load.thinkMs ?? 0) * 2
        const past = page.rows.filter(({ at }) => at < 1000 * lastMs)
        const extended = await page.run({ type: 'extend', untilMs: scenario.healMs + byMs })
        expect(page.opened).toMatchObject({
          scenario: { healMs: scenario.healMs + byMs },
          editing: { isExtension: true, canUndo: false },
        })
        expect(page.opened.fromRow).toBeGreaterThanOrEqual(past.length)
        const linked = new Page()
        const replayed = await linked.run({ type: 'open', scenario: page.opened.scenario })
        expect(replayed.traceHash).toBe(extended.traceHash)
        expect(linked.rows.slice(0, past.length)).toEqual(past)
      }),
      { numRuns: 1 },
    ),
)

test('undoing an action keeps the extension, and shortening the run ends it', async () => {
  const scenario = brief(raft)
  const untilMs = scenario.healMs + 20_000
  const page = new Page()
  await page.run({
    type: 'open',
    scenario: { ...scenario, load: { ...scenario.load, clients: 1 } },
  })
  await page.run({ type: 'fault', at: 1000, fault: { do: 'crash', node: 'n1' } })
  await page.run({ type: 'extend', untilMs })
  await page.run({ type: 'undo' })
  expect(page.opened.scenario).toMatchObject({ healMs: untilMs, faults: [] })
  await page.run({ type: 'edit', edit: { do: 'set', values: { healMs: scenario.healMs } } })
  await page.run({ type: 'undo' })
  expect(page.opened.scenario.healMs).toBe(scenario.healMs)
})

test('a run is not extended where that would prolong a fault, nor beyond its limit', () => {
  const scenario = brief(raft)
  const crash = { do: 'crash', node: 'n1', at: 1 }
  const untilOf = (change) => withLoadUntil(raft, { ...scenario, ...change }, 1e9).healMs
  const limitMs = extensionLimitMs(raft, scenario)
  expect(limitMs).toBeGreaterThan(60_000)
  expect(limitMs).toBeLessThanOrEqual(30 * 60_000)
  for (const end of [{ lasts: true }, { for: 5 }])
    expect(untilOf({ faults: [{ ...crash, ...end }] })).toBe(limitMs)
  for (const change of [{ faults: [crash] }, { faults: {} }, { load: undefined }])
    expect(untilOf(change)).toBe(scenario.healMs)
  expect(withLoadUntil(raft, scenario, 1)).toBe(scenario)
})
