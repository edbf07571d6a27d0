import type { Process } from '@lockstep/process'
import { explore, type ExploreOptions, type Exploring, run, withServers } from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { exploring } from '../../src/lab/exploring/exploring.ts'
import { flawSpaces } from '../../src/lab/exploring/flaw-spaces.ts'
import { raftLab, type RaftLabConfig } from '../../src/lab/lab.ts'
import { servers } from '../../src/lab/servers.ts'

const patient = { timeoutMs: 240_000 }
const slow = { timeout: 300_000 }

describe('a search of the correct Raft', () => {
  test.for<[string, ExploreOptions<RaftLabConfig>]>([
    ['two terms, one change and one lost disk', { bounds: { terms: 2, changes: 1, lostDisks: 1 } }],
    [
      'every way to bootstrap in two terms',
      { bounds: { bootstraps: 2, rivalBootstraps: 4, changes: 0, lostDisks: 0 } },
    ],
  ])('exhausts three nodes with %s', slow, async ([, options]) => {
    const result = await explore(raftLab, { ...options, ...patient })
    expect(result).toMatchObject({
      end: 'exhausted',
      verdict: { is: 'holds' },
      bounds: { nodes: 3 },
      hidden: [],
    })
  })

  test(
    'sees the same views with fingerprints as with inputs alone, in fewer states',
    slow,
    async () => {
      const search = async (hide: (process: Process) => Process) => {
        const views = new Set<string>()
        const viewing: Exploring<RaftLabConfig> = {
          ...exploring,
          look: (process) => JSON.stringify(process.view()),
          levels: (view) => ({ terms: (JSON.parse(view as string) as { term: number }).term }),
          judge: (seen) => void views.add(JSON.stringify(seen)),
        }
        const lab = withServers({ ...raftLab, exploring: viewing }, (scenario) =>
          servers(scenario).map(({ id, build, replacement = build }) => ({
            id,
            build: (context) => hide(build(context)),
            replacement: (context) => hide(replacement(context)),
          })),
        )
        const { states } = await explore(lab, { bounds: { crashes: 1 }, depthMax: 4, ...patient })
        return { states, views: [...views].sort() }
      }
      const byFields = await search((process) => process)
      const byInputs = await search((process) => Object.assign(process, { unseen: new WeakMap() }))
      expect(byFields.views).toEqual(byInputs.views)
      expect(byFields.states).toBeLessThan(byInputs.states)
    },
  )
})

describe('a search with a flaw', () => {
  const onlyRequests = { ...raftLab, exploring: { ...exploring, judge: () => undefined } }

  test.for(Object.keys(flawSpaces))(
    'finds %s, and the correct code survives that run',
    slow,
    async (flaw) => {
      const { verdict, counterexample } = await explore(raftLab, { flaws: [flaw], ...patient })
      if (verdict.is !== 'violated' || counterexample === undefined) throw new Error(verdict.text)
      expect(verdict.fact?.say === 'read-missed-put').toBe(verdict.by === 'linearizability')
      const { scenario } = counterexample
      expect((await run(raftLab, { ...scenario, flaws: [] })).verdict.is).not.toBe('violated')
      // The lab's own invariants know nothing of the replies to a schedule, but must confirm all else.
      const { verdict: own } = await run(onlyRequests, scenario)
      expect(own.is).toBe(verdict.by === 'linearizability' ? 'holds' : 'violated')
    },
  )
})

test('a search refuses lease reads, which depend on time', async () => {
  const config = { reads: 'lease', checkQuorum: true } as const
  await expect(explore(raftLab, { config })).rejects.toMatchObject({ code: 'bad-search' })
})
