import { expectTypeOf, test } from 'vitest'
import type * as names from '../src/index.ts'

test('the types of earlier releases are those of today', () => {
  expectTypeOf<names.Saved<1, 2>>().toEqualTypeOf<names.RecoveredState<1, 2>>()
  expectTypeOf<names.Timed>().toEqualTypeOf<names.TimedFault>()
})
