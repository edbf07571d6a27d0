import type { Lab } from '@lockstep/sim'
import { type LabCase, type LabCaseOptions, labCases } from '@lockstep/sim/testing'

/** The cases of one of our labs, without the search for each flaw, which is among the playground's long tests. */
export function casesOf(lab: Lab, given: LabCaseOptions): readonly LabCase[] {
  const seeds = process.env['LOCKSTEP_LONG'] === '1' && { runs: 3000, flawRuns: 3000 }
  const cases = labCases(lab, { ...given, ...seeds, isTranslated: true })
  return cases.filter(({ name }) => !name.startsWith('the flaw '))
}
