/** The shop as three services. Each has its own database, and nobody else has its password. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { json } from 'node:stream/consumers'
import { messageOf } from '@lockstep/process/async'
import type { Resources } from '@lockstep/tx'
import {
  type JoinedTransaction,
  type RemoteService,
  type Secrets,
  Service,
  ServiceError,
  type ServiceSession,
} from '@lockstep/tx/services'
import { place, type Purchase, type Shop, take } from '../shop.ts'

/** Answers the orders of coordinators at `/lockstep`, and does the work for every other request. */
function serverOf<All extends Resources>(
  service: Service<All>,
  work: (transaction: JoinedTransaction<All>, body: never) => Promise<unknown>,
): Server {
  const handle = async (request: IncomingMessage, response: ServerResponse): Promise<object> => {
    if (request.url === '/lockstep') return await service.answer(request)
    await service.join(request, response, async (joined) =>
      work(joined, (await json(request)) as never),
    )
    return {}
  }
  return createServer((request, response) => {
    handle(request, response).then(
      (body) => response.end(JSON.stringify(body)),
      (error: unknown) =>
        response
          .writeHead(error instanceof ServiceError ? error.status : 409)
          .end(messageOf(error)),
    )
  })
}

/** Calls a service in a transaction, and throws if it refuses. */
export async function post(service: ServiceSession, path: string, body: unknown): Promise<void> {
  const response = await service.fetch(path, { method: 'POST', body: JSON.stringify(body) })
  const text = await response.text()
  if (!response.ok) throw new Error(text)
}

/** Takes an amount of articles or of money. The caller has chosen the mode. */
export function takingService(
  name: string,
  table: string,
  db: Shop['stock'],
  secrets: Secrets,
): Server {
  return serverOf(
    new Service({ name, resources: { db }, secrets }),
    async (joined, amount: number) => {
      if (joined.mode === 'tcc' || joined.mode === 'saga')
        await (await joined.on('db')).take(amount)
      else await (await joined.on('db')).query(take(table), [String(amount)])
    },
  )
}

/** Notes an order, and calls the two other services. */
export function orderService(
  resources: { db: Shop['orders']; stock: RemoteService; accounts: RemoteService },
  secrets: Secrets,
): Server {
  const service = new Service({ name: 'orders', resources, secrets })
  return serverOf(service, async (joined, { id, count, price }: Purchase) => {
    if (joined.mode === 'tcc' || joined.mode === 'saga') await (await joined.on('db')).place(id)
    else await place(await joined.on('db'), id, 'placed')
    await post(await joined.on('stock'), '/take', count)
    await post(await joined.on('accounts'), '/take', count * price)
  })
}
