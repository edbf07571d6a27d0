import type { Socket } from 'node:net'

/**
 * The connections that have not introduced themselves yet.
 *
 * A full lobby cannot refuse a newcomer, because the newcomer may be a voter. So it evicts the
 * oldest connection of the address that holds the most.
 */
export class Lobby {
  readonly #waitingMax: number
  readonly #byAddress = new Map<string, Set<Socket>>()
  readonly #addresses = new Map<Socket, string>()

  constructor(waitingMax: number) {
    this.#waitingMax = waitingMax
  }

  /** Lets a connection in. Returns the one that must go to make room for it. */
  enter(socket: Socket): Socket | undefined {
    const evicted = this.#addresses.size < this.#waitingMax ? undefined : this.#mostExpendable()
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

  #mostExpendable(): Socket | undefined {
    let most = new Set<Socket>()
    for (const sockets of this.#byAddress.values()) if (sockets.size > most.size) most = sockets
    const [oldest] = most
    return oldest
  }
}
