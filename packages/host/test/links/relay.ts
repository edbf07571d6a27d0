import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'

/** The way of bytes through a relay: from the side that dials, or back to it. */
export type Way = 'there' | 'back'

/** A TCP relay on loopback, in front of a port. */
export interface Relay {
  readonly url: string
  /** The number of connections so far. */
  readonly dialled: number
  /** The open connections carry nothing more in these ways, and no end passes. New ones work. */
  silence(...ways: readonly Way[]): void
}

/** With `bytesPerTick`, each connection carries only so many bytes in each way every 20 ms. */
export async function relayTo(port: number, bytesPerTick?: number): Promise<Relay> {
  const pairs: Set<Way>[] = []
  const sockets = new Set<Socket>()
  const carry = (from: Socket, to: Socket, way: Way, dead: ReadonlySet<Way>): void => {
    sockets.add(from)
    const pass = (bytes: Buffer | null): void => {
      if (bytes !== null && !dead.has(way)) to.write(bytes)
    }
    from.on('error', () => undefined)
    from.on('close', () => {
      if (dead.size === 0) to.destroy()
    })
    if (bytesPerTick === undefined) return void from.on('data', pass)
    const tick = setInterval(() => pass(from.read(bytesPerTick) ?? from.read()), 20)
    from.on('close', () => clearInterval(tick))
  }
  const server = createServer((near) => {
    const far = connect(port, '127.0.0.1')
    const dead = new Set<Way>()
    pairs.push(dead)
    carry(near, far, 'there', dead)
    carry(far, near, 'back', dead)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  return {
    url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}/link`,
    get dialled() {
      return pairs.length
    },
    silence: (...ways) => {
      for (const dead of pairs) for (const way of ways) dead.add(way)
    },
  }
}
