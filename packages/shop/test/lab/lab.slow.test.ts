import {
  blankScenario,
  compareDesigns,
  run,
  shortScenario,
  swarm,
  swarmScenario,
  withFailure,
  withSettings,
} from '@lockstep/sim'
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
    const rules: Record<string, string> = {
      'ids-from-the-clock': 'no order id twice',
      'commit-before-log': 'money conserved',
      'timeout-is-refusal': 'every answer true',
      'recovery-under-another-name': 'nothing left reserved',
      'zookeeper-acks-from-memory': 'nothing oversold',
      'raft-acks-before-sync': 'nothing oversold',
    }
    expect(new Set(Object.values(rules))).toEqual(new Set(judges.map(({ name }) => name)))
    for (const [flaw, by] of Object.entries(rules)) {
      const alone = { ...shopLab, judges: judges.filter(({ name }) => name === by) }
      const { violation } = await swarm(alone, swarmScenario(alone, [flaw]), {
        firstSeed: 0,
        runs: 100,
      })
      expect([flaw, violation?.verdict.by]).toEqual([flaw, by])
    }
  }, 120_000)

  test.each([
    [{ waitMs: 60_000, workMs: 1_000 }, 'nothing'],
    [{ ttlMs: 8_000 }, 'crash'],
    [{ lock: 'none', stock: 'conditional', tx: 'at', timeoutMs: 60_000 }, 'partition'],
  ])('long timeouts cause no alarm: %o', async (values, failure) => {
    const design = withSettings(shopLab, shortScenario(shopLab), {
      ids: 'uuid',
      lock: 'redis',
      ...values,
    })
    const { verdicts } = await run(
      shopLab,
      withFailure(shopLab, { ...design, healMs: 2_000 }, failure),
    )
    expect(verdicts.filter(({ is }) => is !== 'holds')).toEqual([])
  })

  test.each([1, 5])('the table breaks a lock without a fence in a sale of %i', async (items) => {
    const values = { ids: 'uuid', lock: 'redis', items, healMs: 2_500 }
    const scenario = withSettings(shopLab, shortScenario(shopLab), values)
    const { rows } = await compareDesigns(shopLab, { scenario, parts: ['fence'], seeds: 1 })
    const pauses = rows.map(({ cells }) => cells.find(({ failure }) => failure === 'pause')?.is)
    expect(pauses).toEqual(['holds', 'violated'])
  })

  test('a failure that finds nobody to hit decides nothing', async () => {
    const values = { ids: 'uuid', lock: 'redis', log: 'disk', 'load.perSecond': 0.1, healMs: 1_500 }
    const scenario = withSettings(shopLab, shortScenario(shopLab), values)
    const { rows } = await compareDesigns(shopLab, { scenario, parts: ['fence'], seeds: 1 })
    expect(rows[0]?.cells.find(({ failure }) => failure === 'pause')?.is).toBe('unknown')
  })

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
