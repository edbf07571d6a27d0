import { describe, expect, test } from 'vitest'
import { nothingFound, outline, undecided, violated } from '../outcomes.ts'
import { searchModel } from './deployment.ts'
import { one, serviceWith, two } from './habits.ts'

const balanced = 'select stock + (select count(*) from orders) = 1 from item'
const atMostOne = 'select count(*) <= 1 from orders'
const exactly = (count) => `select count(*) = ${count} from orders`
const allDone = "select count(*) = 0 from orders where state = 'new'"
const halfHourMs = 1_800_000

const search = (file, conditions, options) => searchModel(serviceWith(file), conditions, options)
const buy = (route, file, ...rest) =>
  search({ requests: two(route), invariant: balanced, ...file }, ...rest)
const alone = (route) => ({ requests: one(route), invariant: atMostOne })

describe('a request', () => {
  test.each([
    ['a spin lock beside a poller', 'locked', { timer: 'poller' }, nothingFound],
    ['a lock that is ignored after four attempts', 'gives-up', {}, violated],
    ["a poller that sends a request's statement", 'racy', { timer: 'same-poller' }, violated],
    [
      'a rare timer whose first round came with the start',
      'meets-timer',
      { timer: 'sweep' },
      nothingFound,
    ],
    [
      'a rare timer that fires while a response is watched',
      'precedes-timer',
      { timer: 'sweep' },
      { ...nothingFound, coverage: { background: [expect.stringContaining('stock < ?')] } },
    ],
    ['a query of `ready` that looks like a poll', 'atomic', { ready: 'GET /list' }, nothingFound],
    ['a watchdog', 'watchdog', {}, nothingFound],
    [
      'a watchdog that seems to be a step',
      'steady-watchdog',
      {},
      { ...nothingFound, coverage: { background: ['PEXPIRE lock'] } },
    ],
    ['a watchdog that fires seldom', 'slow-watchdog', { bound: 1 }, nothingFound],
    [
      'a heartbeat that is slower than the idle watch',
      'atomic',
      { timer: 'heartbeat', invariant: undefined },
      nothingFound,
    ],
    ['a spin lock with long pauses', 'spins-slowly', { bound: 1 }, nothingFound],
    ['an occasional read', 'reads-now-and-then', {}, nothingFound],
    ['a watchdog in a pause', 'watchdog', { faults: ['pause'] }, violated],
    ['an unlock in parallel with the write', 'unlocks-early', {}, violated],
    ['a sleep between read and write', 'sleeps', {}, violated],
    ['a monitor on two replicas', 'synchronized', {}, violated],
    ['a monitor in one process', 'synchronized', { replicas: 1 }, nothingFound],
    ['a sleep within that monitor', 'sleeps-in-monitor', { replicas: 1 }, nothingFound],
    [
      'a sleep between read and write, in one process',
      'sleeps',
      { replicas: 1, invariant: 'select count(*) < 9 from orders' },
      nothingFound,
    ],
    ['no monitor in one process', 'racy', { replicas: 1 }, violated],
    [
      'one Redis connection for two requests',
      'locked',
      { replicas: 1, bound: 1 },
      undecided('shared-connection'),
    ],
    ['a lease without a TTL, in a pause', 'lease', { faults: ['pause'] }, violated],
    ['a late write that only a conflict causes', 'compensates-late', {}, violated],
    ['a route that does not exist', 'missing', {}, undecided('never-succeeds')],
    [
      'a lock that a crash leaves for ever',
      'never-expires',
      { faults: ['crash'] },
      undecided('stuck'),
    ],
    [
      'a crash that the restart repairs',
      'atomic',
      { faults: ['crash'], timer: 'recovery', bound: 1 },
      { ...nothingFound, coverage: { repaired: 2 } },
    ],
    ['a retry that buys twice', '', { ...alone('insert'), faults: ['retry'] }, violated],
    [
      'a retry that is refused',
      '',
      { ...alone('transactional'), faults: ['retry', 'crash'] },
      nothingFound,
    ],
    ['one request and no fault', '', alone('racy'), undecided('nothing-to-order')],
    [
      'an invariant on a table that no run writes',
      'atomic',
      { invariant: 'select count(*) = 0 from handled' },
      undecided('invariant-unreached'),
    ],
    [
      'such an invariant that compares a response',
      'atomic',
      { after: ['GET /list'], invariant: "select :after <> '' and count(*) = 0 from handled" },
      nothingFound,
    ],
  ])('%s', async (_, route, file, expected) => {
    expect(await buy(route, file)).toMatchObject(expected)
  })

  test.each([
    ['invariant', allDone],
    ['not-serial', undefined],
  ])('a read that arrives before or after its commit is found as %s', async (type, invariant) => {
    const result = await buy('reads-beside-commit', { invariant })
    expect(result).toMatchObject({ ...violated, doubts: [], finding: { type, replaysFailed: 5 } })
  })

  test.each([
    ['poller', 'locked', nothingFound],
    ['idle-poller', 'atomic', nothingFound],
    ['idle-poller', 'racy', violated],
  ])(
    'slow first requests do not make a step of the %s, beside /%s',
    async (timer, route, expected) => {
      const result = await buy(route, { timer }, { slowRequests: 2, thinkMs: 7 })
      expect(result).toMatchObject(expected)
      expect(
        outline(result.finding?.steps ?? []).filter((step) => step.endsWith('select')).length,
      ).toBeLessThan(3)
    },
  )
})

test('a replica that keeps stalling in the schedules is awaited, so that no branch is lost', async () => {
  const file = { invariant: 'select count(*) < 9 from orders', bound: 1 }
  const { schedules } = (await buy('gives-up', file)).coverage
  // It begins too late for the serial runs to teach a longer wait.
  const stall = { party: 'replica 0', at: 49, every: 3, ms: 3_000 }
  expect(await buy('gives-up', file, { stall })).toMatchObject({
    ...nothingFound,
    coverage: { schedules },
  })
})

describe('a flag in the process', () => {
  test('is a doubt, and the progress tells of the restarts', async () => {
    const restarts = []
    const result = await buy(
      'remembers',
      {},
      {},
      { onProgress: (now) => restarts.push(now.restarts) },
    )
    expect(result).toMatchObject(undecided('process-state'))
    expect(restarts.at(-1)).toBe(result.starts - 2)
  })

  test('hides no race', async () => {
    expect(await buy('remembers-racily')).toMatchObject(violated)
  })

  test('ends the search at once if restarts would take too long', async () => {
    const result = await buy('remembers-racily', {}, { startMs: 15_000 })
    expect(result).toMatchObject({ starts: 4, doubts: [{ code: 'process-state' }] })
  })

  test('does not matter with `restart`', async () => {
    expect(await buy('remembers', { restart: true })).toMatchObject(nothingFound)
  })

  test('the time limit covers the starts and the serial runs', async () => {
    const result = await buy(
      'remembers',
      { restart: true, timeLimitMs: 60_000 },
      { startMs: 5_000 },
    )
    expect(result).toMatchObject({ doubts: [{ code: 'time-limit' }], coverage: { schedules: 0 } })
    expect(result.elapsedMs).toBeLessThan(66_000)
  })
})

describe('a worker', () => {
  const counted = { requests: two('counted'), invariant: exactly(2) }
  // Their paths are alike but for the digits, so both requests come by the same points.
  const numbered = { requests: ['POST /counted/1', 'POST /counted/2'], invariant: exactly(1) }
  const single = { requests: one('send'), invariant: exactly(1) }
  const early = { requests: one('early'), invariant: allDone }
  const found = (type) => ({ ...violated, doubts: [], finding: { type, queue: 'jobs' } })

  test.each([
    ['a race after the responses', 'thread racy', { ...counted, invariant: atMostOne }, violated],
    [
      "a race after the responses, with the statement of the start's seed",
      'thread racy',
      { ...counted, invariant: atMostOne, timer: 'seed' },
      violated,
    ],
    [
      'a race after the responses, with one late write',
      'thread racy-and-late',
      { invariant: 'select stock >= 0 from item' },
      { ...violated, doubts: [] },
    ],
    [
      'a late write where work may also end',
      'thread first-and-late',
      numbered,
      { ...nothingFound, coverage: { background: [] } },
    ],
    [
      'a late write after a reply that is always new',
      'thread stamped-and-late',
      numbered,
      nothingFound,
    ],
    [
      'work that a crashed replica has left',
      'thread atomic',
      { ...counted, invariant: atMostOne, faults: ['crash'], bound: 1 },
      nothingFound,
    ],
    [
      'work after the response to setup',
      'thread insert',
      { setup: one('send'), requests: two('insert'), invariant: exactly(3) },
      nothingFound,
    ],
    ["a race between a list's consumers", 'list racy', { invariant: atMostOne }, violated],
    ["a list's consumers without a race", 'list atomic', { invariant: atMostOne }, nothingFound],
    [
      'a race between the pollers of a list',
      'polled-list racy',
      { invariant: atMostOne },
      violated,
    ],
    ['a job that overtakes its row', 'list finish', early, violated],
    [
      'a job that follows its row',
      'list finish',
      { requests: two('late'), bound: 1 },
      nothingFound,
    ],
    [
      'one request whose last step hands over its job',
      'list finish',
      { ...early, requests: one('late') },
      nothingFound,
    ],
    [
      'a poller on the shared connection',
      'polled-list marked',
      { invariant: exactly(2), bound: 1 },
      { ...nothingFound, coverage: { background: [] } },
    ],
    [
      'a worker that needs a replica of its own',
      'list marked',
      { ...single, requests: one('counted') },
      { ...nothingFound, coverage: { replicas: 2 } },
    ],
    [
      'such a worker in a file that fixes the replicas',
      'list marked',
      { ...counted, replicas: 1, bound: 1 },
      undecided('shared-connection'),
    ],
    [
      'a request that waits for its worker',
      'list insert',
      { requests: two('waits'), bound: 0 },
      nothingFound,
    ],
    [
      'the jobs of setup and after',
      'list insert',
      { setup: ['POST /send/1'], after: ['POST /send/2'], invariant: exactly(4), bound: 0 },
      nothingFound,
    ],
    ['a message that is requeued until its row is there', 'broker insist', early, nothingFound],
    [
      'a listener that succeeds at its eighth attempt',
      'broker fails-often',
      { invariant: exactly(2), replicas: 1, bound: 0 },
      nothingFound,
    ],
    ['a message that is requeued for ever', 'broker poison', single, found('endless-requeue')],
    ['a redelivery', 'broker insert', { ...single, faults: ['redeliver'] }, violated],
    [
      'a redelivery that is recognized',
      'broker once',
      { ...single, faults: ['redeliver'], replicas: 2 },
      nothingFound,
    ],
    [
      'a crash before the acknowledgement',
      'broker insert',
      { ...single, invariant: atMostOne, faults: ['crash'] },
      { ...violated, finding: { fault: 'crash' } },
    ],
  ])('%s', async (_, worker, file, expected) => {
    expect(await search({ worker, ...file })).toMatchObject(expected)
  })

  test('a response that differs does not hide wrong data', async () => {
    const requests = [...one('double-click'), ...one('double-click')]
    const typesOf = async (worker) =>
      (await search({ worker, requests })).finding.differences.map(({ type }) => type)
    expect(await typesOf('list checks-first')).toContain('count')
    expect(await typesOf('list once')).toEqual(['response'])
  })
})

describe('a job', () => {
  const invariant = atMostOne
  const seldom = { periodMs: 30_000, firstMs: 0 }

  test.each([
    [
      'a row that two pollers take',
      'outbox insert',
      { requests: one('send'), replicas: 2, job: { claims: false } },
      violated,
    ],
    [
      'a row that one poller claims',
      'outbox insert',
      { requests: one('send'), replicas: 2 },
      nothingFound,
    ],
    ['a race behind a poll that claims its rows', 'claimed-outbox racy', {}, violated],
    [
      'such a poll without a race, beside transactions',
      'claimed-outbox atomic',
      { requests: two('atomically'), bound: 1 },
      nothingFound,
    ],
    [
      'a count of attempts',
      'counting-outbox once',
      { requests: one('send'), replicas: 2, invariant: undefined },
      undecided('unclear-outbox'),
    ],
    ['a race behind an outbox', 'outbox racy', {}, violated],
    ['a race behind a short delay', 'outbox racy', { job: { delayMs: 500 } }, violated],
    ['a race behind a sorted set', 'sorted-set racy', {}, violated],
    ['a sorted set without a race', 'sorted-set atomic', {}, nothingFound],
    [
      'a row that is due in half an hour',
      'outbox racy',
      { job: { delayMs: halfHourMs } },
      undecided('pending-work'),
    ],
    [
      'a member that is due in half an hour',
      'sorted-set racy',
      { job: { delayMs: halfHourMs } },
      undecided('pending-work'),
    ],
    [
      'a delayed row of setup that a request takes away',
      'outbox racy',
      {
        job: { delayMs: halfHourMs },
        setup: one('send'),
        requests: two('withdraws'),
        invariant: exactly(2),
      },
      undecided('pending-work'),
    ],
    ['a relay that runs seldom', 'outbox racy', { job: seldom }, undecided('pending-work')],
    [
      'a list that is polled seldom',
      'polled-list racy',
      { job: seldom },
      undecided('pending-work'),
    ],
    [
      'a relay that has never run',
      'outbox racy',
      { job: { periodMs: 600_000 } },
      undecided('invariant-unreached'),
    ],
    [
      'a slow relay whose table is ignored',
      'outbox finish',
      { job: seldom, ignore: ['outbox'], requests: two('late'), invariant: exactly(2) },
      nothingFound,
    ],
  ])('%s', async (_, worker, file, expected) => {
    expect(await search({ worker, invariant, ...file })).toMatchObject(expected)
  })
})

describe('a saved plan', () => {
  const shape = 'select stock from item'
  const preemption = (actor) => ({
    after: { actor, shape, occurrence: 1 },
    actor: actor + 1,
    shape,
  })
  const feeding = {
    after: { actor: 0, shape: 'LPUSH jobs', occurrence: 1 },
    actor: 2,
    shape: 'LPUSH checked',
  }
  const claim = 'delete from outbox where buyer = ?'

  test.each([
    ['0.4, which has no deliveries', { worker: 'list racy' }, [preemption(2)]],
    [
      '0.4, in which a worker feeds another queue',
      { worker: 'two-lists racy' },
      [feeding, preemption(3)],
    ],
    [
      '0.5, which has no polls',
      { worker: 'outbox racy', job: { claims: false } },
      [{ after: { actor: 2, shape, occurrence: 1 }, actor: 3, shape: claim }],
    ],
  ])('of %s, fails again', async (_, file, replay) => {
    const result = await search({ ...file, invariant: atMostOne }, {}, { replay })
    expect(result).toMatchObject({ ...violated, doubts: [] })
  })
})
