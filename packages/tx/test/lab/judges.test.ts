import { run } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { txLab } from '../../src/lab/lab.ts'

test.for([
  ['tx-two-phase-commit', { say: 'atomic', count: 1 }],
  ['tx-saga-backward', { say: 'atomic-rollback', count: 1 }],
] as const)('the verdict of %s says how its transfers ended', async ([lesson, fact]) => {
  const [{ scenario }] = txLab.experiments.filter(({ id }) => id === lesson)
  expect((await run(txLab, scenario)).verdict.fact).toEqual(fact)
})

test('the verdict on a run without transfers counts nothing', async () => {
  const work = { script: [], timeoutMs: 1_000 }
  const { verdict } = await run(txLab, { ...txLab.scenario, work, faults: [] })
  expect(verdict.fact).toEqual({ say: 'atomic-unchanged' })
})
