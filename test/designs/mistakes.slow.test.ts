import { readFileSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import { labNamed } from '@lockstep/playground/areas'
import { run, type Scenario, type SettingValue, withFailure, withSettings } from '@lockstep/sim'
import { failureIn, openingScenario } from '@lockstep/sim/internal'
import { expect, test } from 'vitest'
import type { FromSession } from '../../apps/playground/src/session/protocol.ts'
import { Search } from '../../apps/playground/src/session/search.ts'
import { shippedRowsOf } from './expect-current.ts'

const lab = labNamed('shop')
const designs = lab.form?.designs ?? []
const rows = await shippedRowsOf(lab)
const manuals = ['../../docs/guides/shop.md', '../../docs/zh/shop.md'].map((path) =>
  readFileSync(new URL(path, import.meta.url), 'utf8'),
)

const saleWith = (values: Record<string, SettingValue>): Scenario =>
  withSettings(lab, openingScenario(lab), values)

async function tryToBreak(scenario: Scenario, own = lab): Promise<FromSession | undefined> {
  const sent: FromSession[] = []
  const send = (message: FromSession): void => void sent.push(message)
  await new Search({ lab: own, request: 1, send, turn: () => setImmediate() }).forDesign(scenario)
  return sent.at(-1)
}

const cellOf = (design: string, failure: string) =>
  rows.find(({ name }) => name === design)?.cells.find((cell) => cell.failure === failure)

test.for(designs)(
  '$name is safe, or breaks by its own mistake, which its repair lacks',
  async ({ name, mistake }) => {
    expect(rows.find((row) => row.name === name)?.is).toBe(mistake ? 'unsafe' : 'safe')
    if (mistake === undefined) return
    const { failure, rule, repair } = mistake
    expect(cellOf(name, failure)?.shown?.verdict).toMatchObject({ by: rule })
    expect(cellOf(repair, failure)?.is).toBe('holds')

    const found = await tryToBreak(saleWith({ design: name }))
    if (found?.type !== 'found') throw new Error(`the search ended with ${JSON.stringify(found)}`)
    expect(found.mistakeOf).toBe(name)
    expect((await run(lab, found.scenario)).verdict).toMatchObject({ is: 'violated', by: rule })
    const repaired = withSettings(lab, found.scenario, { design: repair })
    expect([found.scenario, repaired].map((one) => failureIn(lab, one)?.name)).toEqual([
      failure,
      failure,
    ])
    expect((await run(lab, repaired)).verdict.is).toBe('holds')

    for (const manual of manuals)
      expect(manual).toMatch(
        new RegExp(`^\\| \`${name}\` .*\\| \`${failure}\`.*\\| \`${repair}\` \\|`, 'm'),
      )
  },
)

test('every stage, mistake and word of a cell has its Chinese', () => {
  const keys = [
    ...designs.map(({ stage }) => `stage.${stage?.name}`),
    ...designs.flatMap(({ name, mistake }) => (mistake ? [`mistake.${name}`] : [])),
    ...lab.judges.map(({ name }) => `harm.${name}`),
  ]
  expect(Object.keys(lab.words?.zh?.translations ?? {})).toEqual(expect.arrayContaining(keys))
  expect(Object.keys(lab.form?.harms ?? {})).toEqual(lab.judges.map(({ name }) => name))
})

test.for<Record<string, SettingValue>>([
  { design: 'look-for-order', items: 1 },
  { design: 'redis-lock', items: 1_000 },
])('a design shows its own mistake whatever the stock, as with %j', async (values) => {
  expect(await tryToBreak(saleWith(values))).toMatchObject({ mistakeOf: values['design'] })
})

test.for<Record<string, SettingValue>>([
  { design: 'zookeeper-lock', 'net.delayMinMs': 5 },
  { design: 'redis-lock', 'net.delayMinMs': 20 },
])('a lock oversells in a slower network too, as with %j', async (values) => {
  expect(await tryToBreak(saleWith(values))).toMatchObject({ mistakeOf: values['design'] })
})

test.for(['synchronized', 'redis-lock'])(
  'work that outlasts the TTL is not told as the mistake of %s',
  async (design) => {
    const found = await tryToBreak(saleWith({ design, workMs: 500 }))
    expect(found?.type).toBe('found')
    expect(found).not.toHaveProperty('mistakeOf')
  },
)

test('a design is not cleared if its known mistake does not show', async () => {
  const form = { ...lab.form, failures: lab.form?.failures?.slice(0, 1) ?? [] }
  const brief = { ...lab, scenario: { ...lab.scenario, faults: [] }, form }
  expect(await tryToBreak(saleWith({ design: 'synchronized', nodes: 1 }), brief)).toMatchObject({
    held: 0,
    untested: { say: 'sim.mistake-not-shown' },
  })
})

test('a search reaches the last item of a large sale, and blames no named design for other parts', async () => {
  const found = await tryToBreak(saleWith({ perBuyer: 'unique-key', items: 300 }))
  expect(found?.type).toBe('found')
  expect(found).not.toHaveProperty('mistakeOf')
})

test('a search that never sells out clears nothing', async () => {
  const failures = lab.form?.failures?.slice(0, 1) ?? []
  const brief = {
    ...lab,
    scenario: { ...lab.scenario, faults: [] },
    form: { ...lab.form, failures },
  }
  const outcome = await tryToBreak(saleWith({ perBuyer: 'unique-key', accounts: 5 }), brief)
  expect(outcome).toMatchObject({
    type: 'unbroken',
    held: 0,
    untested: { say: 'shop.never-sold-out' },
  })
})

test('a double click brings the limit per buyer to a design of the first stage', async () => {
  const scenario = withFailure(lab, saleWith({ design: 'conditional-update' }), 'double-click')
  expect((await run(lab, scenario)).verdict).toMatchObject({ by: 'one order per buyer' })
})
