import { labNamed } from '@lockstep/playground/areas'
import { blankScenario, writeOut } from '@lockstep/sim'
import { expect, test } from 'vitest'

test.for([
  ['raft', { electionTimeoutMinMs: 300, electionTimeoutMaxMs: 600, attemptTimeoutMs: 400 }],
  ['zab', { commitsEarly: true, resendMs: 150, attemptTimeoutMs: 400 }],
  ['zk', { commitsEarly: true, resendMs: 150, attemptTimeoutMs: 400 }],
  ['idgen', {}],
  ['lock', {}],
] as const)('the blank scenario of %s has the settings that it had in 0.3.0', ([name, config]) => {
  const lab = labNamed(name)
  expect(writeOut(lab, blankScenario(lab)).config).toEqual({ ...lab.config, ...config })
})
