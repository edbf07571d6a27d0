import { newExperiment } from '@lockstep/sim/internal'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { labNamed, labs } from '../../src/areas.ts'
import { extendedRowsMax, extensionAt, horizonOf } from '../../src/page/lab/extension.ts'
import { faultBands } from '../../src/page/lab/player/fault-bands.ts'
import { throughputIn, trackRange } from '../../src/page/lab/player/throughput.ts'
import { played } from './played.ts'

const second = 1_000_000

/** A lab's new experiment with one client, and with faults. */
async function runOf(lab, healMs, faults, nodes = 3) {
  const scenario = newExperiment(labNamed(lab))
  const load = { ...scenario.load, clients: 1 }
  return (await played({ ...scenario, nodes, load, healMs, faults })).run
}

/** The real seconds that playing takes from one time to another. */
function secondsToPlay(run, from, to) {
  let frames = 0
  for (let at = from; at < to; frames++) at += (second / 60) * run.speedAt(at)
  return frames / 60
}

describe('the pace', () => {
  test('lets messages be followed, and crosses a wait of 30 s in a few seconds', async () => {
    const run = await runOf('raft', 40_000, [
      { do: 'crash', node: 'n1', at: 5_000, for: 30_000 },
      { do: 'crash', node: 'n2', at: 5_000, for: 30_000 },
    ])
    const sent = run.trace.kind.filter(
      (kind, row) => kind === 'send' && Math.floor(run.timeOf(row) / second) === 4,
    )
    expect(sent.length / secondsToPlay(run, 4 * second, 5 * second)).toBeLessThan(60)
    expect(run.flightUsAt(4.5 * second) / run.speedAt(4.5 * second)).toBeGreaterThan(250_000)
    expect(secondsToPlay(run, 5 * second, 35 * second)).toBeLessThan(7)
  })

  test('shows an election, and its end comes within four seconds', async () => {
    const run = await runOf('raft', 9_000, [{ do: 'crash', node: 'n2', at: 5_000, lasts: true }])
    const elected = run.marks
      .filter((row) => run.trace.name[row] === 'became leader')
      .map((row) => run.timeOf(row))
      .find((at) => at > 5 * second)
    expect(secondsToPlay(run, 5 * second, elected)).toBeLessThan(4)
    expect(run.delay / run.speedAt(elected)).toBeGreaterThan(150_000)
  })
})

describe('the track', () => {
  test('has each answer up to the present in one bar, and hides the future', async () => {
    const times = fc.array(fc.integer({ min: 1, max: 100 * second }))
    await fc.assert(
      fc.property(times, fc.nat(100 * second), (drawn, present) => {
        const answeredAt = drawn.toSorted((a, b) => a - b)
        const run = { start: 0, header: { world: 'live' }, answeredAt }
        const range = trackRange(run, present)
        expect(range.to).toBeGreaterThan(present)
        expect(range.to).toBeLessThanOrEqual(Math.max(12 * second, 2.2 * present))
        const bars = throughputIn(run, range, present)
        const end = bars.at(-1)?.to ?? 0
        expect(end).toBeLessThanOrEqual(present)
        expect(present - end).toBeLessThan(range.to / 60)
        const counted = bars.reduce((sum, bar) => sum + bar.perSecond * (bar.to - bar.from), 0)
        expect(counted / second).toBeCloseTo(answeredAt.filter((at) => at <= end).length)
      }),
    )
  })

  test('names each fault in a band of its own, as far as it has lasted', async () => {
    const run = await runOf(
      'raft',
      4_000,
      [
        { do: 'crash', node: 'n4', at: 1_000, for: 500 },
        { do: 'pause', node: 'n5', at: 1_200, for: 100 },
        { do: 'isolate', node: 'n1', at: 2_000, for: 200 },
        {
          do: 'partition',
          groups: [
            ['n1', 'n2'],
            ['n3', 'n4', 'n5'],
          ],
          at: 3_000,
          lasts: true,
        },
      ],
      5,
    )
    const bandsAt = (present) =>
      faultBands(run, present).map(({ name, from, to, level }) => [
        name,
        from / 1000,
        to / 1000,
        level,
      ])
    expect(bandsAt(3.5 * second)).toEqual([
      ['n4 down', 1_000, 1_500, 0],
      ['n5 paused', 1_200, 1_300, 1],
      ['n1 isolated', 2_000, 2_200, 0],
      ['n1, n2 | n3, n4, n5', 3_000, 3_500, 0],
    ])
    expect(bandsAt(1.1 * second)).toEqual([['n4 down', 1_000, 1_100, 0]])
  })

  test('has one band for all the links that a fault slows', async () => {
    const scenario = {
      ...newExperiment(labNamed('raft')),
      sites: { east: ['n1'], west: ['n2', 'n3'] },
      healMs: 3_000,
      faults: [
        { do: 'slow', from: 'n2', to: 'n3', by: 5, at: 500, for: 100 },
        { do: 'slow', from: 'site:east', to: 'site:west', by: 5, at: 1_000, for: 100 },
      ],
    }
    const { run } = await played(scenario)
    expect(faultBands(run, 2 * second).map(({ name }) => name)).toEqual([
      'n2 → n3 slow',
      expect.stringMatching(/^\d+ links slow$/),
    ])
  })

  test('names the latest faults if there are too many', async () => {
    const times = Array.from({ length: 40 }, (_, index) => 1_000 + 20 * index)
    const pauses = times.map((at) => ({ do: 'pause', node: 'n1', at, for: 10 }))
    const starts = faultBands(await runOf('raft', 4_000, pauses), 3 * second).map(
      ({ from }) => from / 1000,
    )
    expect(starts.length).toBeLessThan(times.length)
    expect(starts.at(-1)).toBe(times.at(-1))
  })
})

test('a run is extended before the cursor reaches the end of its load, until a limit', async () => {
  const drawn = fc.record({
    healMs: fc.integer({ min: 1, max: 100_000 }),
    atMs: fc.nat(110_000),
    length: fc.nat(2 * extendedRowsMax),
    extensionLimitMs: fc.option(fc.nat(200_000), { nil: undefined }),
  })
  await fc.assert(
    fc.property(drawn, ({ healMs, atMs, length, extensionLimitMs }) => {
      const need = extensionAt({ length, header: { scenario: { healMs }, extensionLimitMs } }, atMs)
      const isNear = extensionLimitMs !== undefined && atMs >= healMs - 2_000
      const hasRoom = length < extendedRowsMax && healMs < extensionLimitMs
      const isExtended = typeof need === 'number' && need >= Math.max(atMs, healMs) + 10_000
      expect(isExtended).toBe(isNear && hasRoom)
      expect(need === 'limit').toBe(isNear && !hasRoom && atMs >= healMs)
    }),
  )
})

test('playing does not wait in a run that cannot be extended', () => {
  const header = { scenario: { healMs: 10_000 }, extensionLimitMs: 20_000 }
  expect(horizonOf({ length: 0, header })).toBeTypeOf('number')
  expect(horizonOf({ length: extendedRowsMax, header })).toBeUndefined()
  expect(horizonOf({ length: 0, header: { ...header, extensionLimitMs: 10_000 } })).toBeUndefined()
})

test.for(labs.filter(({ form }) => form?.load !== undefined))(
  'an extension replaces no row that playing has reached in the lab $name',
  async (lab) => {
    const scenario = newExperiment(lab)
    const healMs = scenario.load.fromMs + 2_000
    const { page, run } = await played({ ...scenario, healMs })
    await page.run({ type: 'extend', untilMs: healMs + 1_000 })
    expect(page.opened.scenario.healMs).toBeGreaterThan(healMs)
    expect(page.opened.fromRow).toBeGreaterThan(run.rowAt(horizonOf(run)))
    expect(extensionAt(run, horizonOf(run) / 1000)).toBeTypeOf('number')
  },
)
