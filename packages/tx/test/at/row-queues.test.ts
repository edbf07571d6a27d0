import { systemClock } from '@lockstep/process'
import { expect, test } from 'vitest'
import { RowQueues, statementKeyOf } from '../../src/at/autocommit/row-queues.ts'

function waitersOf(...statements) {
  const queues = new RowQueues()
  return statements.map((statement, at) =>
    queues.waiterOf({
      branch: `b${at}`,
      statement,
      clock: systemClock,
      throwIfOver: () => undefined,
    }),
  )
}

test('a statement expects the row for which an equal one waits, and yields there once', () => {
  const [first, equal, other, unstable] = waitersOf('take', 'take', 'give', undefined)
  first.join('row')
  unstable.join('row')
  expect([equal.expectedRow, other.expectedRow]).toEqual(['row', undefined])
  expect(equal.yieldAt('row')).toBe(true)
  equal.leave()
  expect(equal.yieldAt('row')).toBe(false)
})

test.each([
  ['row', 'row'],
  ['another row', undefined],
  [undefined, undefined],
])('once the first waiter has taken %s, a newcomer expects %s', (taken, expected) => {
  const [first, second, newcomer] = waitersOf('take', 'take', 'take')
  for (const waiter of [first, second]) waiter.join('row')
  first.leave(taken)
  expect(newcomer.expectedRow).toBe(expected)
})

test.each([
  ['update t set n = 1 where id = @id', []],
  ['update t set n = 1 where id = last_insert_id()', []],
  ['update t set n = 1 where id = floor(rand() * 9)', []],
  ['update t set n = 1 where ?', [{ id: 1 }]],
  ['update t set n = 1 where id = :id', { id: 1 }],
  ['update t set n = 1 where id = ?', ['x'.repeat(5_000)]],
])('this statement equals no other: %s', (sql, values) => {
  expect(statementKeyOf(sql, sql, values)).toBeUndefined()
})
