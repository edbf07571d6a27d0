import { expect, test } from 'vitest'
import { Actor } from '../../src/run/actor.ts'
import { isActorsWrite, isLateWrite, learnFromLate } from '../../src/run/late-writes.ts'
import { Profile } from '../../src/run/profile.ts'

const settleMs = 2_000
const update = { shape: 'update item', kind: 'write', reads: [], writes: ['item'] }

/** A request of process 7 that has responded, and then read the stock. */
function afterRead(stock) {
  const actor = new Actor('request', 0, { pid: 7 }, 'POST /buy', { elapsed: () => 0 })
  actor.start()
  actor.response = { status: 200 }
  actor.complete({
    statement: { shape: 'select' },
    reply: { type: 'rows', count: 1, first: ['pen', stock] },
  })
  return actor
}

/** A search in which the update has followed a stock of 1. */
function learned(keep = () => false) {
  const clock = { nowMs: 0, elapsed: () => clock.nowMs }
  const profile = new Profile(clock)
  profile.recordStep(update)
  profile.thinkTimes.recordGap(afterRead('1').point, update.shape, 1)
  profile.endings.recordStatement(afterRead('1'))
  return { clock, profile, settings: { settleMs, keep, ignore: () => false } }
}

test('work is awaited in full after the reply that it has followed, until that was in vain', () => {
  const { endings } = learned().profile
  expect(['1', '0'].map((stock) => endings.waitMs(afterRead(stock), settleMs))).toEqual([
    settleMs,
    0,
  ])
  endings.recordEnd(afterRead('1'), settleMs)
  expect(endings.waitMs(afterRead('1'), settleMs)).toBe(0)
})

test.each([
  { pid: 7, lateMs: 300, waitMs: 600 },
  { pid: 8, lateMs: 300, waitMs: 0 },
  { pid: 7, lateMs: 1_500, waitMs: 0 },
])(
  'a write of process $pid, $lateMs ms late, makes the wait $waitMs ms',
  ({ pid, lateMs, waitMs }) => {
    const context = learned()
    const { profile, clock } = context
    profile.endings.recordEnd(afterRead('0'), settleMs)
    clock.nowMs = lateMs
    expect(learnFromLate(update, pid, context)).toBe(waitMs > 0)
    expect(profile.revision).toBe(Number(waitMs > 0))
    expect(profile.endings.waitMs(afterRead('0'), settleMs)).toBe(waitMs)
  },
)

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
