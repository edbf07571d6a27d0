import type { Socket } from 'node:net'
import type { GatewayNode, ShownClient } from '@lockstep/host'
import type { Channel, Handler } from '../service/channel.ts'
import type { Method } from '../service/methods.ts'
import { StatusError } from '../wire/status.ts'

/** The limits on buffered requests and unread responses. */
export const bufferedBytesMax: Readonly<Record<'connection' | 'gateway', number>> = {
  connection: 128 * 1024 * 1024,
  /** Beyond this, each connection may hold only its equal share of it. */
  gateway: 512 * 1024 * 1024,
}

/** A call, as its connection and its gateway see it. */
export interface OpenCall extends Channel {
  readonly method: Method
  readonly handler: Handler
  readonly requiresLeader: boolean
  awaitFirstLeader(): void
}

/** The open connections of one gateway. */
export class Connections {
  readonly all: Set<Connection> = new Set()
  bufferedBytes = 0

  /** The open calls of all connections. */
  calls(): OpenCall[] {
    return [...this.all].flatMap(({ calls }) => [...calls])
  }
}

/** The state shared by the calls of one connection. */
export class Connection {
  readonly monitor: ShownClient | undefined
  /** The open calls. */
  readonly calls: Set<OpenCall> = new Set()
  readonly #gateway: Connections
  #bufferedBytes = 0

  constructor(socket: Socket, gateway: Connections, show: GatewayNode['show']) {
    const monitor = show?.(`${socket.remoteAddress}:${socket.remotePort}`)
    this.monitor = monitor
    this.#gateway = gateway
    gateway.all.add(this)
    monitor?.holds(() => ({ sessions: this.#all('leases'), watches: this.#all('watches') }))
    socket.once('close', () => {
      // The response to a pipelined HTTP/1.1 request gets no close event.
      for (const call of this.calls) call.end(new StatusError('unavailable', 'canceled'))
      this.addBufferedBytes(-this.#bufferedBytes)
      gateway.all.delete(this)
      monitor?.left()
    })
  }

  get isFull(): boolean {
    const { all, bufferedBytes } = this.#gateway
    const { connection, gateway } = bufferedBytesMax
    if (this.#bufferedBytes > connection) return true
    return bufferedBytes > gateway && this.#bufferedBytes > gateway / all.size
  }

  /** Counts bytes that a call has taken or freed. A closed connection has freed all at once. */
  addBufferedBytes(bytes: number): void {
    const change = Math.max(bytes, -this.#bufferedBytes)
    this.#bufferedBytes += change
    this.#gateway.bufferedBytes += change
  }

  *#all(what: 'leases' | 'watches'): Iterable<string> {
    for (const { handler } of this.calls) yield* handler[what]?.() ?? []
  }
}
