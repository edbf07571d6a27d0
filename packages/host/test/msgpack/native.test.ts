import { isNativeAccelerationEnabled } from 'msgpackr'
import { describe } from 'vitest'
import { roundTripCases } from './round-trips.ts'

// The addon is optional. An application that imports msgpackr's main module switches it on for the host too.
describe.runIf(isNativeAccelerationEnabled)("with msgpackr's native addon", () => {
  roundTripCases()
})
