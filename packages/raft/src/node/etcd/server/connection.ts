import type { Socket } from 'node:net'
import type { GatewayNode, ShownClient } from '@lockstep/host'
import type { Channel, Handler } from '../service/channel.ts'
import { StatusError } from '../wire/status.ts'

/** The limit on buffered requests and unread responses per connection. */
export const heldBytesMax: number = 128 * 1024 * 1024

/** The state shared by the calls of one connection. */
export class Connection {
  readonly shown: ShownClient | undefined
  /** The open calls. */
  readonly calls: Map<Channel, Handler> = new Map()
  heldBytes = 0

  constructor(socket: Socket, show: GatewayNode['show']) {
    const shown = show?.(`${socket.remoteAddress}:${socket.remotePort}`)
    this.shown = shown
    shown?.holds(() => ({ sessions: this.#all('leases'), watches: this.#all('watches') }))
    socket.once('close', () => {
      // The response to a pipelined HTTP/1.1 request gets no close event.
      for (const call of this.calls.keys()) call.end(new StatusError('unavailable', 'canceled'))
      shown?.left()
    })
  }

  get isFull(): boolean {
    return this.heldBytes > heldBytesMax
  }

  *#all(what: 'leases' | 'watches'): Iterable<string> {
    for (const handler of this.calls.values()) yield* handler[what]?.() ?? []
  }
}
