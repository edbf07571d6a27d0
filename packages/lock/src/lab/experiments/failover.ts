import { evenly } from '@lockstep/sim'
import { booking, type LockExperiment, type LockScenario, readable, source } from './steady.ts'

/** Redis is slow to reach its replica, and crashes. A server with the data of the replica takes over. */
const failover: LockScenario = {
  ...readable,
  config: { workMs: 250, ttlMs: 800, hasReplica: true, waitsForReplica: false },
  work: { script: [booking(0, 300, 'n1'), booking(1, 500, 'n2')], timeoutMs: 3_000 },
  faults: [
    { at: 200, do: 'slow', from: 'redis', to: 'replica', by: 100, for: 1_000 },
    { at: 380, do: 'swap-disk', node: 'redis', from: 'replica', for: 40 },
  ],
}

const knobs = [
  { id: 'crash', path: 'faults.1.at', values: evenly(260, 500, 20) },
  { id: 'wait', path: 'config.waitsForReplica', values: [false, true] },
]

const lost: LockExperiment = {
  id: 'lock-failover',
  chapter: 'failover',
  pictures: ['lanes'],
  cast: ['n1', 'redis', 'replica', 'n2'],
  code: source('redis/redis-lock-store.ts##replicated'),
  knobs,
  minutes: 3,
  after: ['lock-redis-forgets'],
  compare: ['lock-failover-waits'],
  steps: [
    { id: 'start', look: ['redis', 'replica'] },
    { id: 'lock', when: { mark: 'has the lock', node: 'n1' }, look: ['n1', 'redis>replica'] },
    { id: 'crash', when: { kind: 'crash', node: 'redis' }, look: ['redis', 'replica'] },
    {
      id: 'over',
      when: { kind: 'start', node: 'redis' },
      look: ['redis'],
      ask: { choices: ['n1', 'nobody'], right: 'nobody' },
    },
    { id: 'second', when: { mark: 'has the lock', node: 'n2' }, look: ['n1', 'n2'] },
    { id: 'verdict', when: { kind: 'send', node: 'n2', name: 'Write' }, look: ['verdict'] },
  ],
  scenario: failover,
  expect: { is: 'violated', by: 'one holder' },
}

const waits: LockExperiment = {
  id: 'lock-failover-waits',
  chapter: 'failover',
  pictures: ['lanes'],
  cast: ['n1', 'redis', 'replica', 'n2'],
  code: source('redis/redis-lock-store.ts##replicated'),
  knobs,
  minutes: 2,
  after: ['lock-failover'],
  compare: ['lock-failover'],
  steps: [
    { id: 'wait', when: { kind: 'send', node: 'n1', name: 'Wait' }, look: ['n1', 'redis'] },
    { id: 'crash', when: { kind: 'crash', node: 'redis' }, look: ['redis', 'n1'] },
    { id: 'second', when: { mark: 'has the lock', node: 'n2' }, look: ['n2'] },
    { id: 'end', when: { kind: 'ok', node: 'c2' }, look: ['verdict'] },
  ],
  scenario: { ...failover, config: { ...failover.config, waitsForReplica: true } },
  expect: { is: 'holds' },
}

/** A replica takes over from its Redis. */
export const failoverExperiments: readonly LockExperiment[] = [lost, waits]
