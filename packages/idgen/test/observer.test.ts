import type { Tracer } from '@lockstep/process/observe'
import { RecordingObserver } from '@lockstep/testing/recording-observer'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect, test } from 'vitest'
import { LeafSegments, LeasedSnowflake, UuidV7 } from '../src/index.ts'
import { SimStore } from './segment/sim-store.ts'
import { SimLeases } from './worker/sim-leases.ts'

function worldOf() {
  const [time, observer] = [new VirtualTime(), new RecordingObserver()]
  const spans: string[] = []
  const tracer: Tracer = {
    startActiveSpan: (name, work) =>
      work({ setAttribute: () => {}, setStatus: () => {}, end: () => spans.push(name) }),
  }
  const after = async <Value>(ms: number, work: Promise<Value>): Promise<Value> => {
    await Promise.allSettled([work, time.run(ms)])
    return work
  }
  return { time, observer, spans, after, options: { clock: time, observer, tracer } }
}

test('an observer with both shapes gets the hook and the event', () => {
  const heard: unknown[] = []
  const hear = (what: unknown) => void heard.push(what)
  new UuidV7({ observer: { issued: hear, onEvent: hear } }).nextSync()
  expect(heard).toEqual([1, { library: 'idgen', name: 'issued', level: 'debug', count: 1 }])
})

test('the tags of a store report one outage, and a load is a span but an id is not', async () => {
  const { time, observer, spans, after, options } = worldOf()
  const store = new SimStore(time, 2, { a: 1_000, b: 1_000, c: 1_000 })
  const leaf = await after(10, LeafSegments.open({ store, ...options }))
  const takeAll = () =>
    after(1_000, Promise.allSettled(leaf.tags().map((tag) => leaf.tag(tag).next())))
  store.isDown = true
  for (let second = 0; second < 20; second++) await takeAll()
  store.isDown = false
  await time.run(1_000)
  spans.length = 0
  for (let round = 0; round < 10; round++) await takeAll()
  expect(observer.logged).toEqual(['load-failed', 'load-resumed'])
  expect(spans).toEqual(Array(3).fill('lockstep.idgen.load'))
})

test('a worker id that is lost in an outage is leased again, in a few lines', async () => {
  const { time, observer, spans, after, options } = worldOf()
  const leases = new SimLeases(time, 2, 600)
  const layout = { epochMs: 0 }
  const ids = await after(10, LeasedSnowflake.open({ leases, layout, ...options }))
  leases.isDown = true
  await time.run(20_000)
  leases.isDown = false
  await after(10, LeasedSnowflake.open({ leases, layout, clock: time }))
  await after(3_000, ids.next())
  expect(observer.logged.toSorted()).toEqual([
    'lease-lost',
    'leased-again',
    'mark-failed',
    'renewal-failed',
    'renewal-resumed',
  ])
  expect(spans).toEqual(Array(2).fill('lockstep.idgen.lease'))
})

test('a store that neither answers nor fails is reported', async () => {
  const { time, observer, after, options } = worldOf()
  const leases = new SimLeases(time, 2, 600)
  await after(10, LeasedSnowflake.open({ leases, layout: { epochMs: 0 }, ...options }))
  leases.askingMs = 60_000
  await time.run(10_000)
  expect(observer.logged).toContain('renewal-failed')
})
