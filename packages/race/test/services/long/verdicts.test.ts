import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { designs, isOutOfReach, machines, surroundings } from '../../model/shops.ts'
import { expectSoundVerdict, expectStallIsHarmless, stalled } from '../../model/verdicts.ts'

const isLong = process.env.LOCKSTEP_LONG === '1'
const timeoutMs = 3_600_000

test('verdicts are sound, and nine of ten correct services within reach are cleared', {
  timeout: timeoutMs,
}, async () => {
  const ofCorrect = []
  const property = fc.asyncProperty(designs, surroundings, machines, async (...shop) => {
    const { truth, verdict } = await expectSoundVerdict(...shop)
    const mustBeUndecided = isOutOfReach(...shop)
    expect({ mustBeUndecided, verdict }).not.toEqual({
      mustBeUndecided: true,
      verdict: 'nothing-found',
    })
    if (truth === 'correct' && !mustBeUndecided) ofCorrect.push(verdict)
  })
  await fc.assert(property, isLong ? { numRuns: 3_000 } : { numRuns: 120, seed: 2 })
  const cleared = ofCorrect.filter((verdict) => verdict === 'nothing-found')
  expect(cleared.length / ofCorrect.length).toBeGreaterThanOrEqual(0.9)
})

test('a stall that is shorter than the timeouts changes no verdict', { timeout: timeoutMs }, () =>
  fc.assert(
    fc.asyncProperty(stalled, machines, expectStallIsHarmless),
    isLong ? { numRuns: 2_000 } : { numRuns: 40, seed: 2 },
  ),
)
