import { blankScenario, run, type Scenario, shortScenario, withSettings } from '@lockstep/sim'
import { failureIn, openingScenario } from '@lockstep/sim/internal'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import type { Edit } from '../../src/session/experiment-protocol.ts'
import { Page } from './page.ts'

const shop = labNamed('shop')
/** A sale with few buyers and one ensemble, because most of these tests look only at its form. */
const short = withSettings(shop, shortScenario(shop), { tx: 'none', 'load.perSecond': 1 })
let page: Page

beforeEach(() => {
  page = new Page()
})

afterEach(() => page.end())

/** Makes an edit without waiting for the end of its run. */
async function edit(change: Edit) {
  const answer = await page.answer(page.ask({ type: 'edit', edit: change }))
  if (answer.type !== 'opened' || answer.editing === undefined)
    throw new Error(`the answer was ${JSON.stringify(answer)}`)
  const chosen = answer.editing.form.design?.failures.find(({ isChosen }) => isChosen)?.name
  return { ...answer.editing, scenario: answer.scenario, chosen }
}

test('the chosen failure follows the design, until a fault is edited', async () => {
  await page.run({ type: 'open', scenario: short })
  const before = await edit({ do: 'failure', name: 'leader' })
  const after = await edit({ do: 'set', values: { lock: 'none' } })
  expect(after.scenario.faults).not.toEqual(before.scenario.faults)
  expect(after).toMatchObject({
    chosen: 'leader',
    adjustments: [{ type: 'fallback', setting: 'fence', fallback: false }],
  })
  expect((await edit({ do: 'set', values: { 'faults.0.for': 77 } })).chosen).toBeUndefined()
})

test("a change of design drops the user's faults of a server or role that is gone", async () => {
  const faults = ['z1', '@zookeeper-leader', 'o1'].map(
    (node) => ({ do: 'pause', node, at: 1_200, for: 10 }) as const,
  )
  await page.run({ type: 'open', scenario: { ...short, faults } })
  const { scenario, adjustments } = await edit({ do: 'set', values: { lock: 'redis' } })
  expect(scenario.faults).toEqual(faults.slice(2))
  expect(adjustments).toMatchObject([{ absent: ['z1', '@zookeeper-leader'] }])
})

test('a new experiment has the first named design, until a part is changed', async () => {
  const opened = await page.answer(page.ask({ type: 'new', lab: 'shop' }))
  expect(opened).toMatchObject({ scenario: openingScenario(shop) })
  const designAfter = async (values: Record<string, string>) =>
    (await edit({ do: 'set', values })).form.settings.find(({ name }) => name === 'design')?.value
  expect(await designAfter({ items: '3' })).toBe(shop.form?.designs?.[0]?.name)
  expect(await designAfter({ ids: 'database' })).toBeNull()
})

test('a link with a conflict is refused with the reason, in both languages', async () => {
  const scenario = { ...short, config: { lock: 'none', fence: true } }
  expect(await page.answer(page.ask({ type: 'open', scenario }))).toMatchObject({
    code: 'bad-scenario',
    text: expect.stringMatching(/^fence: .*lock/),
    zh: expect.stringMatching(/^fence：应为 false（\p{Script=Han}/u),
  })
})

test('a search breaks an unsafe design, keeps it, and its run can be undone', async () => {
  const design = { ids: 'uuid', lock: 'redis', fence: false, tx: 'none' }
  const own = withSettings(shop, blankScenario(shop), design)
  const answer = await page.answer(page.ask({ type: 'break', scenario: own }))
  if (answer.type !== 'found') throw new Error(`the answer was ${JSON.stringify(answer)}`)
  const again = await run(shop, answer.scenario)
  expect(again.verdict.is).toBe('violated')
  expect(again.scenario.config).toMatchObject(design)
  expect(failureIn(shop, answer.scenario)).toBeDefined()
  await page.run({ type: 'open', scenario: short })
  expect((await edit({ do: 'replace', scenario: answer.scenario })).canUndo).toBe(true)
})

test('a search that finds nothing says how many runs held', async () => {
  const scenario: Scenario = blankScenario(labNamed('idgen'))
  const answer = await page.answer(page.ask({ type: 'break', scenario }))
  const last = page.messages.findLast((message) => message.type === 'searching')
  expect(answer).toMatchObject({ type: 'unbroken', held: last?.of, undecided: 0 })
})

test('a search and a run of the table let other requests pass, and can be stopped', async () => {
  const search = page.ask({ type: 'break', scenario: short })
  const trial = page.ask({ type: 'trial', scenario: short, failure: 'pause' })
  const plan = page.ask({ type: 'plan', scenario: short, parts: ['stock'], seeds: 1 })
  expect(await page.answer(plan)).toMatchObject({ plan: { designs: { length: 2 } } })
  page.ask({ type: 'stop-search' })
  page.ask({ type: 'stop-measure', slot: 'designs' })
  expect(await page.answer(search)).toMatchObject({ code: 'stopped' })
  expect(await page.answer(trial)).toMatchObject({ code: 'overtaken' })
})
