import type { Lab } from '@lockstep/sim'
import { type LabCase, type LabCaseOptions, labCases } from '@lockstep/sim/testing'

/**
 * The cases of one of our labs. Only `npm run test:long` searches for each flaw and shrinks what it finds.
 * Otherwise the tests in `test/flaws` replay and shrink the run in which the search found it.
 */
export function casesOf(lab: Lab, given: LabCaseOptions): readonly LabCase[] {
  const options = { ...given, isTranslated: true }
  if (process.env['LOCKSTEP_LONG'] === '1') {
    return labCases(lab, { ...options, runs: 3000, flawRuns: 3000, shrinkRuns: 5000 })
  }
  return labCases(lab, options).filter(({ name }) => !name.startsWith('the flaw '))
}
