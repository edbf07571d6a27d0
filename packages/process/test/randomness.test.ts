import { expect, test } from 'vitest'
import { systemRandomness } from '../src/randomness.ts'

test('the system draws bytes that are not all the same', () => {
  const bytes = new Uint8Array(64)
  systemRandomness.draw(bytes)
  expect(new Set(bytes).size).toBeGreaterThan(8)
})
