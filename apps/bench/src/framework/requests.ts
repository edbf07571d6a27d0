import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { ApplicationContext, component } from '@lockstep/framework/ioc'
import {
  controller,
  DispatcherServlet,
  getMapping,
  pathVariable,
  webMvc,
} from '@lockstep/framework/mvc'
import { requestListener } from '@lockstep/framework/node'
import express from 'express'
import fastify from 'fastify'
import type { Contest } from '../patterns/contest.ts'

/** A listening server. */
interface ListeningServer {
  readonly port: number
  close(): Promise<unknown>
}

class Items {
  find(id: number): object {
    return { id }
  }
}

async function listen(server: Server): Promise<ListeningServer> {
  // A connection is idle for as long as the other contenders work.
  server.keepAliveTimeout = 0
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    port: (server.address() as AddressInfo).port,
    close: () => new Promise((resolve) => server.close(resolve)),
  }
}

const servers: Readonly<Record<string, () => Promise<ListeningServer>>> = {
  mvc: async () => {
    const context = new ApplicationContext({
      imports: [webMvc],
      beans: [
        component(Items),
        controller(Items, [
          getMapping('/items/{id}', [pathVariable('id', Number)], (items, id) => items.find(id)),
        ]),
      ],
    })
    await context.refresh()
    return listen(createServer(requestListener(context.getBean(DispatcherServlet))))
  },
  fastify: async () => {
    const items = new Items()
    const app = fastify({ keepAliveTimeout: 0 })
    app.get('/items/:id', async ({ params }) => {
      return items.find(Number((params as { readonly id: string }).id))
    })
    await app.listen({ port: 0, host: '127.0.0.1' })
    return { port: (app.server.address() as AddressInfo).port, close: () => app.close() }
  },
  // Express runs last, so that the prototypes which it gives to requests cannot slow Node's code for others.
  express: () => {
    const items = new Items()
    const app = express()
    app.disable('x-powered-by')
    app.disable('etag')
    app.get('/items/:id', ({ params }, response) => {
      response.json(items.find(Number(params['id'])))
    })
    return listen(createServer(app))
  },
}

const requestText = 'GET /items/7 HTTP/1.1\r\nhost: bench\r\n\r\n'
const responseBody = '{"id":7}'
const pipelineDepth = 64

/** Pipelines requests over one connection, so that the client costs almost nothing. */
async function sendRequests(socket: Socket, times: number): Promise<unknown> {
  let open = 0
  let sent = 0
  let tail = ''
  const fillPipeline = (): void => {
    const count = Math.min(pipelineDepth - open, times - sent)
    sent += count
    open += count
    if (count > 0) socket.write(requestText.repeat(count))
  }
  await new Promise<void>((resolve, reject) => {
    const fail = (): void => reject(new Error('a server has closed its connection'))
    if (socket.destroyed) return fail()
    const onData = (data: Buffer): void => {
      const pieces = (tail + data.toString('latin1')).split(responseBody)
      tail = pieces.at(-1) ?? ''
      open -= pieces.length - 1
      if (open < pipelineDepth / 2) fillPipeline()
      if (open > 0) return
      socket.off('data', onData).off('close', fail)
      resolve()
    }
    socket.on('data', onData).on('close', fail)
    fillPipeline()
  })
  return responseBody
}

/** Compares request handling with popular frameworks. `close` stops all servers. */
export async function requestContest(): Promise<{
  readonly contest: Contest
  readonly close: () => Promise<unknown>
}> {
  const opened: ListeningServer[] = []
  const sockets: Socket[] = []
  const contenders: { readonly name: string; readonly run: (times: number) => Promise<unknown> }[] =
    []
  for (const [name, open] of Object.entries(servers)) {
    const server = await open()
    const socket = connect(server.port, '127.0.0.1')
    opened.push(server)
    sockets.push(socket)
    contenders.push({ name, run: (times) => sendRequests(socket, times) })
  }
  const [ours, ...peers] = contenders
  if (ours === undefined) throw new Error('there is no server')
  return {
    contest: { component: 'mvc', work: 'serve a request over HTTP', ours, peers },
    close: () => {
      for (const socket of sockets) socket.destroy()
      return Promise.all(opened.map((server) => server.close()))
    },
  }
}
