import { expect, test } from 'vitest'
import { isIndeterminate, noResponse } from '../../src/run/replies.ts'

test('a request may have taken effect exactly if it got no response or a status of 5xx', () => {
  const statuses = Array.from({ length: 500 }, (_, at) => 100 + at)
  expect(statuses.filter((status) => isIndeterminate({ status, body: '' }))).toEqual(
    statuses.filter((status) => String(status).startsWith('5')),
  )
  expect(isIndeterminate(noResponse)).toBe(true)
})
