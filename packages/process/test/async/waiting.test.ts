import { getEventListeners } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { fc, test as property } from '@fast-check/vitest'
import { describe, expect, test, vi } from 'vitest'
import {
  backoffMs,
  Deadline,
  endsWithin,
  guardedObserver,
  Semaphore,
  withDeadline,
} from '../../src/async/index.ts'
import { Cancellation } from '../../src/index.ts'
import { WatchedClock } from '../../src/testing/watched-clock.ts'

const never = new Promise(() => {})
const late = () => new Error('late')

describe('a deadline', () => {
  test.for(['result', 'failure', 'time', 'signal'])(
    'that ends by %s leaves nothing',
    async (end) => {
      const clock = new WatchedClock()
      const caller = new AbortController()
      const work = Promise.withResolvers()
      const waited = withDeadline(work.promise, {
        clock,
        timeoutMs: 1e6,
        late,
        signal: caller.signal,
      })
      const outcome = waited.catch((error) => error.message)
      if (end === 'result') work.resolve('result')
      if (end === 'failure') work.reject(new Error('failure'))
      if (end === 'signal') caller.abort(new Error('signal'))
      if (end === 'time') await clock.skip(1)
      expect(await outcome).toBe(end === 'time' ? 'late' : end)
      expect([clock.sleeping, getEventListeners(caller.signal, 'abort')]).toEqual([0, []])
      // Work that fails after the deadline must not end the program.
      work.reject(new Error('too late'))
      await setImmediate()
    },
  )

  test('sets no timer if it is infinite, or if the signal was aborted before', () => {
    const clock = new WatchedClock()
    const endless = new Deadline({ clock, timeoutMs: Number.POSITIVE_INFINITY, late })
    const over = new Deadline({ clock, timeoutMs: 5, late, signal: AbortSignal.abort('gone') })
    expect([clock.sleeping, endless.aborted, over.reason]).toEqual([0, false, 'gone'])
  })

  test('tells work that ended from work that did not, and from work that failed', async () => {
    expect(await endsWithin(Promise.resolve(), { timeoutMs: 1e6 })).toBe(true)
    expect(await endsWithin(never, { timeoutMs: 1 })).toBe(false)
    await expect(endsWithin(Promise.reject(late()), { timeoutMs: 1e6 })).rejects.toThrow('late')
  })
})

test("a cancellation's real signal has its reason, whenever it is read", () => {
  const [early, afterwards] = [new Cancellation(), new Cancellation()]
  const { signal } = early
  for (const one of [early, afterwards]) one.cancel('why')
  expect([signal.reason, afterwards.signal.reason]).toEqual(['why', 'why'])
  expect(early.signal).toBe(signal)
})

const draw = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true })

property.prop([fc.nat(1_000), fc.nat(100_000), fc.nat(2_000), draw])(
  'a pause doubles, has jitter, and is never too long',
  (firstMs, longestMs, pauses, drawn) => {
    const pause = (count, at) => backoffMs({ firstMs, longestMs }, count, at)
    expect(pause(pauses, drawn)).toBeLessThanOrEqual(longestMs + 1e-9)
    expect(pause(pauses, 0)).toBeCloseTo(pause(pauses, 0.5) / 2)
    expect(pause(pauses + 1, 0.5)).toBeCloseTo(Math.min(2 * pause(pauses, 0.5), longestMs / 1.5))
  },
)

const step = fc.tuple(fc.constantFrom('acquire', 'release', 'abort'), fc.nat(12))

property.prop([fc.integer({ min: 1, max: 3 }), fc.array(step, { maxLength: 60, size: 'max' })])(
  'a semaphore serves the first callers that have neither left nor released',
  async (permits, steps) => {
    const semaphore = new Semaphore(permits)
    const callers = []
    for (const [action, index] of steps) {
      const caller = callers[index]
      if (action === 'acquire') {
        const one = { leave: new AbortController(), isOver: false, release: undefined }
        semaphore.acquire(one.leave.signal).then(
          (release) => (one.release = release),
          () => (one.isOver = true),
        )
        callers.push(one)
      } else if (action === 'abort') caller?.leave.abort()
      else if (caller?.release !== undefined) {
        caller.release()
        caller.isOver = true
      }
      await Promise.resolve()
      const open = callers.filter(({ isOver }) => !isOver)
      expect(open.map(({ release }) => release !== undefined)).toEqual(
        open.map((_, at) => at < permits),
      )
      expect(semaphore.held + semaphore.waiting).toBe(open.length)
    }
  },
)

test('a guarded observer keeps its `this`, and warns of its first error only', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  const observer = {
    seen: [],
    heard(value) {
      this.seen.push(value)
      throw new Error('broken')
    },
  }
  const safe = guardedObserver(observer, ['heard', 'absent'])
  for (const value of [1, 2]) safe.heard(value)
  safe.absent()
  expect(observer.seen).toEqual([1, 2])
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/heard.*broken/), 'LockstepWarning']])
  warn.mockRestore()
})
