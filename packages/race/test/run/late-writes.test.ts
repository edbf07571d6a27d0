import { expect, test } from 'vitest'
import { Actor } from '../../src/run/actor.ts'
import { isActorsWrite, isLateWrite } from '../../src/run/late-writes.ts'
import { Profile } from '../../src/run/profile.ts'

const update = { shape: 'update item', kind: 'write', reads: [], writes: ['item'] }

/** A request of process 7 that has responded, and then read the stock. */
function afterRead(stock) {
  const actor = new Actor('request', 0, { pid: 7 }, 'POST /buy', { elapsed: () => 0 })
  actor.start()
  actor.response = { status: 200 }
  actor.complete({
    statement: { shape: 'select' },
    reply: { type: 'rows', count: 1, first: ['pen', stock], rows: [['pen', stock]] },
  })
  return actor
}

/** A search in which the update has followed a stock of 1. */
function learned(keep = () => false) {
  const profile = new Profile({ elapsed: () => 0 })
  profile.recordStep(update)
  profile.endings.recordStatement(afterRead('1'))
  return { profile, settings: { keep, ignore: () => false } }
}

test('each reply at a point where work has followed is awaited in full, until that was in vain', () => {
  const { endings } = learned().profile
  endings.recordEnd(afterRead('0'))
  endings.recordEnd(afterRead('1799430843642'))
  const stocks = ['1', '2', '0', '1799430849999']
  expect(stocks.map((stock) => endings.mayContinue(afterRead(stock)))).toEqual([
    true,
    true,
    false,
    false,
  ])
})

test("a write that has been a step is an actor's, unless its table is kept", () => {
  expect([learned(), learned(() => true)].map((one) => isActorsWrite(update, one))).toEqual([
    true,
    false,
  ])
})

test('a write between two runs is late, unless the start has sent it too', () => {
  const context = learned()
  context.profile.regular.add('select')
  expect(isLateWrite(update, context)).toBe(true)
  context.profile.ofStartup.add(update.shape)
  expect(isLateWrite(update, context)).toBe(false)
})
