import { explore } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { txLab } from '../../src/lab/lab.ts'

const found = [
  ['commit-before-log', 'atomicity', 2],
  ['no-vote-ignored', 'atomicity', 3],
  ['running-rolled-back', 'atomicity', 3],
  ['abort-after-decision', 'atomicity', 3],
  ['promise-before-sync', 'atomicity', 2],
  ['promise-given-up', 'atomicity', 2],
  ['reused-xid-trusted', 'truth', 4],
  ['read-uncommitted', 'anomalies', 2],
  ['service-in-one-phase', 'atomicity', 2],
  ['missing-vote-ignored', 'atomicity', 2],
  ['answer-before-prepare', 'atomicity', 2],
] as const

test.each(found)(
  'a search finds the flaw %s, which violates %s, in %i rounds',
  async (flaw, by, rounds) => {
    const { verdict, counterexample } = await explore(txLab, { flaws: [flaw] })
    expect(verdict).toMatchObject({ is: 'violated', by })
    expect(counterexample?.rounds).toHaveLength(rounds)
  },
)

test('two-phase commit holds in every run with a crash, a cut and a stalled disk', async () => {
  const search = await explore(txLab, { bounds: { timeouts: 0 } })
  expect(search).toMatchObject({ end: 'exhausted', verdict: { is: 'holds' } })
  expect(search.marks).toContain('committed a part after a failure')
})

// A quick test takes only the first of these searches.
test.each(process.env['LOCKSTEP_LONG'] === '1' ? found : found.slice(0, 1))(
  'without the flaw %s, every run within its bounds holds',
  async (flaw) => {
    const search = await explore(txLab, { ...txLab.exploring?.flaws?.[flaw], timeoutMs: 300_000 })
    expect(search).toMatchObject({ end: 'exhausted', verdict: { is: 'holds' } })
  },
  600_000,
)

test.each(['try-repeated', 'log-without-fence'])('a search refuses the flaw %s', async (flaw) => {
  await expect(explore(txLab, { flaws: [flaw] })).rejects.toMatchObject({ code: 'bad-search' })
})
