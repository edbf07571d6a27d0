/** Lockstep's challenges with all stored scenarios, but only a few seeds, which would take most of the time. */
import { challenges } from '../../../src/challenges/catalogue.ts'
import type { Challenge } from '../../../src/challenges/challenge.ts'

export default challenges.map(
  (one): Challenge => ({ ...one, runsOf: (program) => ({ ...one.runsOf(program), seeds: 3 }) }),
)
