import { expectTypeOf, test } from 'vitest'
import type * as names from '../src/index.ts'

test('the types of earlier releases are those of today', () => {
  expectTypeOf<names.Made>().toEqualTypeOf<names.IdOrigin>()
})
