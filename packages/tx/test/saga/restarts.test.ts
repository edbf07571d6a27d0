import { getEventListeners } from 'node:events'
import { expect, onTestFinished, test } from 'vitest'
import { Saga, Sagas } from '../../src/index.ts'
import { SagaLog } from '../../src/saga/saga-log.ts'
import { SagaDisk } from './memory-saga-store.ts'

const forever = () => new Promise<never>(() => {})
const refuse = () => Promise.reject(new Error('refused'))
const done = { run: async () => 1 }

/** An engine that is never closed, like one that crashes. Its timers never ring, and are noted in `sleeps`. */
function engineOf(disk: SagaDisk, saga, store = disk.open()) {
  const sleeps: number[] = []
  const ended = Promise.withResolvers<string>()
  const clock = { elapsed: () => 0, sleep: (ms) => (sleeps.push(ms), forever()) }
  const observer = { ended: (_, end) => ended.resolve(end) }
  const engine = new Sagas({ name: 'web', sagas: [saga], store, clock, observer })
  return { engine, sleeps, ended: ended.promise }
}

/** Leaves a saga whose step `charge` has begun and has not answered. */
async function cutOffInCharge(disk: SagaDisk, define, options = {}) {
  const reached = Promise.withResolvers<string>()
  const saga = define({ run: ({ key }) => (reached.resolve(key), forever()) })
  const { engine } = engineOf(disk, saga)
  void engine.run(saga, null, options)
  return { engine, key: await reached.promise }
}

function compact(disk: SagaDisk): void {
  const store = disk.open()
  store.compact(new SagaLog(store).sagas)
}

const stores = [
  ['records', () => {}],
  ['a snapshot', compact],
] as const
const order = (charge) => Saga.named('order').step('prototype', done).step('charge', charge)

test.each(stores)('a saga keeps its timeout and its results in %s', async (_, rewrite) => {
  const disk = new SagaDisk()
  await cutOffInCharge(disk, order, { timeoutMs: 3_600_000 })
  rewrite(disk)
  const { sleeps, engine } = engineOf(disk, order({ run: forever }))
  expect(sleeps).toEqual([3_600_000])
  expect(engine.unfinished).toEqual([
    { id: 'lockstep/web/life1/1', saga: 'order', input: null, results: { prototype: 1 } },
  ])
})

test.each(stores)(
  'a step in flight is compensated after a new one before it fails: %s',
  async (_, rewrite) => {
    for (const first of [Saga.named('order'), Saga.named('order').step('reserve', done)]) {
      const disk = new SagaDisk()
      const { key } = await cutOffInCharge(disk, (charge) => first.step('charge', charge))
      rewrite(disk)
      const undone: string[] = []
      const charge = { ...done, undo: async (call) => undone.push(call.key) }
      const next = first.step('check', { run: refuse }).step('charge', charge)
      expect([await engineOf(disk, next).ended, undone]).toEqual(['undone', [key]])
    }
  },
)

test('a step that a second definition began is known to the third one', async () => {
  const disk = new SagaDisk()
  await cutOffInCharge(disk, order)
  const reached = Promise.withResolvers<void>()
  const check = { run: () => (reached.resolve(), forever()) }
  engineOf(
    disk,
    Saga.named('order').step('prototype', done).step('check', check).step('charge', done),
  )
  await reached.promise
  expect(() => engineOf(disk, order(done))).toThrow("needs its step 'check' again")
})

test('a step does not begin before the results that it needs are durable', async () => {
  const disk = new SagaDisk()
  const inner = disk.open()
  const synced = Promise.withResolvers<void>()
  const append = (record) => (record.step === 'b' ? synced.promise : inner.append(record))
  let hasBegun = false
  const saga = Saga.named('join')
    .step('a', done)
    .step('b', { ...done, after: [] })
    .step('c', { run: async () => (hasBegun = true) })
  const running = engineOf(disk, saga, { ...inner, append }).engine.run(saga, null)
  await new Promise(setImmediate)
  expect(hasBegun).toBe(false)
  synced.resolve()
  await running
})

test('a log that is compacted at any of its records still has that record', async () => {
  const disk = new SagaDisk()
  const log = new SagaLog(disk.open())
  let compactions = 0
  // Three records for each saga, so that each kind is the last one before a snapshot.
  for (let number = 0; number < 1_001; number++) {
    const id = String(number)
    for (const record of [
      { type: 'begun', id, saga: 'order', input: number },
      { type: 'done', id, step: 'charge', result: number },
      { type: 'ended', id },
    ] as const) {
      await log.write(record)
      if (disk.entries.length > 0) continue
      compactions++
      expect(new SagaLog(disk.open()).sagas).toEqual(log.sagas)
    }
  }
  expect(compactions).toBe(3)
})

test('the pause between compensations stops growing below a minute', async () => {
  const pauses: number[] = []
  const clock = {
    elapsed: () => 0,
    random: () => 0.999,
    sleep: (ms) => (ms === 7 ? forever() : Promise.resolve(pauses.push(ms))),
  }
  const undo = async () => (pauses.length < 20 ? refuse() : undefined)
  const saga = Saga.named('order').step('charge', { run: refuse, undo })
  const store = new SagaDisk().open()
  await using engine = new Sagas({ name: 'web', sagas: [saga], store, clock, patienceMs: 7 })
  await expect(engine.run(saga, null, { timeoutMs: 7 })).rejects.toThrow('every step was undone')
  expect(Math.ceil(Math.max(...pauses) / 1_000)).toBe(60)
})

test('a result that cannot be stored ends the saga at once, and its compensation gets it whole', async () => {
  const seats = new Float64Array([90])
  const calls: unknown[] = []
  const saga = Saga.named('seats').step('hold', {
    attempts: Number.POSITIVE_INFINITY,
    run: async () => (calls.push('run'), { seats }),
    undo: async (_, result) => calls.push(result),
  })
  const { signal } = new AbortController()
  await expect(engineOf(new SagaDisk(), saga).engine.run(saga, null, { signal })).rejects.toThrow(
    'an instance of Float64Array',
  )
  expect(calls).toEqual(['run', { seats }])
  expect(getEventListeners(signal, 'abort')).toEqual([])
})

test('an engine says only of its own sagas that they have ended, and only while it is open', async () => {
  const saga = order(done)
  const engine = new Sagas({ name: 'web', sagas: [saga], store: new SagaDisk().open() })
  onTestFinished(() => engine.close())
  const running = engine.run(saga, null)
  const key = `debit:${engine.unfinished[0]?.id}/charge`
  expect(engine.hasEnded(key)).toBe(false)
  await running
  const keys = [key, key.replace('web', 'other'), 'request 17']
  expect(keys.map((one) => engine.hasEnded(one))).toEqual([true, false, false])
  await engine.close()
  expect(engine.hasEnded(key)).toBe(false)
})

test('an engine holds on to no signal of a saga that has ended', async () => {
  const signals: AbortSignal[] = []
  const note = async ({ signal }) => void signals.push(signal)
  const succeeding = Saga.named('good').step('only', { run: note })
  const failing = Saga.named('bad').step('only', { run: refuse, undo: note })
  const engine = new Sagas({
    name: 'web',
    sagas: [succeeding, failing],
    store: new SagaDisk().open(),
  })
  await Promise.allSettled([engine.run(succeeding, null), engine.run(failing, null)])
  await engine.close()
  expect(signals.map(({ aborted }) => aborted)).toEqual([false, false])
})
