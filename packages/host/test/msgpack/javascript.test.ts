import { describe } from 'vitest'
import { roundTripCases } from './round-trips.ts'

describe("without msgpackr's native addon", () => {
  roundTripCases()
})
