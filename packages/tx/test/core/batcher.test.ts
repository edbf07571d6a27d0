import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Batcher } from '../../src/core/batcher.ts'

test('batches keep their interval unless they are full, and lose no item', async () => {
  await fc.assert(
    fc.asyncProperty(fc.integer({ min: 1, max: 20 }), fc.nat(30), async (count, intervalMs) => {
      let now = 0
      // Only the wait for a slow batch is in the background, and no batch is slow here.
      const sleep = (ms, { background = false } = {}) =>
        background ? new Promise(() => undefined) : Promise.resolve(void (now += ms))
      const batches = []
      const batcher = new Batcher({
        send: (items) => Promise.resolve(items).finally(() => batches.push([now, items.length])),
        sizeOf: () => 1,
        sizeMax: 4,
        waitMs: 1_000,
        intervalMs: () => intervalMs,
        clock: { elapsed: () => now, sleep },
      })
      const items = Array.from({ length: count }, (_, at) => at)
      expect(await Promise.all(items.map((item) => batcher.add(item)))).toEqual(items)
      const full = Array.from({ length: Math.max(0, Math.ceil((count - 1) / 4) - 1) }, () => [0, 4])
      const last = count === 1 ? [] : [[intervalMs, count - 1 - 4 * full.length]]
      expect(batches).toEqual([[0, 1], ...full, ...last])
    }),
  )
})
