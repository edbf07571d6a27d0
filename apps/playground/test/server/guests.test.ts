import { expect, test } from 'vitest'
import { checkedName, Guests } from '../../src/server/live/guests.ts'
import { liveLimits } from '../../src/session/live-protocol.ts'

test('a greedy guest is refused, and the others are not', () => {
  const guests = new Guests()
  for (let count = 0; count < liveLimits.actionsAtOnce; count++) guests.admit('greedy', 0)
  expect(() => guests.admit('greedy', 0)).toThrow(expect.objectContaining({ code: 'too-fast' }))
  expect([guests.admit('modest', 0), guests.admit('greedy', 500)]).toEqual(['g2', 'g1'])
})

test('a link takes a limited number of guests, and a new link new ones under new names', () => {
  const guests = new Guests()
  for (let count = 0; count < liveLimits.guests; count++) guests.admit(String(count), 0)
  expect(() => guests.admit('late', 0)).toThrow(expect.objectContaining({ code: 'too-many' }))
  expect(guests.clear()).toHaveLength(liveLimits.guests)
  expect(guests.admit('0', 0)).toBe(`g${liveLimits.guests + 1}`)
})

test.for(['张三', '<b>{@by}</b>', '👩‍💻 Ana', '𠮷'.repeat(24)])('%s is a name', (name) => {
  expect(checkedName(` ${name}\n`)).toBe(name)
})

test.for([
  '',
  '  ',
  '\u3164',
  '\u200d',
  'a\nb',
  'a\u202eb',
  'x'.repeat(25),
  `a${'\u0301'.repeat(9)}`,
])('%j is no name', (name) => {
  expect(() => checkedName(name)).toThrow(expect.objectContaining({ code: 'bad-name' }))
})
