import { emptySwarm } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { isAsExpected } from '../../src/campaign/status.ts'

test.each([
  { runs: 1000, undecided: 10, passes: true },
  { runs: 1000, undecided: 11, passes: false },
  { runs: 0, undecided: 0, passes: false },
])('$runs runs with $undecided undecided ones pass: $passes', ({ runs, undecided, passes }) => {
  const report = { ...emptySwarm, runs, unknown: { runs: undecided, text: 'too many steps' } }
  expect(isAsExpected({ failures: [], report }, [])).toBe(passes)
  expect(isAsExpected({ failures: [], report }, ['vote-twice'])).toBe(false)
})
