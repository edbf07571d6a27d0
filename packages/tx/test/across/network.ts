import { messageOf } from '@lockstep/process/async'
import type { Resources } from '../../src/index.ts'
import {
  type JoinedTransaction,
  remoteService,
  type RemoteServiceOptions,
  type Service,
  ServiceError,
} from '../../src/services/index.ts'

export const secret = 'a secret that only tests know'

export type Handler = (request: Request) => Promise<Response>

/** What stands between a caller and a service. `pass` delivers the request to the next replica. */
export type Meddler = (request: Request, pass: Handler) => Promise<Response>

/** Services without sockets. A load balancer gives each request to the next replica. */
export class Network {
  meddler: Meddler | undefined
  readonly #replicas = new Map<string, Handler[]>()

  add(name: string, replica: Handler): void {
    this.#replicas.set(name, [...(this.#replicas.get(name) ?? []), replica])
  }

  readonly fetch = async (url: string, init?: RequestInit): Promise<Response> => {
    const request = new Request(url, init)
    const aborted = new Promise<never>((_, reject) =>
      init?.signal?.addEventListener('abort', () => reject(init.signal?.reason)),
    )
    return Promise.race([this.meddler?.(request, this.pass) ?? this.pass(request), aborted])
  }

  readonly pass: Handler = async (request) => {
    const replicas = this.#replicas.get(new URL(request.url).hostname) ?? []
    const replica = replicas.shift()
    if (replica === undefined) throw new Error('nobody listens')
    replicas.push(replica)
    return await replica(request)
  }

  remote(name: string, options: Partial<RemoteServiceOptions> = {}) {
    return remoteService({ name, url: `http://${name}`, secret, fetch: this.fetch, ...options })
  }
}

export const isOrder = (request: Request, service: string): boolean =>
  request.url === `http://${service}/lockstep`

export const isCall = (request: Request, service: string): boolean =>
  request.url.startsWith(`http://${service}/`) && !isOrder(request, service)

/** Answers orders, and does the work for every other request. */
export function handlerOf<All extends Resources>(
  service: Service<All>,
  work: (transaction: JoinedTransaction<All>, body: never) => Promise<unknown>,
): Handler {
  return async (request) => {
    const headers = new Headers()
    try {
      if (request.url.endsWith('/lockstep'))
        return Response.json(await service.answer(request.body))
      const body = JSON.parse((await request.text()) || '{}') as never
      const response = { setHeader: (name: string, value: string) => headers.set(name, value) }
      const value = await service.join(request, response, (transaction) => work(transaction, body))
      return Response.json(value ?? null, { headers })
    } catch (error) {
      const status = error instanceof ServiceError ? error.status : 500
      return new Response(messageOf(error), { status, headers })
    }
  }
}

export const posting = (body: unknown): RequestInit => ({
  method: 'POST',
  body: JSON.stringify(body),
})
