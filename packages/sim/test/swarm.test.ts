import { test } from '@fast-check/vitest'
import { mergeSwarms, run, shrink, swarm, swarmScenario, swarmVerdict } from '@lockstep/sim'
import type { TimedFault } from '@lockstep/process'
import fc from 'fast-check'
import { describe, expect } from 'vitest'
import { drawFaults } from '../src/swarm-profile.ts'
import { drawer } from '../src/write-out.ts'
import { counterLab } from './counter-lab.ts'

const flawed = { ...counterLab.scenario, flaws: ['answer-early'] }

describe('swarm', () => {
  test('the correct counter holds, and its marks are reached', async () => {
    const report = await swarm(counterLab, counterLab.scenario, {
      firstSeed: 0,
      runs: 150,
      freeze: true,
    })
    expect(swarmVerdict(report).text).toMatch(/^Held in 150 runs/)
    expect(report.marks['came back with its count']).toBeGreaterThan(10)
  })

  test('the flaw is found', async () => {
    const report = await swarm(counterLab, flawed, { firstSeed: 0, runs: 150 })
    expect(report.violation?.verdict).toMatchObject({ is: 'violated', by: 'linearizability' })
  })

  test.prop([fc.integer({ min: 1, max: 30 })], { numRuns: 5 })(
    'two halves of a swarm give together what the whole gives',
    async (half) => {
      const options = { firstSeed: 0, runs: 2 * half }
      const whole = await swarm(counterLab, counterLab.scenario, options)
      const first = await swarm(counterLab, counterLab.scenario, { firstSeed: 0, runs: half })
      const second = await swarm(counterLab, counterLab.scenario, { firstSeed: half, runs: half })
      expect(mergeSwarms(second, first)).toEqual(whole)
    },
  )

  test('a fault whose time rounds up to the heal is not drawn', () => {
    const profile = { everyMs: 99.9999, kinds: { crash: 1 }, settings: false }
    const targets = { servers: ['n1'], clients: [], roles: [], strangers: [] }
    expect(drawFaults(profile, () => 0.5, targets, 200).map(({ at }) => at)).toEqual([100])
  })

  test('each kind of fault is left out of about half of the runs, and roles are aimed at', () => {
    const { faults } = counterLab.scenario
    if (!('kinds' in faults)) throw new Error('the lab has no profile')
    const targets = { servers: ['n1', 'n2', 'n3'], clients: [], roles: ['leader'], strangers: [] }
    const runs = Array.from({ length: 400 }, (_, seed) =>
      drawFaults(faults, drawer(seed), targets, 20_000),
    )
    for (const kind of [
      'crash',
      'stop',
      'pause',
      'isolate',
      'partition',
      'slow',
      'lose',
      'stall',
      'clock',
    ]) {
      const without = runs.filter((one) => one.every((fault) => fault.do !== kind)).length
      expect(without / runs.length).toBeGreaterThan(0.4)
      expect(without / runs.length).toBeLessThan(0.6)
    }
    const aimed = runs.flat().filter((fault) => 'node' in fault && fault.node === '@leader')
    expect(aimed.length).toBeGreaterThan(100)
    const partitions = runs.flat().flatMap((fault) => (fault.do === 'partition' ? [fault] : []))
    const share = partitions.filter(({ groups }) => groups[0]?.[0] === '@leader').length
    expect(share / partitions.length).toBeGreaterThan(0.4)
    expect(share / partitions.length).toBeLessThan(0.6)
    for (const { groups } of partitions) {
      expect([...new Set(groups.flat())].toSorted()).toEqual(
        groups[0]?.[0] === '@leader' ? ['@leader', ...targets.servers] : targets.servers,
      )
    }
  })
})

describe('lost disks', () => {
  const kinds = { 'lose-disk': 2, 'swap-disk': 2, throttle: 1, intrude: 1 }
  const targets = { clients: [], roles: ['leader'], strangers: ['liar'] }
  const drawnIn = (servers: readonly string[], seed: number): readonly TimedFault[] =>
    drawFaults({ everyMs: 50, kinds, settings: false }, drawer(seed), { ...targets, servers }, 5000)

  test.prop([fc.integer({ min: 1, max: 7 }), fc.nat()])(
    'only a minority of the servers loses its disk in one run',
    (size, seed) => {
      const servers = Array.from({ length: size }, (_, index) => `n${index}`)
      const hit = drawnIn(servers, seed).flatMap((fault) =>
        fault.do === 'lose-disk' || fault.do === 'swap-disk' ? [fault.node] : [],
      )
      expect(2 * new Set(hit).size).toBeLessThan(size)
      expect(hit).not.toContain('@leader')
    },
  )

  test('there are some of each kind, and strangers speak in the name of servers', () => {
    const drawn = Array.from({ length: 40 }, (_, seed) => drawnIn(['a', 'b', 'c'], seed)).flat()
    for (const kind of Object.keys(kinds))
      expect(drawn.filter((fault) => fault.do === kind).length).toBeGreaterThan(100)
    expect(drawn.some((fault) => fault.do === 'swap-disk' && fault.from === undefined)).toBe(true)
    const [lie] = drawn.flatMap((fault) => (fault.do === 'intrude' ? [fault] : []))
    expect(lie).toMatchObject({ stranger: 'liar', from: expect.stringMatching(/^[abc]$/) })
  })

  test('are found to break a lab that says nothing of them', async () => {
    const survived = await swarm(counterLab, counterLab.scenario, { firstSeed: 0, runs: 60 })
    expect(survived.violation).toBeUndefined()
    const harder = swarmScenario(counterLab, [], ['lose-disk'])
    const { violation } = await swarm(counterLab, harder, { firstSeed: 0, runs: 60 })
    expect(violation?.verdict).toMatchObject({ is: 'violated', by: 'linearizability' })
  })

  test('a disk of another cluster has what that cluster wrote, the same in each run', async () => {
    const swapped = {
      ...counterLab.scenario,
      faults: [{ do: 'swap-disk', node: 'n1', at: 200, for: 50 } as const],
      work: { script: [[0, 400, { type: 'read' }] as const], timeoutMs: 500 },
    }
    const first = await run(counterLab, swapped)
    expect(first.verdict).toMatchObject({ is: 'violated', by: 'linearizability' })
    expect((await run(counterLab, swapped)).traceHash).toBe(first.traceHash)
    const sound = await run(counterLab, { ...swapped, faults: [] })
    expect(sound.verdict.is).toBe('holds')
  })
})

describe('shrink', () => {
  test('a violation becomes one fault and one operation that violate the same judge', async () => {
    const report = await swarm(counterLab, flawed, { firstSeed: 0, runs: 150 })
    const seed = report.violation?.seed ?? 0
    const shrunk = await shrink(counterLab, { ...flawed, seed })
    expect(shrunk?.after.faults).toBeLessThanOrEqual(2)
    expect(shrunk?.after.operations).toBeLessThanOrEqual(2)
    const again = await run(
      counterLab,
      JSON.parse(JSON.stringify(shrunk?.scenario)) as typeof flawed,
    )
    expect(again.verdict).toEqual(shrunk?.verdict)
    expect(again.verdict).toMatchObject({ is: 'violated', by: 'linearizability' })
  })

  test('a forced draw that the violation does not need is left out, whatever it gives', async () => {
    const report = await swarm(counterLab, flawed, { firstSeed: 0, runs: 150 })
    const forced = { 'n2/beat#0': 0.7, 'n3/beat#1': 0 }
    const shrunk = await shrink(counterLab, {
      ...flawed,
      forced,
      seed: report.violation?.seed ?? 0,
    })
    expect(shrunk?.verdict).toMatchObject({ is: 'violated', by: 'linearizability' })
    expect(shrunk?.scenario.forced).toBeUndefined()
  })

  test('a smaller scenario must violate the same judge as the first one', async () => {
    // The second judge fails in every run, so a search that follows any judge ends without an operation.
    const [first] = counterLab.judges
    if (first === undefined) throw new Error('the lab has no judge')
    const greedy: typeof counterLab = {
      ...counterLab,
      judges: [
        first,
        {
          name: 'never content',
          judge: () => ({ is: 'violated', by: 'never content', text: 'It is not enough.' }),
        },
      ],
    }
    const report = await swarm(counterLab, flawed, { firstSeed: 0, runs: 150 })
    const shrunk = await shrink(greedy, { ...flawed, seed: report.violation?.seed ?? 0 })
    expect(shrunk?.verdict).toMatchObject({ by: 'linearizability' })
    expect(shrunk?.after.operations).toBeGreaterThan(0)
  })

  test('a scenario that holds is not shrunk', async () => {
    expect(await shrink(counterLab, { ...counterLab.scenario, faults: [] })).toBeUndefined()
  })

  test('a violation by chance of the network is written out as forced draws', async () => {
    const strict: typeof counterLab = {
      ...counterLab,
      judges: [
        {
          name: 'no loss',
          judge: (history) =>
            history.some(({ type }) => type === 'info')
              ? { is: 'violated', by: 'no loss', text: 'an answer was lost' }
              : { is: 'holds', text: 'every operation was answered' },
        },
      ],
    }
    const lossy = { ...counterLab.scenario, faults: [], net: { loss: 0.1 } }
    const shrunk = await shrink(strict, lossy)
    expect(shrunk?.scenario.net?.loss ?? 0).toBe(0)
    expect(Object.values(shrunk?.scenario.forced ?? {})).toEqual([0])
    expect(shrunk?.after.operations).toBe(1)
  })
})
