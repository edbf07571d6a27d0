/** The experiments of 0.3.0 keep their meaning. The expected figures are those that 0.3.0 computes. */
import { labNamed } from '@lockstep/playground/areas'
import { blankScenario, figuresOf, run, settingsOf, withSettings } from '@lockstep/sim'
import { inLab } from '@lockstep/sim/internal'
import { expect, test } from 'vitest'

const common = {
  v: 1,
  seed: 1,
  net: { delayMinMs: 1, delaySpreadMs: 0.2, tailShare: 0, loss: 0, duplicate: 0, fifo: true },
  disk: { syncMinMs: 1, syncSpreadMs: 0.2 },
  clocks: { skewMs: 0, drift: 0 },
  faults: [],
  healMs: 5000,
  quietMs: 2000,
}
const raft = {
  ...common,
  lab: 'raft',
  nodes: 3,
  config: { electionTimeoutMinMs: 300, electionTimeoutMaxMs: 600, attemptTimeoutMs: 400 },
  load: { clients: 1, fromMs: 2000, perSecond: 300 },
  work: { script: [], timeoutMs: 3500 },
}
const tx = {
  ...common,
  lab: 'tx',
  nodes: 2,
  config: { mode: 'at' },
  load: { clients: 4, fromMs: 2000, thinkMs: 50, mix: { accounts: 1 } },
  work: { script: [], timeoutMs: 3000 },
}

async function totalOf(scenario) {
  const lab = labNamed(scenario.lab)
  return figuresOf(lab, await run(lab, scenario)).total
}

const isPooled = (scenario) =>
  settingsOf(labNamed(scenario.lab), scenario).find(({ name }) => name === 'pooled').value

test('arrivals keep their pool', async () => {
  expect((await totalOf(raft)).p50Ms / 635).toBeCloseTo(1, 1)
})

test('transfers keep locking the payer first', async () => {
  expect(await totalOf(tx)).toMatchObject({ answered: 80, failed: 12 })
})

test('the pool stays under another rate, and in a comparison', () => {
  expect(isPooled(withSettings(labNamed('raft'), raft, { 'load.perSecond': 10 }))).toBe(true)
  expect(isPooled(inLab(labNamed('raft'), raft, labNamed('zab')))).toBe(true)
})

test('arrivals that are chosen today have no pool', () => {
  expect(isPooled(withSettings(labNamed('tx'), tx, { 'load.perSecond': 10 }))).toBe(false)
  expect(isPooled({ ...blankScenario(labNamed('raft')), load: raft.load })).toBe(false)
})
