import { run, shrink } from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { exact, lab, latenciesOf, reads, rowsOf, runOf } from './exact.ts'

const link = { from: 'c1', to: 'n1' }
const faults = [
  [{ do: 'crash', node: 'n1' }, 'info'],
  [{ do: 'stop', node: 'n1' }, 'info'],
  [{ do: 'pause', node: 'n1' }, 'info'],
  [{ do: 'lose-disk', node: 'n1' }, 'info'],
  [{ do: 'isolate', node: 'n1' }, 'info'],
  [{ do: 'partition', groups: [['n1'], ['c1']] }, 'info'],
  [{ do: 'cut', ...link }, 'info'],
  [{ do: 'hold', ...link }, 'info'],
  [{ do: 'lose', ...link, share: 1 }, 'info'],
  [{ do: 'slow', ...link, by: 50 }, 52],
  [{ do: 'throttle', node: 'n1', by: 7 }, expect.toSatisfy((ms) => ms >= 9)],
]

describe.each(faults)('the fault %j', (fault, effect) => {
  const late = { work: reads(2000), finalReadsMs: [4000] }

  test('ends at the heal, unless it lasts', async () => {
    expect(latenciesOf(await runOf({ ...late, faults: [{ ...fault, at: 10 }] }))).toEqual([2])
    const result = await runOf({ ...late, faults: [{ ...fault, at: 10, lasts: true }] })
    expect(latenciesOf(result)).toEqual([effect])
    expect(result.faults[0].end).toBeUndefined()
    expect(latenciesOf(result, 'final')).toEqual([])
    expect(result.verdicts.map(({ fact }) => fact?.say)).toContain('lasting-safety-only')
  })

  test('lasts beside the same fault that the heal ends, until its own end', async () => {
    const both = [
      { ...fault, at: 5 },
      { ...fault, at: 10, for: 2990, lasts: true },
    ]
    const result = await runOf({ ...late, faults: both })
    expect(latenciesOf(result)).toEqual([effect])
    expect(result.faults[1].end.at).toBe(3_000_000)
    expect(latenciesOf(result, 'final')).toEqual([2])
  })

  test.each([true, false])('outlasts a shorter one of its kind, with lasts: %s', async (lasts) => {
    const other = {
      ...fault,
      ...('by' in fault && { by: 200 }),
      ...('share' in fault && { share: 0.1 }),
    }
    const both = [
      { ...fault, at: 10, lasts: true },
      { ...other, at: 100, for: 100, lasts },
      { ...other, at: 300 },
    ]
    const result = await runOf({ ...late, faults: both })
    expect(latenciesOf(result)).toEqual([effect])
    expect(result.faults.map(({ end }) => end?.at).slice(0, 2)).toEqual([undefined, 200_000])
  })

  test("is ended by the user's heal, and not by the scenario's", async () => {
    const heals = [
      { do: 'heal', at: 500 },
      { do: 'heal', at: 3000, lasts: true },
    ]
    const result = await runOf({ ...late, faults: [{ ...fault, at: 10, lasts: true }, ...heals] })
    expect(result.faults[0].end.at).toBe(3_000_000)
    expect(result.verdicts.map(({ fact }) => fact?.say)).toContain('live')
  })
})

test('held messages arrive at their release, in order', async () => {
  const script = [0, 1, 2].map((client) => [client, 10 + client, { type: 'add' }])
  const hold = { do: 'hold', from: 'n1', to: 'site:all', at: 5, for: 95 }
  const result = await runOf({
    sites: { all: [] },
    work: { script, timeoutMs: 300 },
    faults: [hold],
  })
  const answers = result.history.filter(({ type, client }) => type === 'ok' && client !== 'final')
  expect(answers.map(({ at, value }) => [at, value])).toEqual([1, 2, 3].map((n) => [100_000, n]))
  expect(rowsOf(result, 'drop')).toEqual([])
})

test('a checker that needs the final reads leaves the run undecided while a fault lasts', async () => {
  const needy = { ...lab, judges: lab.judges.map((one) => ({ ...one, needsFinalReads: true })) }
  const lasting = [{ do: 'crash', node: 'n2', at: 50, lasts: true }]
  const { verdict } = await run(needy, { ...exact, work: reads(10), faults: lasting })
  expect(verdict).toMatchObject({ is: 'unknown', by: 'liveness' })
})

test('only the last round of final reads is final to the checkers, and decides liveness', async () => {
  const seen = []
  const judge = (history) => void seen.push(...history.map(({ client }) => client))
  const during = [{ do: 'crash', node: 'n1', at: 1100.5, for: 500, lasts: true }]
  const scenario = { ...exact, faults: during, finalReadsMs: [1100, 3000] }
  const result = await run({ ...lab, judges: [{ name: 'spy', judge }] }, scenario)
  expect(latenciesOf(result, 'final')).toEqual(['info', 2])
  expect(seen).toEqual(['round1-final', 'round1-final', 'final', 'final'])
  expect(result.verdict.is).toBe('holds')
})

test.each([
  [{ faults: [{ do: 'crash', node: 'n1', at: 1100, lasts: true }] }, 'faults[0].at'],
  [{ finalReadsMs: [900] }, 'finalReadsMs[0]'],
  [{ finalReadsMs: [2000, 1500] }, 'finalReadsMs[1]'],
  [{ faults: [{ do: 'add', node: 'n4', at: 1 }] }, 'faults[0].do'],
])('what cannot happen is refused: %j', async (change, path) => {
  await expect(runOf(change)).rejects.toMatchObject({ path })
})

test.each([100, 1500])(
  'a failure under a load shrinks, with a lasting fault at %d ms',
  async (at) => {
    const violated = { is: 'violated', by: 'never', text: 'No.' }
    const needsFault = {
      ...lab,
      demands: [
        { judge: (_, { faults: all }) => (all.length > 0 ? violated : { is: 'holds', text: '' }) },
      ],
    }
    const scenario = {
      ...exact,
      load: { clients: 1, fromMs: 800, thinkMs: 50 },
      faults: [{ do: 'pause', node: 'n1', at, for: 10, lasts: true }],
      finalReadsMs: [2000],
    }
    const small = await shrink(needsFault, scenario)
    expect(small.scenario.healMs).toBeLessThanOrEqual(1000)
    expect((await run(needsFault, small.scenario)).verdict.by).toBe('never')
  },
)
