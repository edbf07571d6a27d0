/** Holds the simulator against the stored measurements of the originals, and starts none of them. */
import { expect, test } from 'vitest'
import { nameOf } from '../../../src/fidelity/case.ts'
import { cases } from '../../../src/fidelity/cases.ts'
import { benchFidelity } from '../../../src/fidelity/fidelity.ts'

test.for(cases.map((one) => [nameOf(one), one] as const))('%s', async ([, one]) => {
  const [row] = await benchFidelity([one], { stored: true })
  expect(row).toEqual({ ...row, isWithinGoal: one.knownMiss === undefined })
})
