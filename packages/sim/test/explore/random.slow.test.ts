import { fc, test } from '@fast-check/vitest'
import type { Context } from '@lockstep/process'
import { asyncProcess, explore, parseScenario, run, withServers } from '@lockstep/sim'
import { describe, expect } from 'vitest'
import { copySharing } from '../../src/explore/plain-data.ts'
import { counterLab } from '../counter-lab.ts'
import { backupLab } from './backup-lab.ts'
import { labOf, receiving, tickets } from './small-labs.ts'

const random = { searches: ['random'], stepsMax: 4_000 }
const untilFound = { ...random, stepsMax: 2_000_000 }
/** A search may be unlucky, so the seeds are fixed. */
const few = { numRuns: 5, seed: 1 }

/** Fails at a request after its third restart. */
function forgetful(context: Context) {
  return { receive: () => context.incarnation > 3 && context.send('c0', { type: 'bad' }) }
}

describe('random runs', () => {
  test.prop([fc.nat()], few)('find what lies beyond the bounds, and shrink it', async (seed) => {
    const lab = labOf(2, forgetful, { bounds: { nodes: 2, requests: 1, crashes: 1 } })
    const { counterexample, verdict } = await explore(lab, { ...untilFound, seed })
    expect(counterexample?.rounds).toHaveLength(4)
    const scenario = parseScenario(JSON.parse(JSON.stringify(counterexample?.scenario)), [lab])
    expect((await run(lab, scenario)).verdict).toEqual(verdict)
  })

  test.prop([fc.nat(), fc.stringMatching(/^[ab]{1,3}$/)], few)(
    'reach any short sequence of lost, late and duplicated messages',
    async (seed, sequence) => {
      const bounds = { requests: 1, delays: 4, duplicates: 4 }
      const { verdict } = await explore(labOf(2, receiving(sequence)), {
        ...untilFound,
        seed,
        bounds,
      })
      expect(verdict).toMatchObject({ is: 'violated', by: 'good' })
    },
  )

  test.prop([fc.nat()], few)(
    'find an early acknowledgement, and nothing without it',
    async (seed) => {
      const broken = await explore(backupLab, { ...untilFound, seed, flaws: ['ack-early'] })
      expect(broken.verdict).toMatchObject({ by: 'durability' })
      expect(await explore(backupLab, { ...random, seed })).toMatchObject({
        limit: 'steps',
        verdict: { is: 'unknown' },
        unreached: [],
      })
    },
  )

  test.prop([fc.nat()], few)("keep to the caller's bounds and depth", async (seed) => {
    const lab = labOf(2, forgetful)
    for (const limits of [{ bounds: { crashes: 2 } }, { bounds: { crashes: 9 }, depthMax: 3 }])
      expect((await explore(lab, { ...random, seed, ...limits })).end).toBe('complete')
  })

  test('have no kind of fault that the lab excludes, and no more lost disks', async () => {
    const lab = labOf(2, receiving('never'), {
      bounds: { nodes: 2, requests: 1, crashes: 0, lostDisks: 1 },
    })
    expect((await explore(lab, { ...random, stepsMax: 20_000 })).random).toMatchObject([
      {
        reached: { requests: 4, lostDisks: 1 },
        happened: { crashes: 0, partialWrites: 0, duplicates: 0 },
      },
    ])
  })

  test.prop([fc.nat()], few)(
    'are repeated by their seed and steps, wherever time ended them',
    async (seed) => {
      const searches = ['random', 'swarm']
      const { random: timed = [] } = await explore(backupLab, { searches, seed, timeoutMs: 60 })
      const stepsMax = timed.reduce((sum, { steps }) => sum + steps, 0)
      fc.pre(stepsMax > 0)
      expect((await explore(backupLab, { searches, seed, stepsMax })).random).toEqual(timed)
    },
  )

  test('search on from unusual states, and so open a combination lock', async () => {
    const code = '3141592653'
    const build = (context: Context) => {
      let typed = '0'
      return {
        receive: (_: string, { type }: { type: string }) =>
          (typed += type) === `0${code}` && context.send('c0', { type: 'bad' }),
        view: () => typed,
      }
    }
    const hooks = {
      bounds: { nodes: 1, keys: Infinity, crashes: 0 },
      requests: () =>
        Array.from('1234569', (type) => ({ name: type, message: { type }, counts: 'keys' })),
      look: (process) => process.view(),
    }
    const unusual = (looks) => [...looks.values()].filter((typed) => `0${code}`.startsWith(typed))
    const options = { ...random, stepsMax: 150_000 }
    expect((await explore(labOf(1, build, { ...hooks, unusual }), options)).end).toBe(
      'counterexample',
    )
    expect((await explore(labOf(1, build, hooks), options)).end).toBe('complete')
  })

  test('step async nodes', async () => {
    const nodes = ['n1', 'n2']
    const build = (context: Context) =>
      asyncProcess(context, nodes, async (self) => {
        self.on('Ping', () => context.incarnation)
        if (self.id === 'n1' && (await self.ask('n2', 'Ping')) === 3) throw new Error('bad')
      })
    const lab = withServers(labOf(2, forgetful), () => nodes.map((id) => ({ id, build })))
    const { counterexample } = await explore(lab, {
      ...untilFound,
      bounds: { requests: 0, crashes: 6 },
    })
    expect(counterexample?.rounds).toHaveLength(3)
  })

  test('that never become quiet are counted as undecided', async () => {
    const lab = labOf(2, (context) => ({ receive: () => context.send('n1', { type: 'again' }) }))
    expect(
      (await explore(lab, { ...random, stepsMax: 20_000 })).random?.[0]?.undecided,
    ).toBeGreaterThan(0)
  })

  test('announce a violation before they shrink it', async () => {
    let [builds, buildsAtNotice] = [0, Infinity]
    const lab = labOf(2, (context) => (builds++, forgetful(context)))
    await explore(lab, {
      ...untilFound,
      bounds: { crashes: 9 },
      onViolation: () => (buildsAtNotice = builds),
    })
    expect(buildsAtNotice).toBeLessThan(builds)
  })
})

test("the swarm takes part if the lab includes it, and brings the lab's checkers", async () => {
  const search = (includesSwarm: boolean, stepsMax: number) =>
    explore(
      { ...counterLab, exploring: { look: () => null, judge: () => undefined, includesSwarm } },
      { withRandomRuns: true, flaws: ['answer-early'], roundsMax: 1, stepsMax },
    )
  expect((await search(false, 100)).random).toHaveLength(1)
  const { verdict, counterexample } = await search(true, 2_000_000)
  expect(verdict).toMatchObject({ by: 'linearizability' })
  expect((await run(counterLab, counterexample?.scenario ?? counterLab.scenario)).verdict).toEqual(
    verdict,
  )
})

describe('a verdict claims an overlap', () => {
  const claimsOverlap = async (build, own) => {
    const { verdict, leavesOut } = await explore(
      labOf(2, build, { judge: () => undefined, ...own }),
      { searches: ['overlaps'] },
    )
    const isClaimed = verdict.text.includes('1 overlap')
    expect(leavesOut.join().includes('in flight (none happened)')).toBe(!isClaimed)
    return isClaimed
  }
  const bounds = { nodes: 2, requests: 2, crashes: 0 }

  test('only with a second request', async () => {
    expect(await claimsOverlap(tickets, {})).toBe(false)
    expect(await claimsOverlap(tickets, { bounds })).toBe(true)
  })

  test.each([false, true])('only if that is no retry: distinct ids %s', async (isDistinct) => {
    const deduplicating = (context: Context) => {
      const seen = new Set()
      return {
        receive: (from, { id }) =>
          from === 'c0' && !seen.has(id) && seen.add(id) && context.send('n1', { type: 'work' }),
      }
    }
    const requests = (process, _, earlier) =>
      process.view() === 'n1'
        ? []
        : [
            {
              name: 'go',
              message: { type: 'go', id: isDistinct ? earlier : 0 },
              counts: 'requests',
            },
          ]
    expect(await claimsOverlap(deduplicating, { bounds, requests })).toBe(isDistinct)
  })
})

const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom(0, 1, null),
    fc.array(tie('data'), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom('0', 'length'), tie('data'), { noNullPrototype: true }),
  ),
}))

test.prop([data, data], { numRuns: 500 })(
  'the copy of a look equals it, and is the earlier copy if nothing changed',
  (before, value) => {
    const copy = copySharing(value, copySharing(before, undefined))
    expect(copy).toStrictEqual(value)
    expect(copySharing(structuredClone(value), copy)).toBe(copy)
  },
)
