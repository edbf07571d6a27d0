import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { type Caller, measure } from '../src/load.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** A store whose operations take 70 ms. */
const caller: Caller = {
  put: () => new Promise((resolve) => void setTimeout(resolve, 70)),
  get: () => new Promise((resolve) => void setTimeout(resolve, 70)),
}

test('an operation counts where it ends, so a slow store loses nothing at the edges', async () => {
  const hooks: number[] = []
  const note = (): void => void hooks.push(performance.now())
  const from = performance.now()
  const measuring = measure(
    Array.from({ length: 8 }, () => caller),
    'put',
    5,
    { warmUpMs: 100, measureMs: 200 },
    { onStart: note, onEnd: note },
  )
  await vi.advanceTimersByTimeAsync(1_000)
  const { perSecond, p50Ms } = await measuring
  // Of each caller the operations count that end after 140, 210 and 280 ms. The first one began before.
  expect(perSecond).toBe((8 * 3 * 1000) / 200)
  expect(p50Ms).toBe(70)
  expect(hooks.map((at) => at - from)).toEqual([100, 300])
})
