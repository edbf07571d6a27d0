/** Programs of 0.3.0 start from `blankScenario`, which had no preset then. */
import { labNamed } from '@lockstep/playground/areas'
import {
  blankScenario,
  type Lab,
  parseScenario,
  run,
  type Scenario,
  withSettings,
} from '@lockstep/sim'
import { newExperiment, openingScenario } from '@lockstep/sim/internal'
import { warnings } from '@lockstep/testing/warnings'
import { describe, expect, test } from 'vitest'

const start = (lab: Lab, scenario: Scenario) => run(lab, scenario, { stepsMax: 20 })

function blankWith(lab: Lab, config: object): Scenario {
  const blank = newExperiment(lab)
  return { ...blank, config: { ...blank.config, ...config } }
}

// The values that yield are those of 0.3.0.
test.each([
  ['raft', { electionTimeoutMaxMs: 900 }, { electionTimeoutMinMs: 300 }],
  ['raft', { electionTimeoutMaxMs: 320, heartbeatMs: 200 }, { electionTimeoutMinMs: 300 }],
  ['raft', { electionTimeoutMinMs: 100, electionTimeoutMaxMs: 200 }, { heartbeatMs: 50 }],
  ['raft', { electionTimeoutMaxMs: 1_000 }, {}],
  ['zab', { voteMs: 90 }, { finalizeWaitMs: 30 }],
  ['zk', { voteMs: 200 }, { finalizeWaitMs: 30 }],
  ['zab', { syncLimitMs: 150 }, { tickMs: 50 }],
  ['zk', { syncLimitMs: 100, voteMs: 60 }, { tickMs: 50, finalizeWaitMs: 30 }],
])('%s runs with %j, and only %j differs from its preset', async (name, given, yielded) => {
  const lab = labNamed(name)
  const own = blankWith(lab, given)
  for (const one of [own, parseScenario(own, [lab]), withSettings(lab, own, { seed: 2 })])
    expect((await start(lab, one)).scenario.config).toMatchObject({ ...own.config, ...yielded })
})

test('settings that contradict each other are refused, and so is an edit against the preset', () => {
  const lab = labNamed('raft')
  const both = blankWith(lab, { electionTimeoutMinMs: 950, electionTimeoutMaxMs: 900 })
  expect(() => parseScenario(both, [lab])).toThrow('electionTimeoutMinMs')
  expect(() => withSettings(lab, newExperiment(lab), { 'election-timeout': 90 })).toThrow(
    'heartbeat-interval',
  )
})

describe.each([
  ['raft', 'etcd'],
  ['zab', 'zookeeper'],
  ['zk', 'zookeeper'],
  ['lock', 'redisson'],
  ['tx', 'seata'],
])('the lab %s, which starts as %s,', (name, first) => {
  /** The lab with presets that no other test of this process has chosen. */
  function freshLab(): Lab {
    const lab = labNamed(name)
    return {
      ...lab,
      form: { ...lab.form, presets: lab.form?.presets?.map((one) => ({ ...one })) ?? [] },
    }
  }

  test('warns once, also of an edited copy', async () => {
    const [lab, warned] = [freshLab(), warnings()]
    for (const seed of [1, 2])
      await start(lab, structuredClone(withSettings(lab, blankScenario(lab), { seed })))
    expect(warned).toEqual([expect.stringContaining("like: 'lockstep'")])
  })

  test('does not warn of a chosen preset, or in the page and the commands', async () => {
    const [lab, warned] = [freshLab(), warnings()]
    await start(lab, newExperiment(lab))
    await start(lab, openingScenario(lab))
    for (const like of ['lockstep', first])
      await start(lab, withSettings(lab, blankScenario(lab), { like }))
    expect(warned).toEqual([])
  })
})
