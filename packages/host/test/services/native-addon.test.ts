import { isNativeAccelerationEnabled } from 'msgpackr'
import { describe } from 'vitest'
import { roundTripCases } from '../msgpack/round-trips.ts'

// The addon is optional. An application that imports msgpackr's main module switches it on for the host too.
// Nothing switches it off again, and only service tests have a process each.
describe.runIf(isNativeAccelerationEnabled)("with msgpackr's native addon", () => {
  roundTripCases()
})
