import { Transactions } from '@lockstep/framework/transactions'
import * as traceContext from '@opentelemetry/api'
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from '@opentelemetry/sdk-trace-node'
import { afterAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { Coordinator, Saga, Sagas } from '../../src/index.ts'
import { callService, Service } from '../../src/services/index.ts'
import { GlobalTransactionManager } from '../../src/transaction-manager.ts'
import { handlerOf, Network, secret } from '../across/network.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'
import { SagaDisk } from '../saga/memory-saga-store.ts'

const exporter = new InMemorySpanExporter()
const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] })
provider.register()
const tracer = provider.getTracer('test')
beforeEach(() => exporter.reset())
afterAll(() => provider.shutdown())

/** A line for each span that has ended: its parent, its name, its attributes, and its error. */
function spans(): readonly string[] {
  const all = exporter.getFinishedSpans()
  return all.map(({ name, attributes, parentSpanContext, status }) => {
    const parent = all.find((one) => one.spanContext().spanId === parentSpanContext?.spanId)
    const words = [
      parent?.name,
      '>',
      name,
      ...Object.values(attributes),
      status.message !== undefined && 'failed',
    ]
    return words.filter(Boolean).map(String).join(' ').replaceAll('lockstep.tx.', '')
  })
}

/** Runs a transaction in which one participant refuses a request once. */
async function run(refused: string): Promise<void> {
  const refusals = new Set([refused])
  const before = (request: string): void => {
    if (refusals.delete(request)) throw new Error('no')
  }
  const resources = { a: new MemoryResource(), b: new MemoryResource({ before }) }
  const coordinator = await Coordinator.open({
    name: 'test',
    resources,
    log: new MemoryLog(),
    tracer,
  })
  onTestFinished(() => coordinator.close())
  const running = coordinator.run(async (global) => {
    for (const name of ['a', 'b'] as const) (await global.on(name)).write()
    tracer.startSpan('work').end()
  })
  await running.catch(() => undefined)
  await coordinator.recover()
}

test('the work and the phases are children of the transaction, and recovery names it', async () => {
  await run('finish with commit')
  expect(spans().toSorted()).toEqual([
    '> recover lockstep/test/life1/1 b commit',
    '> transaction lockstep/test/life1/1 xa',
    'transaction > commit a',
    'transaction > commit b _OTHER failed',
    'transaction > decide',
    'transaction > prepare',
    'transaction > work',
  ])
})

test('the span of a transaction that failed has the code of its error', async () => {
  await run('prepare')
  expect(spans()).toEqual([
    'transaction > work',
    'transaction > prepare rolled-back failed',
    'transaction > rollback',
    '> transaction lockstep/test/life1/1 xa rolled-back failed',
  ])
})

test('steps and their undoing are children of the saga', async () => {
  const trip = Saga.named<null>('trip').step('hotel', {
    run: () => Promise.reject(new Error('no room')),
    undo: () => Promise.resolve(),
  })
  const sagas = new Sagas({ name: 'test', sagas: [trip], store: new SagaDisk().open(), tracer })
  await expect(sagas.run(trip, null)).rejects.toThrow('no room')
  await sagas.close()
  expect(spans()).toEqual([
    'saga > step hotel _OTHER failed',
    'saga > undo hotel',
    '> saga lockstep/test/life1/1 trip rolled-back failed',
  ])
})

test('each of several concurrent purchases is one trace, although they share phase-two requests', async () => {
  const network = new Network()
  const before = (request: string): void => {
    if (request === 'finish with commit') tracer.startSpan('confirm').end()
  }
  const db = new MemoryResource({ before })
  const stock = new Service({
    name: 'stock',
    resources: { db },
    secrets: { shop: secret },
    tracer,
    traceContext,
  })
  const handle = handlerOf(stock, async (joined, { item }) => {
    if (item === 'tea') throw Object.assign(new Error('no tea'), { code: 'sold-out' })
    ;(await joined.on('db')).write()
  })
  // As in another process, only the request tells of the trace.
  network.add('stock', (request) =>
    traceContext.context.with(traceContext.ROOT_CONTEXT, () => handle(request)),
  )
  const resources = { stock: network.remote('stock', { traceContext }) }
  await using coordinator = await Coordinator.open({
    name: 'shop',
    resources,
    log: new MemoryLog(),
    recoverEveryMs: 1e6,
    tracer,
  })
  const transactions = new Transactions(new GlobalTransactionManager(coordinator))
  const buy = async (item: string): Promise<void> => {
    tracer.startSpan('work').end()
    transactions.afterCompletion(() => tracer.startSpan('hook').end())
    await callService(await transactions.current().on('stock'), '/take', { item })
  }
  await Promise.allSettled(
    ['tea', 'cup', 'pot', 'jug'].map((item) => transactions.run(() => buy(item))),
  )

  const traces = Map.groupBy(exporter.getFinishedSpans(), (span) => span.spanContext().traceId)
  const names = Array.from(traces.values(), (trace) =>
    trace
      .map(({ name }) => name.replace('lockstep.tx.', ''))
      .toSorted()
      .join(' '),
  )
  const sold = 'commit confirm decide hook join phase-two prepare transaction work'
  expect(names).toEqual(['hook join rollback transaction work', sold, sold, sold])
  expect(spans()).toContain('transaction > join lockstep/shop/life1/1 xa stock sold-out failed')
})
