import { expect, test } from 'vitest'
import { atSettingsOf } from '../src/options.ts'

test.each([
  [
    { lockWaitMs: 0, dirtyWriteCheck: 'rows' },
    { lockWaitMs: 0, dirtyWriteCheck: 'rows' },
  ],
  [{ lockWaitMs: '5000', dirtyWriteCheck: 'row' }, {}],
])('of %j, AT gets %j', (given, passed) => {
  expect(atSettingsOf(given as never)).toEqual(passed)
})
