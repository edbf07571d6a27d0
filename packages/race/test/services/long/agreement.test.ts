import { hasServer } from '@lockstep/servers'
import { describe, test } from 'vitest'
import { one, two } from '../../model/habits.ts'
import { expectAgreement } from '../agreement.ts'
import { atMostOne, hasRabbitmq, hasStores } from '../queue.ts'

const invariant = atMostOne
const sale = (carrier, guard, scope, write, rest) => ({
  design: { carrier, guard, scope, write },
  ...rest,
})
const hasServers = hasStores() && hasRabbitmq()

describe.skipIf(!hasServers)('the model agrees with the real servers', () => {
  test.each([
    [
      'a row lock',
      sale('request', 'row-lock', 'within', 'blind', { filterReads: 2 }),
      'nothing-found',
    ],
    ['an unlock before the commit', sale('request', 'spin-lock', 'around', 'blind'), 'violated'],
    [
      'a spin lock beside a poller',
      { requests: two('locked'), invariant, timer: 'poller' },
      'nothing-found',
    ],
    [
      'a watchdog in a pause',
      { requests: two('watchdog'), invariant, faults: ['pause'] },
      'violated',
    ],
    ['work after the responses', sale('thread', 'none', 'none', 'blind'), 'violated'],
    ["a list's consumers", sale('list', 'none', 'none', 'conditional'), 'nothing-found'],
    ['the pollers of a list', { worker: 'polled-list racy', invariant }, 'violated'],
    ['a sorted set', { worker: 'sorted-set atomic', invariant, bound: 1 }, 'nothing-found'],
    [
      'a claimed row',
      { worker: 'outbox insert', invariant, requests: one('send'), replicas: 2 },
      'nothing-found',
    ],
    [
      'an outbox before a broker',
      sale('outbox-to-broker', 'none', 'none', 'conditional', { file: { bound: 1 } }),
      'nothing-found',
    ],
    ['a thread pool', sale('thread-pool', 'none', 'none', 'blind'), 'undecided'],
    [
      'a timeout beside the key of a login',
      {
        design: { delay: 'message', second: 'order', write: 'conditional', expires: true },
        hasInvariant: false,
        hasLogin: true,
      },
      'nothing-found',
    ],
  ])('on %s', (_, service, verdict) => expectAgreement(service, verdict))
})

// Each asks the server a job's own query.
describe.skipIf(!hasServer('mariadb') || !hasServer('redis'))(
  'the model agrees with MariaDB or MySQL',
  () => {
    test.each([
      ['a race behind an outbox', { worker: 'outbox racy', invariant }, 'violated'],
      [
        'a row that is due in half an hour',
        { worker: 'outbox racy', invariant, job: { delayMs: 1_800_000 }, bound: 0 },
        'undecided',
      ],
    ])('on %s', (_, service, verdict) => expectAgreement(service, verdict))
  },
)
