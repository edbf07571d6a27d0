import { DatabaseSync } from 'node:sqlite'
import { RecordingObserver } from '@lockstep/testing/recording-observer'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect, test } from 'vitest'
import { Outbox, Saga, Sagas } from '../../src/index.ts'
import { SqlSagas } from '../../src/sql-sagas/index.ts'
import { SagaDisk } from './memory-saga-store.ts'

function worldOf() {
  const [time, observer] = [new VirtualTime(), new RecordingObserver()]
  const server = { isDown: false }
  const ask = async (): Promise<void> => {
    if (server.isDown) throw Object.assign(new Error('down'), { code: 'ECONNREFUSED' })
  }
  /** Resolves with the names that were logged, once each. */
  const outage = async (during: () => unknown = () => undefined) => {
    server.isDown = true
    during()
    await time.run(100_000)
    server.isDown = false
    await time.run(100_000)
    return [...new Set(observer.logged)]
  }
  return { time, observer, server, ask, outage, options: { clock: time, observer } }
}

test('sagas that wait for one system report one outage', async () => {
  const { observer, ask, outage, options } = worldOf()
  const trip = Saga.named('trip').step('hotel', { run: ask, undo: ask })
  const engine = new Sagas({
    name: 'shop',
    sagas: [trip],
    store: new SagaDisk().open(),
    ...options,
  })
  const start = () =>
    Array.from({ length: 10 }, () => engine.run(trip, null).catch(() => undefined))
  expect(await outage(start)).toEqual([
    'compensating',
    'step-failed',
    'step-resumed',
    'compensated',
  ])
  expect(observer.logged.filter((name) => name.startsWith('step')).length).toBeLessThan(5)
})

test('a saga whose step finds its server down is unavailable', async () => {
  const { server, ask, options } = worldOf()
  const trip = Saga.named('trip').step('hotel', { run: ask })
  const engine = new Sagas({
    name: 'shop',
    sagas: [trip],
    store: new SagaDisk().open(),
    ...options,
  })
  server.isDown = true
  await expect(engine.run(trip, null)).rejects.toMatchObject({
    code: 'rolled-back',
    kind: 'unavailable',
  })
})

test('a log that fails while no caller waits stops the engine, and says so', async () => {
  const { time, observer, server, ask, options } = worldOf()
  const trip = Saga.named('trip').step('hotel', { run: () => time.sleep(1_000) })
  const disk = new SagaDisk()
  void new Sagas({ name: 'shop', sagas: [trip], store: disk.open(), clock: time }).run(trip, null)
  await time.run(0)
  const store = disk.open((write) => ask().then(write))
  const engine = new Sagas({ name: 'shop', sagas: [trip], store, ...options })
  server.isDown = true
  await time.run(2_000)
  expect(observer.logged).toEqual(['stopped'])
  await expect(engine.run(trip, null)).rejects.toThrow(/down.*restart/)
})

test('SqlSagas go on after an outage of ten leases, and report its start and its end', async () => {
  const { time, observer, ask, outage, options } = worldOf()
  const client = new DatabaseSync(':memory:')
  const query = async (sql: string, values: readonly string[] = []) => {
    await ask()
    const rows = client.prepare(sql).all(...values)
    return { rows, insertId: '', changed: client.prepare('select changes() as n').get()?.['n'] }
  }
  const trip = Saga.named('trip').step('hotel', { run: () => time.sleep(1_000) })
  const database = { dialect: 'sqlite', query } as never
  const engine = await SqlSagas.open({ name: 'shop', sagas: [trip], database, ...options })
  await engine.start(trip, null, { id: 'one', timeoutMs: 1e6 })
  await time.run(0)
  expect(await outage()).toEqual(['store-failed', 'store-resumed'])
  expect(observer.logged).toHaveLength(4)
  expect(await engine.status('one')).toMatchObject({ state: 'done' })
})

test('a relay goes on after an outage of its broker, and reports its start and its end', async () => {
  const { observer, ask, outage, options } = worldOf()
  const outbox = new Outbox(new DatabaseSync(':memory:'))
  await outbox.create()
  await outbox.transaction(1_000, (_, send) => send({ id: 'one', topic: 'sales', body: 1 }))
  const { signal } = new AbortController()
  const relay = () => outbox.relay({ publish: ask, signal, ...options })
  expect(await outage(relay)).toEqual(['relay-failed', 'relay-resumed'])
  expect(observer.events[0]).toMatchObject({ resource: 'sales', messageId: 'one' })
  expect(observer.events).toContainEqual(expect.objectContaining({ name: 'published', count: 1 }))
})
