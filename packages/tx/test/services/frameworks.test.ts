/** A service joins in each web framework, as the manual shows it, over real sockets. */
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { getRequestListener } from '@hono/node-server'
import { Aspect, autoProxyCreator } from '@lockstep/framework/aop'
import { ApplicationContext, component, existing } from '@lockstep/framework/ioc'
import * as mvc from '@lockstep/framework/mvc'
import { requestListener } from '@lockstep/framework/node'
import { joinCallers } from '@lockstep/framework/services'
import { transactional, transactionAspect, Transactions } from '@lockstep/framework/transactions'
import * as otel from '@opentelemetry/api'
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from '@opentelemetry/sdk-trace-node'
import express from 'express'
import fastify from 'fastify'
import { Hono } from 'hono'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Coordinator, type GlobalTransaction } from '../../src/index.ts'
import {
  remoteService,
  Service,
  ServiceError,
  type ServiceOptions,
} from '../../src/services/index.ts'
import {
  GlobalTransactionManager,
  JoiningTransactionManager,
} from '../../src/transaction-manager.ts'
import { secret } from '../across/network.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'

type Resources = { db: MemoryResource }
type Stock = Service<Resources>
type Sell = (transaction: GlobalTransaction<Resources>) => Promise<object>

const listeners: Readonly<
  Record<string, (stock: Stock, sell: Sell) => RequestListener | Promise<RequestListener>>
> = {
  'node:http': (stock, sell) => (request, response) => {
    const handled =
      request.url === '/lockstep' ? stock.answer(request) : stock.join(request, response, sell)
    handled.then(
      (body) => response.end(JSON.stringify(body)),
      (error: unknown) =>
        response.writeHead(error instanceof ServiceError ? error.status : 500).end(),
    )
  },
  Express: (stock, sell) => {
    const app = express().set('env', 'test')
    // oxlint-disable-next-line oxc/no-async-endpoint-handlers -- Express 5 awaits them
    app.post('/lockstep', express.json(), async (req, res) =>
      res.json(await stock.answer(req.body)),
    )
    // oxlint-disable-next-line oxc/no-async-endpoint-handlers -- Express 5 awaits them
    app.post('/sell', async (req, res) => res.json(await stock.join(req, res, sell)))
    return app
  },
  Fastify: async (stock, sell) => {
    const app = fastify()
    app.post('/lockstep', (request) => stock.answer(request.body))
    app.post('/sell', (request, reply) => stock.join(request.raw, reply.raw, sell))
    await app.ready()
    return (request, response) => app.routing(request, response)
  },
  Hono: (stock, sell) => {
    const app = new Hono()
    app.post('/lockstep', async (c) => c.json(await stock.answer(c.req.raw.body)))
    app.post('/sell', async (c) =>
      c.json(await stock.join(c.req.raw, { setHeader: c.header }, sell)),
    )
    const listener = getRequestListener(app.fetch, { overrideGlobalObjects: false })
    return (request, response) => void listener(request, response)
  },
  '@lockstep/framework': async (stock, sell) => {
    const transactions = new Transactions(new JoiningTransactionManager<Resources>())
    class Shelf {
      async sell(): Promise<object> {
        expect(() => transactions.afterCommit(() => undefined)).toThrow('another process')
        return await sell(transactions.current() as GlobalTransaction<Resources>)
      }
    }
    transactional.on(Shelf, 'sell', {})
    const context = new ApplicationContext({
      imports: [mvc.webMvc, joinCallers(stock, transactions)],
      beans: [
        autoProxyCreator(),
        existing(Aspect, transactionAspect(transactions)),
        component(Shelf),
        mvc.controller(Shelf, [mvc.postMapping('/sell', [], (shelf) => shelf.sell())]),
      ],
    })
    await context.refresh()
    return requestListener(context.getBean(mvc.DispatcherServlet))
  },
}

async function listening(listener: RequestListener): Promise<string> {
  const server = createServer(listener)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

async function shopWith(
  listenerOf: (typeof listeners)[string],
  tracing: Pick<ServiceOptions<Resources>, 'tracer' | 'traceContext'> = {},
) {
  const db = new MemoryResource()
  const shelf = { isEmpty: false }
  const stock = new Service({
    name: 'stock',
    resources: { db },
    secrets: { shop: secret },
    ...tracing,
  })
  const url = await listening(
    await listenerOf(stock, async (transaction) => {
      ;(await transaction.on('db')).write()
      if (shelf.isEmpty) throw new Error('sold out')
      return { sold: 1 }
    }),
  )
  const resources = { stock: remoteService({ name: 'stock', url, secret, ...tracing }) }
  const coordinator = await Coordinator.open({
    name: 'shop',
    resources,
    log: new MemoryLog(),
    ...tracing,
  })
  onTestFinished(() => coordinator.close())
  const transactions = new Transactions(new GlobalTransactionManager(coordinator))
  const buy = async (): Promise<Response | undefined> =>
    (await transactions.current()?.on('stock'))?.fetch('/sell', { method: 'POST' })
  return { url, shelf, coordinator, transactions, buy, ends: () => [...db.ends.values()] }
}

describe.each(Object.entries(listeners))('a service in %s', (_, listenerOf) => {
  test('commits and rolls back with its caller, and its failure dooms nothing', async () => {
    const { shelf, transactions, buy, ends } = await shopWith(listenerOf)
    expect(await transactions.run(async () => (await buy())?.json())).toEqual({ sold: 1 })
    await expect(
      transactions.run(() => buy().then(() => Promise.reject(new Error('no')))),
    ).rejects.toThrow('no')
    shelf.isEmpty = true
    expect((await transactions.run(buy))?.status).toBe(500)
    expect(ends()).toEqual(['committed', 'rolled-back'])
  })

  test('answers a wrong token with 401, and a long order with 413', async () => {
    const { url, ends } = await shopWith(listenerOf)
    const post = async (path: string, token: string): Promise<number> => {
      const headers = { 'lockstep-transaction': 'a.b', 'content-type': 'application/json' }
      const own = path === '/sell' ? headers : { 'content-type': 'application/json' }
      return (
        await fetch(url + path, { method: 'POST', headers: own, body: JSON.stringify({ token }) })
      ).status
    }
    const statuses = [
      await post('/sell', ''),
      await post('/lockstep', 'a.b'),
      await post('/lockstep', 'a'.repeat(70_000)),
    ]
    expect([statuses, ends()]).toEqual([[401, 401, 413], []])
  })
})

test('a redirect is not followed, and dooms the transaction', async () => {
  const paths: string[] = []
  const { transactions, buy } = await shopWith(() => (request, response) => {
    paths.push(`${request.url}`)
    response.writeHead(307, { location: '/elsewhere' }).end()
  })
  await expect(transactions.run(buy)).rejects.toThrow('redirect')
  expect(paths).not.toContain('/elsewhere')
})

test('a service that goes silent ends an order after its time', async () => {
  const url = await listening(() => undefined)
  const stock = remoteService({ name: 'stock', url, secret, orderTimeoutMs: 20 })
  await expect(stock.inDoubt('shop')).rejects.toThrow('no answer within 20 ms')
})

test("the span of a service belongs to its caller's trace", async () => {
  const exporter = new InMemorySpanExporter()
  const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] })
  provider.register()
  onTestFinished(() => [otel.trace, otel.context, otel.propagation].forEach((api) => api.disable()))
  const tracing = { tracer: provider.getTracer('test'), traceContext: otel }
  const { coordinator } = await shopWith(listeners['Hono'] as (typeof listeners)[string], tracing)
  await coordinator.run(async (shop) => (await shop.on('stock')).fetch('/sell', { method: 'POST' }))
  const [root, joined] = ['transaction', 'join'].map((name) =>
    exporter.getFinishedSpans().find((span) => span.name === `lockstep.tx.${name}`),
  )
  expect(joined?.parentSpanContext).toMatchObject({
    spanId: root?.spanContext().spanId,
    isRemote: true,
  })
})
