import { RecordingObserver } from '@lockstep/testing/recording-observer'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect, onTestFinished, test } from 'vitest'
import { Coordinator, TxError } from '../../src/index.ts'
import { GlobalTransactionManager } from '../../src/transaction-manager.ts'
import { type Behaviour, MemoryLog, MemoryResource } from '../memory-resource.ts'

const transaction = 'lockstep/shop/life1/1'
const named = { transaction, message: expect.stringContaining(transaction) }
const coded = (code: string) => Object.assign(new Error('no'), { code })

async function opened(before: Behaviour['before'] = () => undefined) {
  const [time, observer] = [new VirtualTime(), new RecordingObserver()]
  const resources = { a: new MemoryResource(), b: new MemoryResource({ before }) }
  const options = { name: 'shop', resources, log: new MemoryLog(), clock: time, observer }
  const coordinator = await Coordinator.open(options)
  onTestFinished(() => coordinator.close())
  const write = (...names: readonly ('a' | 'b')[]) =>
    coordinator.run(async (both) => {
      for (const name of names) (await both.on(name)).write()
    })
  return { time, observer, coordinator, write }
}

const failingAt = (failed: string, error: unknown) => (request: string) => {
  if (request === failed) throw error
}

test.each([
  ['begin', coded('ECONNREFUSED'), 'unavailable'],
  ['begin', new Error('timeout exceeded when trying to connect'), 'unavailable'],
  ['begin', coded('28P01'), 'invalid'],
  ['begin', coded('53300'), 'exhausted'],
  ['changes', coded('57P01'), 'unavailable'],
  ['prepare', new Error('Connection terminated unexpectedly'), 'unavailable'],
  ['prepare', coded('PROTOCOL_CONNECTION_LOST'), 'unavailable'],
  ['prepare', new Error('wrapped', { cause: coded('EPIPE') }), 'unavailable'],
  ['prepare', coded('40P01'), 'conflict'],
  ['prepare', coded('23505'), 'conflict'],
  ['prepare', coded('ER_LOCK_WAIT_TIMEOUT'), 'timeout'],
  ['commit', coded('ECONNRESET'), 'unavailable'],
  ['commit', coded('40001'), 'conflict'],
])('a failure at %s with %o has the kind %s', async (request, cause, kind) => {
  const { write } = await opened(failingAt(request, cause))
  const running = request === 'commit' ? write('b') : write('a', 'b')
  await expect(running).rejects.toMatchObject({ code: 'rolled-back', kind, cause, ...named })
})

test('transactions that share the error of a check each name their own id', async () => {
  const { write } = await opened(failingAt('begin', new TxError('invalid-option', 'too old')))
  const errors = await Promise.all(
    [write('b'), write('b')].map((one) => one.catch((error) => error)),
  )
  expect(errors).toMatchObject([
    { code: 'invalid-option', ...named },
    { code: 'invalid-option', transaction: 'lockstep/shop/life1/2' },
  ])
})

test('a timeout and the error of a resource name the transaction', async () => {
  const { coordinator, time } = await opened()
  const late = coordinator.run(() => new Promise(() => undefined)).catch((error) => error)
  await time.run(60_000)
  expect(await late).toMatchObject({ kind: 'timeout', ...named })
  const locked = coordinator.run(() => Promise.reject(new TxError('row-locked', 'locked')))
  await expect(locked).rejects.toMatchObject({ transaction: 'lockstep/shop/life1/2' })
})

test("the work's own error stays as it is, and the observer learns its id, also through a manager", async () => {
  const { coordinator, observer } = await opened()
  const manager = new GlobalTransactionManager(coordinator)
  const error = Object.freeze(coded('40P01'))
  await manager.rollback(await manager.begin(), error)
  await expect(coordinator.run(() => Promise.reject(error))).rejects.toBe(error)
  expect(observer.events).toMatchObject([
    { name: 'rolled-back', transaction, error },
    { name: 'rolled-back', error },
  ])
})

test('a resource that is down for ten minutes after the decision logs a few lines', async () => {
  let isDown = true
  const { time, observer, write } = await opened((request) => {
    if (isDown && /^(prepared|finish)/.test(request)) throw coded('ECONNREFUSED')
  })
  await write('a', 'b')
  await time.run(600_000)
  isDown = false
  await time.run(1_000)
  expect(observer.logged.toSorted()).toEqual([
    'commit-deferred',
    'recovered',
    ...Array(4).fill('recovery-failed'),
    'recovery-resumed',
  ])
})
