/** Holds the simulator against the stored outages of real servers, each over many seeds. */
import { expect, test } from 'vitest'
import { isFault, nameOf } from '../src/fidelity/case.ts'
import { cases } from '../src/fidelity/cases.ts'
import { benchFidelity } from '../src/fidelity/fidelity.ts'

const outages = cases.filter(({ figure }) => isFault(figure))

test.for(outages.map((one) => [nameOf(one), one] as const))('%s', async ([, one]) => {
  const [row] = await benchFidelity([one], { stored: true })
  expect(row).toEqual({ ...row, isWithinGoal: one.knownMiss === undefined })
})
