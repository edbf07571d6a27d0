import { AsyncLocalStorage } from 'node:async_hooks'
import type { Tracer } from '@lockstep/process/observe'
import { RecordingObserver } from '@lockstep/testing/recording-observer'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { warnings } from '@lockstep/testing/warnings'
import { expect, test } from 'vitest'
import { Election, storedLocks } from '../../src/index.ts'
import { MemoryLockStore } from '../../src/memory/memory-lock-store.ts'
import { forwarding } from '../forwarding.ts'

function worldOf() {
  const [time, observer] = [new VirtualTime(), new RecordingObserver()]
  const network = { isDown: false }
  const store = forwarding(new MemoryLockStore(time))
  for (const method of ['ask', 'extend', 'leave', 'holderOf'] as const) {
    const send = store[method] as (...values: unknown[]) => Promise<never>
    store[method] = (...values: unknown[]) =>
      network.isDown ? Promise.reject(new Error('down')) : send(...values)
  }
  const active = new AsyncLocalStorage<string>()
  const spans: string[] = []
  const tracer: Tracer = {
    startActiveSpan: (name, work) => {
      const words = [name]
      const setAttribute = (_: string, value: string) => words.push(value)
      const span = { setAttribute, setStatus: () => {}, end: () => spans.push(words.join(' ')) }
      return active.run(name, () => work(span))
    },
  }
  const locks = storedLocks({ store, clock: time, observer, tracer })
  return { time, observer, network, locks, spans, active }
}

test('a lock is acquired and held in spans, and only a timeout is logged', async () => {
  const { time, observer, locks, spans, active } = worldOf()
  const holding = locks.using('tea', async (lock) => {
    await locks.using('tea', { within: lock }, () => time.sleep(500))
    return [active.getStore(), lock.token]
  })
  const waiting = locks.acquire('tea', { waitMs: 100 }).catch(() => undefined)
  await time.run(1_000)
  const [[span, token]] = await Promise.all([holding, waiting])
  expect(span).toBe('lockstep.lock.hold')
  expect(spans).toEqual([
    'lockstep.lock.acquire tea',
    'lockstep.lock.acquire tea timeout',
    `lockstep.lock.hold tea ${token}`,
  ])
  expect(observer.logged).toEqual(['acquire-failed'])
  expect(observer.events.at(-1)).toMatchObject({
    name: 'released',
    resource: 'tea',
    durationMs: 500,
  })
})

test('an outage of two minutes under many callers logs a few lines, and ends the span of a lost lock', async () => {
  const { time, observer, network, locks, spans } = worldOf()
  const { token } = await locks.acquire('tea')
  network.isDown = true
  for (let at = 0; at < 10; at++)
    locks.acquire(`r${at}`, { waitMs: 100_000 }).catch(() => undefined)
  await time.run(120_000)
  network.isDown = false
  await locks.acquire('tea')
  expect(observer.logged).toEqual([
    'store-failed',
    'lost',
    'store-failed',
    'store-failed',
    'store-resumed',
  ])
  expect(spans).toContain(`lockstep.lock.hold tea ${token} lost`)
})

test('a lock that has expired in a pause is reported as lost at its release', async () => {
  const { time, observer, locks } = worldOf()
  const lock = await locks.acquire('tea')
  time.elapsed = () => 60_000
  await lock.release()
  expect(observer.logged).toEqual(['lost'])
})

test('a candidate reports its loss, and leads again after an outage that outlasts its wait', async () => {
  const { time, network, locks } = worldOf()
  const observer = new RecordingObserver()
  const election = new Election({ locks, name: 'scheduler', clock: time, observer })
  await election.campaign()
  network.isDown = true
  await time.run(20_000)
  const campaign = election.campaign()
  await time.run(3_610_000)
  network.isDown = false
  await time.run(2_000)
  expect((await campaign).isLeading()).toBe(true)
  expect(observer.logged).toEqual(['deposed', 'election-failed', 'election-resumed', 'elected'])
})

test("locks take the shared settings that 0.2.0 ignored, such as a coordinator's callbacks", async () => {
  const heard = warnings()
  const clock = new VirtualTime()
  const shared: object = { observer: { decided: () => undefined }, tracer: 'zipkin' }
  const locks = storedLocks({ store: new MemoryLockStore(clock), clock, ...shared })
  const holding = locks.using('tea', async () => 'held')
  await clock.run(1_000)
  expect([await holding, heard.length]).toEqual(['held', 2])
})
