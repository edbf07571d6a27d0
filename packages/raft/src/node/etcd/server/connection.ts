import type { Socket } from 'node:net'
import type { GatewayNode, ShownClient } from '@lockstep/host'
import type { Channel, Handler } from '../service/channel.ts'
import { StatusError } from '../wire/status.ts'

/** The limit on buffered requests and unread responses per connection. */
export const bufferedBytesMax: number = 128 * 1024 * 1024

/** The state shared by the calls of one connection. */
export class Connection {
  readonly monitor: ShownClient | undefined
  /** The open calls. */
  readonly calls: Map<Channel, Handler> = new Map()
  bufferedBytes = 0

  constructor(socket: Socket, show: GatewayNode['show']) {
    const monitor = show?.(`${socket.remoteAddress}:${socket.remotePort}`)
    this.monitor = monitor
    monitor?.holds(() => ({ sessions: this.#all('leases'), watches: this.#all('watches') }))
    socket.once('close', () => {
      // The response to a pipelined HTTP/1.1 request gets no close event.
      for (const call of this.calls.keys()) call.end(new StatusError('unavailable', 'canceled'))
      monitor?.left()
    })
  }

  get isFull(): boolean {
    return this.bufferedBytes > bufferedBytesMax
  }

  *#all(what: 'leases' | 'watches'): Iterable<string> {
    for (const handler of this.calls.values()) yield* handler[what]?.() ?? []
  }
}
