import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { searchModel } from './deployment.ts'
import { publish, sql } from './program.ts'
import { designs, machines, shopOf, surroundings } from './shops.ts'
import { expectSoundVerdict, expectStallIsHarmless, stalled } from './verdicts.ts'

// `services/long/verdicts.test.ts` has more of each.
test('a service with a race is never cleared, a correct one is never accused, and each search ends in time', () =>
  fc.assert(
    fc.asyncProperty(
      designs,
      surroundings,
      machines,
      async (...shop) => void (await expectSoundVerdict(...shop)),
    ),
    {
      numRuns: 10,
      seed: 1,
    },
  ))

test('a stall that is shorter than the timeouts changes no verdict', () =>
  fc.assert(fc.asyncProperty(stalled, machines, expectStallIsHarmless), { numRuns: 4, seed: 1 }))

test.each([
  ['a job that checks the stock once for two rows', { carrier: 'batch-job' }, 'violated'],
  ['a listener that does so', { carrier: 'batch-listener' }, 'undecided'],
  [
    'a thread pool behind a single consumer',
    { carrier: 'thread-pool', guard: 'none' },
    'undecided',
  ],
  [
    'a single consumer that prefetches',
    { carrier: 'single-consumer', guard: 'none' },
    'nothing-found',
  ],
])('%s', async (_, design, verdict) => {
  const shop = { guard: 'row-lock', scope: 'within', write: 'blind', ...design }
  expect(await expectSoundVerdict(shop, { prefetch: 10 }, {})).toMatchObject({ verdict })
})

test.each([
  [false, { verdict: 'violated' }],
  [true, { verdict: 'undecided', doubts: [{ code: 'prefetched-message' }] }],
])('two racing consumers of two queues, on one channel: %s', async (sharesChannel, expected) => {
  function* work() {
    const [{ n }] = yield* sql('select n from sold')
    yield* sql(`update sold set n = ${n + 1}`)
  }
  function* send() {
    yield* publish('paid', 1)
    yield* publish('sent', 1)
  }
  const listeners = ['paid', 'sent'].map((queue) => ({ queue, work, sharesChannel }))
  const invariant = 'select n = 2 from sold'
  const result = await searchModel({
    schema: ['create table sold (n int)', 'insert into sold values (0)'],
    file: { requests: ['POST /send'], replicas: 1, rabbitmq: true, invariant },
    start: () => ({ routes: { send }, listeners }),
  })
  expect({ ...result, doubts: result.doubts.slice(0, 1) }).toMatchObject(expected)
})

test.each([
  {
    what: 'a race is found, whichever of the two comes first',
    design: { carrier: 'request', guard: 'none', scope: 'none', write: 'blind' },
    timer: { periodMs: 10 },
    machine: { seed: 21 },
    verdict: 'violated',
  },
  {
    what: "slow requests do not hide a job's poll",
    design: { delay: 'sorted-set', second: 'order', write: 'blind', expires: true },
    timer: { periodMs: 50 },
    machine: { seed: 1_274_688_417, slowRequests: 2 },
    verdict: 'undecided',
  },
  {
    what: 'a wait for a row lock is seen',
    design: { delay: 'message', second: 'payment', write: 'conditional', expires: true },
    around: { filterReads: 1, prefetch: 10 },
    timer: { periodMs: 10, overlaps: true },
    machine: {
      seed: 1_815_121_142,
      thinkMs: 7,
      slowRequests: 2,
      stall: { party: 'servers', at: 4, ms: 4 },
    },
    verdict: 'nothing-found',
  },
  {
    what: 'a batch listener is not taken for a plain one',
    design: {
      carrier: 'batch-listener',
      guard: 'none',
      scope: 'around',
      write: 'conditional',
      expires: true,
    },
    timer: { periodMs: 10 },
    machine: { seed: 2_147_483_621, thinkMs: 0.2 },
    verdict: 'undecided',
  },
  {
    what: 'a thread that outlives its run is not accused',
    design: { carrier: 'thread', guard: 'try-lock', scope: 'around', write: 'conditional' },
    around: { hasInvariant: false, filterReads: 1, delayMs: 300 },
    timer: { periodMs: 1_000 },
    machine: { seed: 568_368 },
    verdict: 'undecided',
  },
])("beside a timer with the request's own query, $what", async (row) => {
  const bystander = { type: 'same-statement', firstMs: 0, ...row.timer }
  const result = await expectSoundVerdict(row.design, { ...row.around, bystander }, row.machine)
  expect(result.verdict).toBe(row.verdict)
})

test("a stall in a job's first round does not end its worker", async () => {
  const design = {
    carrier: 'unclaimed-outbox',
    guard: 'try-lock',
    scope: 'around',
    write: 'conditional',
  }
  const around = { hasInvariant: false, filterReads: 1, job: { periodMs: 100 }, file: { bound: 0 } }
  const machine = {
    seed: 64_251_716,
    thinkMs: 0.2,
    stall: { party: 'replica 0', at: 8, ms: 1_485 },
  }
  expect(await searchModel(shopOf(design, around), machine)).toMatchObject({
    verdict: 'nothing-found',
    coverage: { background: [] },
  })
})

test('a heartbeat that a stall makes look like a step leaves no doubt', async () => {
  const design = { delay: 'message', second: 'order', write: 'blind', expires: true }
  const bystander = { type: 'heartbeat', periodMs: 10, firstMs: 0, overlaps: true }
  const around = { hasInvariant: false, hasLogin: true, prefetch: 10, filterReads: 2, bystander }
  const stall = { party: 'servers', at: 101, ms: 9_746 }
  const machine = { seed: 10, thinkMs: 0.2, slowRequests: 1, stall }
  expect(await searchModel(shopOf(design, around), machine)).toMatchObject({ doubts: [] })
})

test('a wait for a row lock is seen after a stall, beside a timer that keeps writing', async () => {
  const design = { carrier: 'thread', guard: 'row-lock', scope: 'within', write: 'blind' }
  const bystander = { type: 'sweep', periodMs: 50, firstMs: 0, overlaps: true }
  const around = { hasInvariant: false, hasLogin: true, bystander }
  const machine = { seed: 15, stall: { party: 'servers', at: 94, ms: 897 } }
  expect(await searchModel(shopOf(design, around), machine)).toMatchObject({ doubts: [] })
})

test("the wait for a job's poll ends with the time limit", async () => {
  const design = { carrier: 'thread', guard: 'spin-lock', scope: 'around', write: 'conditional' }
  const bystander = { type: 'same-statement', periodMs: 5_000, firstMs: 0 }
  const machine = { seed: 2_147_483_637, thinkMs: 0.2 }
  const { elapsedMs } = await searchModel(shopOf(design, { bystander }), machine)
  expect(elapsedMs).toBeGreaterThanOrEqual(300_000)
  expect(elapsedMs).toBeLessThan(301_000)
})

test("a timeout that follows the manual's advice is cleared, also beside the key of a login", async () => {
  const design = { delay: 'message', second: 'order', write: 'conditional', expires: true }
  const shop = shopOf(design, { hasInvariant: false, hasLogin: true })
  expect(await searchModel(shop)).toMatchObject({ verdict: 'nothing-found' })
  const three = ['POST /order/1', 'POST /order/2', 'POST /order/3']
  const wider = { ...shop, file: { ...shop.file, requests: three, bound: 0 } }
  expect(await searchModel(wider)).toMatchObject({ verdict: 'nothing-found' })
})

test('reads of a table that nobody writes add no schedule, also beside a worker', async () => {
  const design = { carrier: 'list', guard: 'none', scope: 'none', write: 'conditional' }
  const schedulesOf = async (filterReads) =>
    (await searchModel(shopOf(design, { filterReads }))).coverage.schedules
  expect(await schedulesOf(6)).toBe(await schedulesOf(1))
})
