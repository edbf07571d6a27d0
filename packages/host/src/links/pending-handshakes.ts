import type { Socket } from 'node:net'

/**
 * The connections that have not completed their handshake.
 *
 * At the limit, a new connection cannot be refused, because it may come from a voter. Instead, the oldest
 * connection of the address with the most connections is evicted.
 */
export class PendingHandshakes {
  readonly #waitingMax: number
  readonly #byAddress = new Map<string, Set<Socket>>()
  readonly #addresses = new Map<Socket, string>()

  constructor(waitingMax: number) {
    this.#waitingMax = waitingMax
  }

  /** Adds a connection, and returns the one that it evicts, if any. */
  enter(socket: Socket): Socket | undefined {
    const evicted = this.#addresses.size < this.#waitingMax ? undefined : this.#victim()
    if (evicted !== undefined) this.leave(evicted)
    const address = socket.remoteAddress ?? ''
    this.#addresses.set(socket, address)
    this.#byAddress.set(address, (this.#byAddress.get(address) ?? new Set()).add(socket))
    return evicted
  }

  leave(socket: Socket): void {
    const address = this.#addresses.get(socket)
    if (address === undefined) return
    this.#addresses.delete(socket)
    const sockets = this.#byAddress.get(address)
    sockets?.delete(socket)
    if (sockets?.size === 0) this.#byAddress.delete(address)
  }

  #victim(): Socket | undefined {
    let most = new Set<Socket>()
    for (const sockets of this.#byAddress.values()) if (sockets.size > most.size) most = sockets
    const [oldest] = most
    return oldest
  }
}
