import { VirtualTime } from '@lockstep/testing/virtual-time'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { QueueLockStore } from '../../src/queue/queue-lock-store.ts'
import { locksHold, sharedLocksHold } from '../lock-suite.ts'
import { VirtualBench } from '../virtual-bench.ts'
import { QueueService } from './queue-service.ts'

describe('locks in the queues of a service', () => {
  let time: VirtualTime
  let service: QueueService
  let bench: VirtualBench
  beforeEach(() => {
    time = new VirtualTime()
    service = new QueueService(time)
    const store = (): QueueLockStore => new QueueLockStore(service.open)
    bench = new VirtualBench(time, store(), store)
  })

  afterEach(async () => {
    await bench.close()
    expect(service.kept).toEqual({ entries: 0, watches: 0, sessions: 0 })
  })

  locksHold(() => bench)
  sharedLocksHold(() => bench)

  test('a lock from a session that is nearly over lasts as long as its holder believes', async () => {
    const locks = bench.client({ isSilent: true })
    await bench.done(locks.using('r', async () => undefined))
    await time.run(250)
    const sleeper = await bench.done(locks.acquire('r'))
    await bench.done(bench.client().acquire('r'))
    expect(sleeper.isHeld()).toBe(false)
  })

  test('a release wakes one caller, however many wait', async () => {
    const first = await bench.done(bench.client().acquire('r'))
    const waiting = Array.from({ length: 50 }, () =>
      bench.client().using('r', { waitMs: 60_000 }, async () => service.woken),
    )
    await time.run(50)
    await bench.done(first.release())
    const woken = await bench.done(Promise.all(waiting))
    expect(woken).toEqual(Array.from({ length: 50 }, (_, i) => i + 1))
  })

  test('an entry is found again if the answer to its creation was lost', async () => {
    service.losesEntries = true
    const lost = bench.done(bench.client().tryAcquire('r'))
    await expect(lost).rejects.toMatchObject({ code: 'unavailable' })
    service.losesEntries = false
    expect(service.entriesOf('r')).toEqual([])
  })

  test('a caller that gives up before its entry is made leaves none behind', async () => {
    const locks = bench.client()
    await bench.done(locks.acquire('keeps the session'))
    service.beforeEnter = () => time.sleep(3_000)
    const late = bench.done(locks.tryAcquire('r'))
    await expect(late).rejects.toMatchObject({ code: 'unavailable' })
    expect(service.entriesOf('r')).toEqual([])
    await time.run(2_000)
    expect(service.entriesOf('r')).toEqual([])
  })

  test('a service that is slow but answers gives locks that last', async () => {
    service.beforeEnter = () => time.sleep(250)
    service.answerMs = 10
    const lock = await bench.done(bench.client().acquire('r'))
    await time.run(1_000)
    expect(lock.isHeld()).toBe(true)
  })

  test('a lock is given up even if the service is away for long', async () => {
    const locks = bench.client()
    const lock = await bench.done(locks.acquire('r'))
    const other = await bench.done(locks.acquire('other'))
    service.failsToRemove = true
    expect(await bench.done(lock.release())).toBe(false)
    await time.run(60_000)
    expect(service.entriesOf('r')).toHaveLength(1)
    service.failsToRemove = false
    await time.run(1_000)
    expect(service.entriesOf('r')).toEqual([])
    expect(other.isHeld()).toBe(true)
  })

  test.each([1, 3])(
    'waiters for %i holders get their turn although every notification is lost',
    async (holdersMax) => {
      service.losesEvents = true
      const first = await bench.done(bench.client().acquire('r'))
      const waiting = Array.from({ length: holdersMax }, () =>
        bench.client().acquire('r', { holdersMax }),
      )
      await time.run(1_000)
      await bench.done(first.release())
      await bench.done(Promise.all(waiting))
      expect(time.elapsed()).toBeLessThanOrEqual(1_000 + holdersMax * 100)
    },
  )

  test.each(['mark', 'watch'] as const)(
    'a reader joins another one although its first %s fails',
    async (step) => {
      const readers = { holdersMax: 2, waitMs: 1_000 }
      await bench.done(bench.client().acquire('r', readers))
      vi.spyOn(service, step).mockImplementationOnce(() => {
        throw new Error('the connection was lost')
      })
      expect((await bench.done(bench.client().acquire('r', readers))).isHeld()).toBe(true)
    },
  )

  test('a waiter keeps one watch and lists the queue once, however long it waits', async () => {
    await bench.done(bench.client().acquire('r'))
    const waiting = bench.done(bench.client().acquire('r'))
    await expect(waiting).rejects.toMatchObject({ code: 'timeout' })
    expect(service.asked).toMatchObject({ watch: 1, entries: 1 + 2 })
    expect(service.kept).toMatchObject({ entries: 1, watches: 0 })
  })

  test.each([1, 2])(
    'a try for %i holders that is refused sets no watch, and leaves no entry',
    async (holdersMax) => {
      for (let i = 0; i < holdersMax; i++)
        await bench.done(bench.client().acquire('r', { holdersMax }))
      service.asked['watch'] = 0
      expect(await bench.done(bench.client().tryAcquire('r', { holdersMax }))).toBeUndefined()
      expect([service.asked['watch'], service.kept.entries]).toEqual([0, holdersMax])
    },
  )

  test('a claim that has left is forgotten, and a second leave asks nothing', async () => {
    const claim = { resource: 'r', holder: 'a/1', ttlMs: 300, holdersMax: 1 }
    await bench.store.ask(claim, false)
    await bench.store.leave(claim)
    service.failsToRemove = true
    expect(await bench.store.leave(claim)).toBe(false)
  })

  test('locks leave no listener on the session that outlives them', async () => {
    const locks = bench.client()
    await bench.done(locks.using('r', async () => undefined))
    const before = service.listeners
    for (let i = 0; i < 5; i++) await bench.done(locks.using('r', async () => undefined))
    expect(service.listeners).toBe(before)
  })

  test.each([
    ['has left', 0],
    ['holds the lock', 10_000],
  ])(
    'an entry that is made long after its request failed is removed, when its caller %s',
    async (_, holdMs) => {
      const locks = bench.client()
      const other = await bench.done(locks.acquire('other'))
      const enter = service.enter.bind(service)
      service.enter = async (...request) => {
        service.enter = enter
        void time.sleep(2_000).then(() => enter(...request))
        throw new Error('no answer')
      }
      const working = locks.using('r', (lock) => time.sleep(holdMs).then(() => lock.isHeld()))
      await time.run(2_001)
      expect(service.entriesOf('r')).toHaveLength(holdMs > 0 ? 2 : 1)
      await time.run(2_200)
      expect(service.entriesOf('r')).toHaveLength(holdMs > 0 ? 1 : 0)
      expect([await bench.done(working), other.isHeld()]).toEqual([true, true])
    },
  )

  test('ten times the callers of one process list ten times the entries', async () => {
    const listed = async (length: number): Promise<number> => {
      service.asked['entries'] = 0
      const locks = bench.client()
      await bench.done(
        Promise.all(Array.from({ length }, () => locks.using('r', async () => undefined))),
      )
      return service.asked['entries']
    }
    expect(await listed(1_000)).toBeLessThan(12 * (await listed(100)))
  })

  test('all locks of a client are extended by the same question', async () => {
    const locks = bench.client()
    const names = Array.from({ length: 100 }, (_, i) => `r${i}`)
    const held = await bench.done(Promise.all(names.map((name) => locks.acquire(name))))
    const before = service.asked['keepAlive'] ?? 0
    service.answerMs = 5
    await time.run(900)
    expect(held.every((lock) => lock.isHeld())).toBe(true)
    expect((service.asked['keepAlive'] ?? 0) - before).toBeLessThanOrEqual(2 * 9)
  })

  test('the end of a session reaches all its holders at once, and the next call opens a new one', async () => {
    const locks = bench.client()
    const [a, b] = await bench.done(Promise.all([locks.acquire('a'), locks.acquire('b')]))
    const waiting = locks.acquire('a', { waitMs: 60_000 })
    await time.run(10)
    service.expireAll()
    await time.run(0)
    expect(a.signal.reason).toMatchObject({
      code: 'lost',
      message: expect.stringMatching(/session/),
    })
    expect(b.isHeld()).toBe(false)
    const next = await bench.done(waiting)
    expect(next.token).toBeGreaterThan(a.token)
    await bench.done(next.release())
  })
})
