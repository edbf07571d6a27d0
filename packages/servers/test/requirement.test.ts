import { expect, test, vi } from 'vitest'
import { isAvailable } from '../src/index.ts'

test('an existing need is available, required or not', () => {
  expect(isAvailable('etcd', true, 'Install it.', 'etcd')).toBe(true)
  expect(isAvailable('etcd', true, 'Install it.', '')).toBe(true)
})

test('a missing need is reported', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  expect(isAvailable('etcd', false, 'Install it.', 'redis,etcd3')).toBe(false)
  expect(warn.mock.calls).toEqual([['Skipped, because etcd is missing. Install it.']])
  warn.mockRestore()
})

test('a need that is required but missing throws', () => {
  expect(() => isAvailable('etcd', false, 'Install it.', 'redis,etcd')).toThrow(
    'etcd is missing, but LOCKSTEP_REQUIRE names it. Install it.',
  )
})
