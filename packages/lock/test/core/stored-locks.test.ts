import type { InterruptibleClock } from '@lockstep/process'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { warnings } from '@lockstep/testing/warnings'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { LockClaim, LockStore } from '../../src/core/lock-store.ts'
import { MemoryLockStore } from '../../src/memory/memory-lock-store.ts'
import { StoredLocks } from '../../src/core/stored-locks.ts'
import { VirtualBench } from '../virtual-bench.ts'

const never = new Promise<never>(() => undefined)

/** A store whose network the test controls. */
class ShakyStore implements LockStore {
  readonly #store: LockStore
  readonly #time: VirtualTime
  /** With `losing`, the store does what it is asked, and its answers get lost. */
  mode: 'up' | 'refusing' | 'hanging' | 'losing' = 'up'
  answerAfterMs = 0
  /** The number of questions so far. */
  asked = 0

  constructor(store: LockStore, time: VirtualTime) {
    this.#store = store
    this.#time = time
  }

  ask: LockStore['ask'] = (claim, waits) => this.#through(() => this.#store.ask(claim, waits))
  extend: LockStore['extend'] = (claim) => this.#through(() => this.#store.extend(claim))
  leave: LockStore['leave'] = (claim) => this.#through(() => this.#store.leave(claim))
  listen: LockStore['listen'] = (client, woken) =>
    this.#through(() => this.#store.listen(client, woken))
  holderOf: LockStore['holderOf'] = (resource) => this.#store.holderOf(resource)
  close: LockStore['close'] = () => this.#store.close()

  async #through<Answer>(work: () => Promise<Answer>): Promise<Answer> {
    this.asked++
    if (this.mode === 'refusing') throw new Error('connection refused')
    if (this.mode === 'hanging') return never
    const answer = await work()
    if (this.mode === 'losing') return never
    if (this.answerAfterMs > 0) await this.#time.sleep(this.answerAfterMs)
    return answer
  }
}

describe('the client of a lock', () => {
  let time: VirtualTime
  let store: ShakyStore
  let bench: VirtualBench
  beforeEach(() => {
    time = new VirtualTime()
    store = new ShakyStore(new MemoryLockStore(time), time)
    bench = new VirtualBench(time, store)
  })

  afterEach(() => bench.close())

  /** What `promise` is refused with, and after how many milliseconds. */
  async function refusal(promise: Promise<unknown>): Promise<{ code: unknown; afterMs: number }> {
    const beganMs = time.elapsed()
    const error: unknown = await bench.done(promise).then(
      () => undefined,
      (refused: unknown) => refused,
    )
    return { code: (error as { code?: unknown }).code, afterMs: time.elapsed() - beganMs }
  }

  test('hears at once that the store fails, if it does not wait', async () => {
    store.mode = 'refusing'
    const locks = bench.client()
    expect(await refusal(locks.acquire('r', { waitMs: 0 }))).toEqual({
      code: 'unavailable',
      afterMs: 0,
    })
    expect(await refusal(locks.tryAcquire('r'))).toEqual({ code: 'unavailable', afterMs: 0 })
  })

  test('does not hang with a store that hangs', async () => {
    store.mode = 'hanging'
    const locks = new StoredLocks({ store, clock: time, client: 'c', answerMs: 50 })
    expect(await refusal(locks.acquire('r', { waitMs: 200 }))).toEqual({
      code: 'unavailable',
      afterMs: expect.toSatisfy((ms) => ms >= 200 && ms <= 250),
    })
  })

  test('gives back a lock whose answer was lost', async () => {
    store.mode = 'losing'
    const locks = bench.client()
    expect(await refusal(locks.acquire('r'))).toMatchObject({ code: 'unavailable' })
    store.mode = 'up'
    const lock = await bench.done(locks.tryAcquire('r'))
    expect(lock?.isHeld()).toBe(true)
  })

  test('gives back a lock whose question reached the store after the caller had given up', async () => {
    const { ask } = store
    store.ask = (claim, waits) => time.sleep(100).then(() => ask(claim, waits))
    const locks = new StoredLocks({ store, clock: time, client: 'c', answerMs: 50 })
    expect(await refusal(locks.acquire('r', { waitMs: 50 }))).toEqual({
      code: 'unavailable',
      afterMs: 50,
    })
    await bench.done(time.sleep(100))
    expect(await store.holderOf('r')).toBeUndefined()
  })

  test('returns no lock whose time is over when the answer comes', async () => {
    store.answerAfterMs = 800
    const locks = bench.client()
    expect(await refusal(locks.acquire('r', { ttlMs: 500 }))).toMatchObject({ code: 'unavailable' })
    store.answerAfterMs = 0
    expect(await bench.done(bench.client().tryAcquire('r'))).toBeDefined()
  })

  test('tells its holder when another one has the lock, after a third of its time', async () => {
    const lock = await bench.done(bench.client().acquire('r', { ttlMs: 3_000 }))
    const claim: LockClaim = {
      resource: 'r',
      holder: 'client 1/0000000100000000-1',
      ttlMs: 3_000,
      holdersMax: 1,
    }
    expect(await store.leave(claim)).toBe(true)
    const thief = await bench.done(bench.client().acquire('r'))
    await time.run(1_010)
    expect(lock.signal.reason).toMatchObject({ name: 'LockError', code: 'lost' })
    expect(lock.isHeld()).toBe(false)
    expect(await bench.done(lock.release())).toBe(false)
    expect(thief.isHeld()).toBe(true)
  })

  test.each(['refusing', 'hanging'] as const)(
    'tells its holder before the lock ends in a store that is %s',
    async (mode) => {
      const lock = await bench.done(bench.client().acquire('r', { ttlMs: 1_000 }))
      store.mode = mode
      await time.run(500)
      expect(lock.isHeld()).toBe(true)
      await time.run(490)
      expect(lock.signal.reason).toMatchObject({ code: 'lost' })
    },
  )

  test('gives the result of work whose lock was lost meanwhile', async () => {
    const heard = warnings()
    const locks = bench.client()
    const working = locks.using('r', { ttlMs: 1_000 }, async (lock) => {
      store.mode = 'hanging'
      await time.sleep(5_000)
      return lock.isHeld()
    })
    expect(await bench.done(working)).toBe(false)
    expect(heard).toHaveLength(1)
  })

  test('never looks at the wall clock, which can be wrong', async () => {
    const wall = (): number => {
      throw new Error('the wall clock was read')
    }
    const clock: InterruptibleClock = {
      wall,
      elapsed: () => time.elapsed(),
      sleep: (...sleep) => time.sleep(...sleep),
    }
    await using locks = new StoredLocks({ store, clock, client: 'c' })
    const lock = await bench.done(locks.acquire('r', { ttlMs: 1_000, holdersMax: 2 }))
    await time.run(5_000)
    expect(await bench.done(lock.release())).toBe(true)
  })

  test('gives a lock back later if the store fails at its release', async () => {
    const lock = await bench.done(bench.client().acquire('r', { ttlMs: 10_000 }))
    store.mode = 'refusing'
    expect(await bench.done(lock.release())).toBe(false)
    await time.run(1_500)
    store.mode = 'up'
    expect(await bench.done(bench.client().tryAcquire('r'))).toBeUndefined()
    await time.run(1_000)
    expect(await bench.done(bench.client().tryAcquire('r'))).toBeDefined()
  })

  test('asks seldom, however short the time to live is', async () => {
    const lock = await bench.done(bench.client().acquire('r', { ttlMs: 100 }))
    const waiting = bench.client().acquire('r', { ttlMs: 100, waitMs: 60_000 })
    store.asked = 0
    await time.run(10_000)
    expect(store.asked).toBeLessThan((2 * 10_000) / 30)
    await bench.done(lock.release())
    await bench.done((await bench.done(waiting)).release())
    store.asked = 0
    await time.run(60_000)
    expect(store.asked).toBe(0)
  })

  test.each([
    { ttlMs: 99 },
    { ttlMs: Number.NaN },
    { waitMs: -1 },
    { waitMs: 1e9 },
    { holdersMax: 0 },
    { holdersMax: 1.5 },
  ])('refuses %j', async (options) => {
    const refused = bench.client().acquire('r', options)
    await expect(refused).rejects.toMatchObject({ code: 'invalid-option' })
  })

  test.each(['', 'a'.repeat(513), 'half \ud800'])('refuses the resource %j', async (resource) => {
    const refused = bench.client().tryAcquire(resource)
    await expect(refused).rejects.toMatchObject({ code: 'invalid-option' })
  })
})
