import { once } from 'node:events'
import { createServer } from 'node:http'
import { hasServer } from '@lockstep/servers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { nothingFound, outline, undecided, violated } from '../../outcomes.ts'
import { book } from '../booking.ts'

const onceEach = 'select count(*) = count(distinct guest) from bookings'
const alone = (route) => ({ requests: [`POST /${route}/1`], invariant: onceEach })

describe.skipIf(!hasServer('mariadb') || !hasServer('redis'))('on MariaDB or MySQL', () => {
  test.each([
    ['a spin lock beside a poller', 'locked', { background: 'poller' }, nothingFound],
    [
      'a slow first request beside a poller',
      'starts-slowly',
      { background: 'poller' },
      nothingFound,
    ],
    ['a lock that is ignored after four attempts', 'gives-up', {}, violated],
    ["a poller that sends a request's statement", 'racy', { background: 'same-poller' }, violated],
    [
      'a rare timer whose first round came with the start',
      'meets-timer',
      { background: 'sweep' },
      nothingFound,
    ],
    [
      'a rare timer that fires while a response is watched',
      'precedes-timer',
      { background: 'sweep' },
      { ...nothingFound, coverage: { background: [expect.stringContaining('free < ?')] } },
    ],
    [
      'a wait for a lock that times out in a pause',
      'times-out',
      { faults: ['pause'], pauseMs: 1_500 },
      violated,
    ],
    ['a stored procedure', 'procedure', {}, undecided('procedure')],
    ['a watchdog', 'watchdog', {}, nothingFound],
    [
      'a watchdog that outlives its request',
      'leaves-watchdog',
      {},
      { ...nothingFound, coverage: { background: [expect.stringContaining('EVAL')] } },
    ],
    ['a watchdog in a pause', 'watchdog', { faults: ['pause'] }, violated],
    ['an unlock in parallel with the write', 'unlocks-early', {}, violated],
    ['a sleep between read and write', 'sleeps', {}, violated],
    ['a monitor on two replicas', 'synchronized', {}, violated],
    ['a monitor in one process', 'synchronized', { replicas: 1 }, nothingFound],
    ['no monitor in one process', 'racy', { replicas: 1 }, violated],
    [
      'one Redis connection for two requests',
      'locked',
      { replicas: 1, bound: 1 },
      undecided('shared-connection'),
    ],
    ['a lease without a TTL, in a pause', 'lease', { faults: ['pause'] }, violated],
    ['a race after the responses', 'afterwards', {}, violated],
    [
      "a race after the responses, with the statement of the start's seed",
      'afterwards',
      { background: 'seed' },
      violated,
    ],
    ['a late write that only a conflict causes', 'compensates-late', {}, violated],
    ['a flag in the process', 'remembers', {}, undecided('process-state')],
    ['a flag in a process that restarts', 'remembers', { restart: true }, nothingFound],
    ['a route that does not exist', 'missing', {}, undecided('never-succeeds')],
    [
      'an invariant that gives NULL',
      'racy',
      { invariant: 'select max(note) = 1 from audit' },
      undecided('invariant-unknown'),
    ],
    [
      'a lock that a crash leaves for ever',
      'never-expires',
      { faults: ['crash'], requestTimeoutMs: 2_000 },
      undecided('stuck'),
    ],
    [
      'a crash that the restart repairs',
      'atomic',
      { faults: ['crash'], background: 'recovery', bound: 1 },
      { ...nothingFound, coverage: { repaired: 2 } },
    ],
    ['a retry that books twice', '', { ...alone('insert'), faults: ['retry'] }, violated],
    [
      'a retry that is refused',
      '',
      { ...alone('transactional'), faults: ['retry', 'crash'] },
      nothingFound,
    ],
    ['one request and no fault', '', alone('racy'), undecided('nothing-to-order')],
    ["a race between a queue's consumers", 'enqueues', { background: 'racy-consumer' }, violated],
    [
      "a queue's consumers without a race",
      'enqueues',
      { background: 'atomic-consumer' },
      nothingFound,
    ],
    [
      'a job that two pollers take',
      'outbox',
      { background: 'racy-relay', invariant: onceEach },
      violated,
    ],
    [
      'a job that one poller claims',
      'outbox',
      { background: 'claiming-relay', invariant: onceEach, bound: 0 },
      nothingFound,
    ],
  ])('%s', async (_, route, file, expected) => {
    expect(await book(route, file)).toMatchObject(expected)
  })

  test.each([
    ['invariant', 'select (select count(*) from jobs) = (select count(*) from bookings)'],
    ['not-serial', undefined],
  ])('a read that arrives before or after its commit is found as %s', async (type, invariant) => {
    const result = await book('reads-beside-commit', { invariant })
    expect(result).toMatchObject({ ...violated, doubts: [], finding: { type, replaysFailed: 2 } })
  })

  test('a call past the proxies makes it undecided, unless the file names the port', async () => {
    const payment = createServer((_, response) => response.end()).listen(0, '127.0.0.1')
    onTestFinished(() => void payment.close())
    await once(payment, 'listening')
    const { port } = payment.address()
    const env = { PAYMENT_URL: `http://127.0.0.1:${port}` }
    expect(await book('calls-out', { env })).toMatchObject(undecided('unseen-traffic'))
    expect(await book('calls-out', { env, otherPorts: [port] })).toMatchObject(nothingFound)
  })

  test('a replay repeats the steps, waits before one, and is undecided on other code', async () => {
    const file = { faults: ['expire'] }
    const { plan, steps } = (await book('locked', file)).finding
    const seen = []
    const breakpoint = { step: 4, wait: async (before) => void seen.push(outline(before)) }
    const again = await book('locked', file, { replay: plan, breakpoint })
    expect(outline(again.finding.steps)).toEqual(outline(steps))
    expect(seen).toEqual([['A SET', 'A select', 'A expire']])
    expect(await book('atomic', file, { replay: plan })).toMatchObject(undecided('left-plan'))
  })
})
