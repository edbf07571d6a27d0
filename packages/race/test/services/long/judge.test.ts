import { hasServer } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { race } from '../../../src/index.ts'
import { nothingFound, undecided } from '../../outcomes.ts'

const found = (type, ...differences) => ({
  verdict: 'violated',
  finding: {
    type,
    differences: expect.arrayContaining(differences.map((one) => expect.objectContaining(one))),
  },
})
const failed = found('failed-request')
const differs = (difference) => found('not-serial', difference)
const onlyUnordered = {
  verdict: 'undecided',
  doubts: expect.toSatisfy(
    (doubts) =>
      doubts[0].code === 'unordered-write' &&
      doubts.every(({ code }) => code !== 'no-effect' && code !== 'process-state'),
  ),
}
const refusal = { unless: { code: 0 } }
const invariant = 'select views <= 2 from topic'
const crash = { faults: ['crash'] }
const expire = { faults: ['expire'] }

describe.skipIf(!hasServer('mariadb') || !hasServer('redis'))(
  'the judge, on MariaDB or MySQL',
  () => {
    test.each([
      ['a deadlock that a handler answers with 200', 'answers-busy', { refusal }, failed],
      ['the same, without a described refusal', 'answers-busy', {}, failed],
      ['a hidden deadlock', 'hides-deadlock', { invariant }, failed],
      ['a tolerated deadlock', 'answers-busy', { tolerate: ['deadlock'] }, nothingFound],
      [
        'a tolerated deadlock that loses a visit',
        'hides-deadlock',
        { tolerate: ['deadlock'] },
        differs({ name: 'visit' }),
      ],
      ['a deadlock on a gap', 'locks-gap', {}, failed],
      [
        'different values of a unique key, which earlier runs had too',
        'fills-cart',
        {},
        nothingFound,
      ],
      ['a retried deadlock', 'retries', {}, nothingFound],
      ['a duplicate key', 'register', { tolerate: ['deadlock'] }, failed],
      ['a tolerated duplicate key', 'register', { tolerate: ['duplicate-key'] }, nothingFound],
      ['a duplicate key that becomes the usual refusal', 'refuses-duplicate', {}, nothingFound],
      [
        'wrong data after a failed request',
        'fails-then-loses',
        {},
        differs({ row: 'id=1', found: 'views=1' }),
      ],
      [
        'an exception that a handler answers with 200',
        'throws-in-handler',
        { refusal },
        undecided('unclear-response'),
      ],
      ['the same answer to a lock that is taken', 'tries-lock', { refusal }, nothingFound],
      [
        'stock that a crash loses',
        'takes-stock',
        { ...crash, keys: ['SET stock 5'] },
        differs({ name: 'stock' }),
      ],
      ['an id that a crash skips', 'draws-id', crash, undecided('unclear-key')],
      ['a lock that is left for ever', 'leaks-lock', {}, differs({ serial: ['nil'] })],
      [
        'two keys from different orders',
        'sets-two-keys',
        {},
        differs({ order: expect.any(Array) }),
      ],
      ['a renewal that loses an hour', 'renews', {}, differs({ row: "name='张三'" })],
      ['an atomic renewal', 'renews-atomically', {}, nothingFound],
      ['a lost update of a random amount', 'draws-prize', {}, undecided('uncompared')],
      ['a limiter before a lock', 'limits', { faults: ['expire', 'crash'] }, nothingFound],
      ['a limiter whose next window admits a request', 'limits-to-one', expire, nothingFound],
      ['a limiter with a key for each second', 'limits-by-second', expire, nothingFound],
      ['a sliding window and sessions', 'slides-window', expire, nothingFound],
      ['a limiter that loses its TTL', 'loses-ttl', expire, differs({ type: 'ttl' })],
      [
        'a stale cache',
        '',
        { requests: ['GET /reads', 'POST /evicts'] },
        differs({ name: 'cache' }),
      ],
      ['a job, with an invariant', 'counts', { timers: 'flush', invariant }, onlyUnordered],
      ['a job, without one', 'counts', { timers: 'flush' }, onlyUnordered],
      [
        'a heartbeat',
        'visit',
        { timers: 'heartbeat' },
        { ...nothingFound, coverage: { excused: [{ name: 'lease', reason: 'heartbeat' }] } },
      ],
      ['a watchdog that ticks in one serial run', 'meets-watchdog', {}, nothingFound],
    ])('%s', async (_, route, { timers = '', ...file }, expected) => {
      const result = await race(
        {
          directory: import.meta.dirname,
          start: `"${process.execPath}" judge-service.ts ${timers}`,
          schema: 'judge.sql',
          requests: [`POST /${route}/1`, `POST /${route}/2`],
          settleMs: 500,
          bound: 1,
          ...file,
        },
        { replays: 2 },
      )
      expect(result).toMatchObject(expected)
    })
  },
)
