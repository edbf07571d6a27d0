import type { Process } from '@lockstep/process'
import { explore, type Exploring, run, withServers } from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { exploring } from '../../../lab/checks/exploring/exploring.ts'
import { flawSpaces } from '../../../lab/checks/exploring/flaw-spaces.ts'
import { raftLab, type RaftLabConfig } from '../../../lab/lab.ts'
import { servers } from '../../../lab/model/servers.ts'

// The speed of the machine must not decide how a search ends.
const patient = { timeoutMs: Number.POSITIVE_INFINITY }

describe('a search of the correct Raft', () => {
  test('exhausts each default search, and reaches all of its bounds', async () => {
    const result = await explore(raftLab, patient)
    // A node with two stores, as around a snapshot, has an arrow function whose owner is ambiguous.
    const hidden = [expect.stringContaining('(key, slot) =>')]
    expect(result).toMatchObject({ end: 'exhausted', verdict: { is: 'holds' }, hidden })
  })

  test('exhausts every way to bootstrap in two terms', async () => {
    const bounds = { bootstraps: 2, rivalBootstraps: 4, changes: 0, lostDisks: 0 }
    const result = await explore(raftLab, { bounds, ...patient })
    expect(result).toMatchObject({ end: 'exhausted', verdict: { is: 'holds' }, hidden: [] })
  })

  test('sees the same views with fingerprints as with inputs alone, in fewer states', async () => {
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
  })
})

/** One default search that finds each flaw. */
const finders = {
  'vote-twice': 'votes',
  'vote-for-stale-log': 'lost-disk',
  'vote-without-sync': 'votes',
  'forget-vote': 'compacted-votes',
  'ack-before-sync': 'syncs',
  'count-own-before-sync': 'syncs',
  'no-log-match': 'two-changes',
  'truncate-always': 'half-log',
  'commit-older-term': 'figure-8',
  'apply-twice': 'retries',
  'snapshot-without-sessions': 'duplicated-snapshots',
  'install-older-snapshot': 'duplicated-snapshots',
  'stale-read': 'reads',
  'stale-read-index': 'reads',
  'confirm-by-any-follower': 'reads-in-minority',
  'read-before-own-commit': 'reads',
  'forwarded-read-before-applied': 'overlapping-reads',
  'change-before-settled': 'two-changes',
  'change-before-own-commit': 'changes-of-four',
  'one-majority-of-two': 'joint-change',
  'count-lost-disks': 'two-voters',
  'teach-before-commit': 'lost-disk',
  'confirm-without-log': 'reads-and-lost-disk',
  'bootstrap-again': 'lone-founder',
  'admit-without-commit': 'lost-disk-and-change',
  'heal-as-follower': 'two-voters',
  'blank-vote-in-joint': 'joint-change',
  'blank-vote-after-adding': 'third-voter',
  'blank-vote-after-removing': 'change-by-deposed-leader',
  'forget-admission': 'half-log',
}

describe('a search with a flaw', () => {
  const onlyRequests = { ...raftLab, exploring: { ...exploring, judge: () => undefined } }

  test.for(Object.entries(finders))(
    'finds %s by %s, and the correct code survives that run',
    async ([flaw, search]) => {
      const options = { flaws: [flaw], searches: [search], ...patient }
      const { verdict, counterexample } = await explore(raftLab, options)
      if (verdict.is !== 'violated' || counterexample === undefined) throw new Error(verdict.text)
      expect(verdict.fact?.say === 'read-missed-put').toBe(verdict.by === 'linearizability')
      const { scenario } = counterexample
      expect((await run(raftLab, { ...scenario, flaws: [] })).verdict.is).not.toBe('violated')
      // The lab's own invariants know nothing of the requests of a schedule, but must confirm all else.
      const { verdict: own } = await run(onlyRequests, scenario)
      const isOfClients = ['linearizability', 'exactly once'].includes(verdict.by)
      expect(own.is).toBe(isOfClients ? 'holds' : 'violated')
    },
  )

  test('finds by default each flaw that has bounds of its own', () => {
    expect(Object.keys(finders)).toEqual(expect.arrayContaining(Object.keys(flawSpaces)))
  })

  test('takes the bounds of the flaw, if the caller names another one', async () => {
    const search = await explore(raftLab, { flaws: ['heal-as-follower'], bounds: { terms: 2 } })
    expect(search).toMatchObject({ end: 'counterexample', bounds: { nodes: 2 } })
  })
})

test('a second read at a node is no retry of the first, so both get a response', async () => {
  const served = new Set<string>()
  const judge: Exploring['judge'] = ({ node, replies }) =>
    void (
      replies.length > 0 &&
      served.add(`${node} ${replies.map((one) => Reflect.get(one, 're')).join()}`)
    )
  const lab = { ...raftLab, exploring: { ...exploring, judge } }
  const { searches } = await explore(lab, {
    searches: ['overlapping-reads'],
    bounds: { writes: 0 },
  })
  expect(searches?.[0]?.happened?.['overlaps']).toBeGreaterThan(0)
  expect([...served].filter((one) => one.startsWith('n2'))).toHaveLength(2)
})

test('a search refuses lease reads, which depend on time', async () => {
  const config = { reads: 'lease', checkQuorum: true } as const
  await expect(explore(raftLab, { config })).rejects.toMatchObject({ code: 'bad-search' })
})
