import { blankScenario, run, swarm, swarmScenario } from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { casesOf } from '../../../../test/flaws/cases.ts'
import { shopLab } from '../../src/lab/lab.ts'
import { judges } from '../../src/lab/judges.ts'

describe('the lab of the shop', () => {
  // The lessons and the flaws reach the rare marks.
  const cases = casesOf(shopLab, {
    runs: 20,
    flawRuns: 40,
    rareMarks: ['refused an old token', 'refused a late try', 'gave up', 'undone'],
    survives: ['crash', 'pause', 'partition', 'lose-disk', 'clock'],
  })
  test.each(cases)('$name', ({ run: check }) => check(), 600_000)

  test('a planted mistake breaks each rule, and those of ZAB and Raft oversell', async () => {
    const broken: Record<string, string | undefined> = {}
    for (const { name } of shopLab.flaws) {
      const { violation } = await swarm(shopLab, swarmScenario(shopLab, [name]), {
        firstSeed: 0,
        runs: 60,
      })
      broken[name] = violation?.verdict.by
    }
    expect(new Set(Object.values(broken))).toEqual(new Set(judges.map(({ name }) => name)))
    expect(broken).toMatchObject({
      'zookeeper-acks-from-memory': 'nothing oversold',
      'raft-acks-before-sync': 'nothing oversold',
    })
  }, 120_000)

  test('buyers who still wait when the audit begins cause no alarm', async () => {
    const script = Array.from(
      { length: 30 },
      (_, i) => [i % 3, 900, { type: 'buy', buyer: i + 1 }] as const,
    )
    const { load: _, ...blank } = blankScenario(shopLab)
    const { history, verdict } = await run(shopLab, {
      ...blank,
      config: { workMs: 100 },
      work: { script, timeoutMs: 4_000 },
      healMs: 1_000,
      quietMs: 0,
    })
    const auditAt = history.findIndex(({ client }) => client === 'final')
    expect(history.slice(auditAt).filter(({ type }) => type === 'ok').length).toBeGreaterThan(20)
    expect(verdict).toMatchObject({ is: 'holds', fact: { sold: 30 } })
  })
})
