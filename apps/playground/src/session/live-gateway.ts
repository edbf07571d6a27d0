import type { GatewayStatus } from '@lockstep/cluster'
import type { FromSession } from './protocol.ts'

/** Tells the page how outside clients reach a live cluster, and what they do, whenever that changes. */
export class LiveGateway {
  readonly #startedAt: number
  readonly #send: (message: FromSession) => void
  #told: string | undefined

  constructor(startedAt: number, send: (message: FromSession) => void) {
    this.#startedAt = startedAt
    this.#send = send
  }

  tick(status: GatewayStatus | undefined): void {
    const text = JSON.stringify(status)
    if (status === undefined || text === this.#told) return
    this.#told = text
    const clients = status.clients.map((client) => ({
      ...client,
      requests: client.requests.map((one) => ({ ...one, at: one.at - this.#startedAt })),
    }))
    this.#send({ type: 'gateway', ...status, clients })
  }
}
