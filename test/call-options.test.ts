/** A misspelt option of a call is ignored with one warning. A process warns once of a name, so each case has its own. */
import { readHistory } from '@lockstep/check/files'
import { component } from '@lockstep/framework/ioc'
import { Snowflake, UuidV7 } from '@lockstep/idgen'
import { memoryLocks, usingAll } from '@lockstep/lock'
import { raftLab } from '@lockstep/raft/lab'
import { run, swarm } from '@lockstep/sim'
import { warnings } from '@lockstep/testing/warnings'
import { Saga } from '@lockstep/tx'
import { afterAll, expect, test } from 'vitest'

const locks = memoryLocks()
const work = (): Promise<void> => Promise.resolve()
const saga = Saga.named('order').step('pay', { run: work })

afterAll(() => locks.close())

const cases: readonly (readonly [
  given: string,
  meant: string,
  call: (options: object) => unknown,
])[] = [
  ['ttl_ms', 'ttlMs', async (options) => (await locks.acquire('a', options)).release()],
  [
    'maxHolders',
    'holdersMax',
    async (options) => (await locks.tryAcquire('a', options))?.release(),
  ],
  ['wait', 'waitMs', (options) => locks.using('a', options, work)],
  ['withIn', 'within', (options) => usingAll(locks, ['a', 'b'], options, work)],
  ['sginal', 'signal', (options) => new Snowflake({ worker: 1 }).next(options)],
  ['signla', 'signal', (options) => new UuidV7().nextBatch(2, options)],
  ['afetr', 'after', (options) => saga.part('again', saga, { input: work, ...options })],
  ['isLazy', 'lazy', (options) => component(Map, [], options)],
  [
    'maxEvents',
    'eventsMax',
    (options) => readHistory('{:type :invoke, :f :read, :process 0}', options),
  ],
  ['maxRows', 'rowsMax', (options) => run(raftLab, raftLab.scenario, { stepsMax: 1, ...options })],
  [
    'isGuided',
    'guided',
    (options) => swarm(raftLab, raftLab.scenario, { firstSeed: 1, runs: 0, ...options }),
  ],
]

test.each(cases)('%s gets one warning, which names %s', async (given, meant, call) => {
  const warned = warnings()
  await call({ [given]: 5 })
  await call({ [given]: 5 })
  expect(warned).toEqual([expect.stringMatching(`${given} .* ${meant}`)])
})

test('right names, foreign names, and a similar name beside the right one get no warning', async () => {
  const warned = warnings()
  const shared = { ttlMs: 5_000, ttl: 5, waitMs: 10, holdersMax: 2, region: 'east' }
  await locks.using('a', shared, work)
  await (await locks.tryAcquire('a', shared))?.release()
  expect(warned).toEqual([])
})
