/** Holds the simulator against the stored latencies and throughputs of real servers. */
import { expect, test } from 'vitest'
import { isFault, nameOf } from '../src/fidelity/case.ts'
import { cases } from '../src/fidelity/cases.ts'
import { benchFidelity } from '../src/fidelity/fidelity.ts'
import { storedMeasurements } from '../src/fidelity/measurements.ts'

test('every case has a measurement of its own, and every measurement a case', () => {
  expect([...storedMeasurements().keys()].toSorted()).toEqual(cases.map(nameOf).toSorted())
})

const steady = cases.filter(({ figure }) => !isFault(figure))

test.for(steady.map((one) => [nameOf(one), one] as const))('%s', async ([, one]) => {
  const [row] = await benchFidelity([one], { stored: true })
  expect(row).toEqual({ ...row, isWithinGoal: one.knownMiss === undefined })
})
