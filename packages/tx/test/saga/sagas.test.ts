import { warnings } from '@lockstep/testing/warnings'
import { expect, onTestFinished, test } from 'vitest'
import { Saga } from '../../src/saga/definition.ts'
import { SagaLog } from '../../src/saga/saga-log.ts'
import { Sagas, type SagasOptions } from '../../src/saga/sagas.ts'
import { Barrier } from '../../src/saga/barrier.ts'
import { Cut, type Effect } from '../cut.ts'
import { MemoryFences } from '../tcc/memory-fences.ts'
import { SagaDisk } from './memory-saga-store.ts'

/** A place for each step of a trip. Each one takes an article of its stock. */
const places = ['flight', 'hotel', 'car'] as const
type Places = Readonly<Record<(typeof places)[number], MemoryFences>>

const founded = (): Places => ({
  flight: new MemoryFences(),
  hotel: new MemoryFences(),
  car: new MemoryFences(),
})

/** What a test changes in a step. It runs before the step, or before its undoing. */
interface Disturbances {
  readonly run?: Partial<Record<keyof Places, () => Promise<unknown> | void>>
  readonly undo?: Partial<Record<keyof Places, () => Promise<unknown> | void>>
  readonly effect?: Effect
}

/** Books a flight. Then it books a hotel and a car at the same time. */
function tripTo(
  where: Places,
  { run = {}, undo = {}, effect = (begin) => begin() }: Disturbances = {},
) {
  const order: string[] = []
  const booking = (name: keyof Places) => {
    const fence = new Barrier(where[name])
    return {
      run: async ({ key, input }: { readonly key: string; readonly input: { count: number } }) => {
        await run[name]?.()
        order.push(name)
        return await effect(() =>
          fence.run(key, async (stock) => {
            stock.free -= input.count
            return { count: input.count }
          }),
        )
      },
      undo: async ({ key }: { readonly key: string }) => {
        await undo[name]?.()
        order.push(`undo ${name}`)
        await effect(() =>
          fence.undo(key, async (stock, { count }: { count: number }) => {
            stock.free += count
          }),
        )
      },
    }
  }
  const trip = Saga.named<{ count: number }>('trip')
    .step('flight', booking('flight'))
    .step('hotel', { after: ['flight'], ...booking('hotel') })
    .step('car', { after: ['flight'], ...booking('car') })
  return { trip, order }
}

function opened(sagas: SagasOptions['sagas'], options: Partial<SagasOptions> = {}): Sagas {
  const engine = new Sagas({ name: 'test', sagas, store: new SagaDisk().open(), ...options })
  onTestFinished(() => engine.close())
  return engine
}

const leftIn = (where: Places): number[] => places.map((name) => where[name].stock.free)
const refuse = (): never => {
  throw new Error('fully booked')
}

test('a compensation gets the input that its step has consumed', async () => {
  warnings()
  const refunded: number[] = []
  const saga = Saga.named<number[]>('payments')
    .step('debit', {
      run: async ({ input }) => input.splice(0).length,
      undo: async ({ input }) => refunded.push(...input),
    })
    .step('ship', { run: refuse })
  await expect(opened([saga]).run(saga, [1, 2])).rejects.toMatchObject({ code: 'rolled-back' })
  expect(refunded).toEqual([1, 2])
})

test('steps get the results of those before them, and the caller gets all', async () => {
  const sum = Saga.named<number>('sum')
    .step('double', { run: async ({ input }) => 2 * input })
    .step('text', { run: async ({ results }) => `${results.double}` })
  const { results } = await opened([sum]).run(sum, 4)
  expect(results).toEqual({ double: 8, text: '8' })
})

test('steps that wait for the same one run at the same time', async () => {
  const both = Promise.withResolvers<void>()
  let running = 0
  const together = async (): Promise<void> => {
    if (++running === 2) both.resolve()
    await both.promise
  }
  const { trip } = tripTo(founded(), { run: { hotel: together, car: together } })
  await expect(opened([trip]).run(trip, { count: 1 })).resolves.toBeDefined()
})

test('a step that fails undoes those before it, the last ones first', async () => {
  const where = founded()
  const { trip, order } = tripTo(where, { run: { car: refuse } })
  const engine = opened([trip])
  await expect(engine.run(trip, { count: 1 })).rejects.toMatchObject({
    code: 'rolled-back',
    message: expect.stringMatching(/^lockstep\/.*: every step was undone: fully booked$/),
  })
  expect(leftIn(where)).toEqual([100, 100, 100])
  expect(order.at(-1)).toBe('undo flight')
  expect(engine.unfinished).toEqual([])
})

test('a step whose answer was lost is undone too', async () => {
  const where = founded()
  const { trip } = tripTo(where)
  const losing = Saga.named<{ count: number }>('losing')
    .part('trip', trip, { input: ({ input }) => input })
    .step('last', {
      run: async () => {
        throw new Error('the answer was lost')
      },
      undo: async () => {
        where.car.stock.sold = -1
      },
    })
  await expect(opened([losing]).run(losing, { count: 1 })).rejects.toThrow('the answer was lost')
  expect(where.car.stock.sold).toBe(-1)
  expect(leftIn(where)).toEqual([100, 100, 100])
})

test('scenario 25: an undoing that fails is repeated, and the steps before it wait', async () => {
  const where = founded()
  let failures = 2
  const { trip, order } = tripTo(where, {
    run: { car: refuse },
    undo: { hotel: () => (failures-- > 0 ? refuse() : undefined) },
  })
  const engine = opened([trip], { patienceMs: 1 })
  await expect(engine.run(trip, { count: 1 })).rejects.toMatchObject({ code: 'rolling-back' })
  await expect.poll(() => engine.unfinished).toEqual([])
  expect(leftIn(where)).toEqual([100, 100, 100])
  expect(order.slice(-2)).toEqual(['undo hotel', 'undo flight'])
})

test('a step with more attempts is repeated with the same key', async () => {
  const keys: string[] = []
  const stubborn = Saga.named<null>('stubborn').step('only', {
    attempts: 3,
    run: async ({ key }) => {
      keys.push(key)
      if (keys.length < 3) throw new Error('busy')
    },
  })
  await opened([stubborn]).run(stubborn, null)
  expect([keys.length, new Set(keys).size]).toEqual([3, 1])
})

test('a step that takes too long is undone, and its late effect is refused', async () => {
  const where = founded()
  const slow = Promise.withResolvers<void>()
  const { trip } = tripTo(where, { run: { hotel: () => slow.promise } })
  const running = opened([trip]).run(trip, { count: 1 }, { timeoutMs: 20 })
  await expect(running).rejects.toMatchObject({ code: 'rolled-back', cause: { code: 'timed-out' } })
  slow.resolve()
  await expect.poll(() => leftIn(where)).toEqual([100, 100, 100])
})

test('scenario 26: a program that vanishes between any two effects is continued, forwards or backwards', async () => {
  for (const run of [{}, { car: refuse }]) {
    let isWhole = false
    for (let effects = 0; !isWhole; effects++) {
      const where = founded()
      const disk = new SagaDisk()
      const cut = new Cut(effects)
      const lost = tripTo(where, { run, effect: cut.effect }).trip
      const vanishing = new Sagas({ name: 'test', sagas: [lost], store: disk.open(cut.effect) })
      const ended = vanishing.run(lost, { count: 1 }).then(
        () => true,
        () => true,
      )
      isWhole = await Promise.race([ended, cut.reached.then(() => false)])
      const { trip } = tripTo(where, { run })
      const next = opened([trip], { store: disk.open() })
      await expect.poll(() => next.unfinished).toEqual([])
      const [first = 0] = leftIn(where)
      expect(leftIn(where)).toEqual([first, first, first])
      // Before the log has the saga, nothing happens at all.
      expect(first).toBe(run.car === undefined && effects > 0 ? 99 : 100)
    }
  }
})

test('when the log fails, the caller hears that the end is open, and nothing new begins', async () => {
  const { trip } = tripTo(founded())
  const store = { ...new SagaDisk().open(), append: () => Promise.reject(new Error('no space')) }
  const engine = opened([trip], { store })
  await expect(engine.run(trip, { count: 1 })).rejects.toMatchObject({ code: 'outcome-unknown' })
  await expect(engine.run(trip, { count: 1 })).rejects.toMatchObject({ code: 'log-failed' })
})

test('an engine that closes leaves its sagas to the next one', async () => {
  const disk = new SagaDisk()
  const tried = Promise.withResolvers<void>()
  let isReady = false
  const patient = Saga.named<null>('patient').step('only', {
    attempts: Number.POSITIVE_INFINITY,
    run: async () => {
      tried.resolve()
      if (!isReady) throw new Error('not yet')
    },
  })
  const engine = new Sagas({ name: 'test', sagas: [patient], store: disk.open() })
  const running = engine.run(patient, null)
  await Promise.all([
    expect(running).rejects.toMatchObject({ code: 'outcome-unknown' }),
    tried.promise.then(() => engine.close()),
  ])
  const forgetful = (): Sagas => new Sagas({ name: 'test', sagas: [], store: disk.open() })
  expect(forgetful).toThrow("add the saga 'patient'")
  isReady = true
  const next = opened([patient], { store: disk.open() })
  expect(next.unfinished).toHaveLength(1)
  await expect.poll(() => next.unfinished).toEqual([])
})

test.each([0, Number.NaN, Number.POSITIVE_INFINITY])(
  'a saga cannot take %s ms',
  async (timeoutMs) => {
    const { trip } = tripTo(founded())
    const running = opened([trip]).run(trip, { count: 1 }, { timeoutMs })
    await expect(running).rejects.toMatchObject({ code: 'invalid-option' })
  },
)

/** Runs a saga whose only step is given. */
function runAlone(step, options = {}, engine = {}) {
  const saga = Saga.named('alone').step('only', step)
  const sagas = new Sagas({ name: 'test', sagas: [saga], store: new SagaDisk().open(), ...engine })
  onTestFinished(() => sagas.close())
  return sagas.run(saga, null, options)
}

test('a step that aborts its own saga at once is compensated, with a signal that is not aborted', async () => {
  const caller = new AbortController()
  const signals: AbortSignal[] = []
  const step = {
    run: async ({ signal }) => caller.abort(void signals.push(signal)),
    undo: async ({ signal }) => signals.push(signal),
  }
  const running = runAlone(step, { signal: caller.signal })
  await expect(running).rejects.toMatchObject({ code: 'rolled-back', maybeApplied: false })
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, false])
})

test('the pauses between attempts double, and their jitter comes from the clock of a simulation', async () => {
  const pauses: number[] = []
  const clock = {
    elapsed: () => 0,
    random: () => 0.25,
    sleep: (ms) => (ms === 60_000 ? new Promise(() => {}) : Promise.resolve(pauses.push(ms))),
  }
  const run = async () => (pauses.length < 3 ? Promise.reject(new Error('not yet')) : 'done')
  await runAlone({ attempts: 4, run }, {}, { clock })
  expect(pauses).toEqual([75, 150, 300])
})

test('the log stops a saga that would go forwards after its decision to compensate', async () => {
  const log = new SagaLog(new SagaDisk().open())
  await log.write({ type: 'begun', id: 'a', saga: 'trip', input: null })
  await log.write({ type: 'undoing', id: 'a', why: 'no room', steps: ['hotel'] })
  const late = log.write({ type: 'done', id: 'a', step: 'hotel', result: null })
  await expect(late).rejects.toThrow('must hold')
})
