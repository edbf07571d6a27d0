import { hasServer } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { benchLocks, jain } from '../../../src/locks/locks.ts'

test.skipIf(!hasServer('redis'))('the bench of locks measures every package', async () => {
  const rows = await benchLocks({
    rounds: 1,
    roundMs: 1,
    ttlMs: 5_000,
    clients: [3],
    giveUpMs: 200,
    holdMs: 1,
    measureMs: 100,
  })
  const names = [...new Set(rows.map(({ locks }) => locks))]
  expect(names).toEqual([
    'Lockstep',
    'redlock',
    'redlock 5 beta',
    '@sesamecare-oss/redlock',
    'redis-semaphore',
    'redlock-universal',
  ])
  // `redlock` tells of no loss.
  expect(new Set(rows.map(({ figure }) => figure)).size).toBe((rows.length + 1) / names.length)
  expect(rows.filter(({ value }) => !Number.isFinite(value))).toEqual([])
  const ours = rows.filter(
    ({ figure, locks }) => locks === 'Lockstep' && /failed|never/.test(figure),
  )
  expect(ours.map(({ value }) => value)).toEqual([0, 0])
})

test('fairness is 1 if all get the same, and 1/n if one gets everything', () => {
  expect(jain([3, 3, 3, 3])).toBe(1)
  expect(jain([8, 0, 0, 0])).toBe(0.25)
})
