import { emptySwarm, mergeSwarms } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { rangeSchema, read } from '../../src/campaign/records.ts'
import { isAsExpected } from '../../src/campaign/status.ts'
import { faultRows } from '../../src/fault-rows.ts'

test.each([
  { runs: 1000, undecided: 10, passes: true },
  { runs: 1000, undecided: 11, passes: false },
  { runs: 0, undecided: 0, passes: false },
])('$runs runs with $undecided undecided ones pass: $passes', ({ runs, undecided, passes }) => {
  const report = { ...emptySwarm, runs, unknown: { runs: undecided, text: 'too many steps' } }
  expect(isAsExpected({ failures: [], report }, [])).toBe(passes)
  expect(isAsExpected({ failures: [], report }, ['vote-twice'])).toBe(false)
})

test('a report of an earlier release merges with one that counts its faults', () => {
  const earlier = { runs: 5, steps: 9, rows: 9, operations: 1, messages: 2, marks: {} }
  const kinds = { 'lose-disk': { injected: 3, skipped: 4, runsWithoutTarget: 1 } }
  const later = { ...earlier, runs: 2, faults: { runs: 2, kinds, runsWithoutLiveness: 1 } }
  const merged = [earlier, later, later]
    .map((report) => read(rangeSchema, { report, failures: [] }, 'The report').report)
    .reduce(mergeSwarms)
  expect(faultRows(merged)).toEqual([
    ['Faults', 'lose-disk: 6 injected, 8 skipped; no target in 2 runs'],
    ['', expect.stringContaining('not counted in 5 runs')],
    ['Liveness', expect.stringContaining('not judged in 2 runs')],
  ])
})
