import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/** A TCP proxy to a loopback port, which a test can cut and restore. */
export interface TcpProxy {
  /** Clients connect here. */
  readonly port: number
  /** Drops all connections, and new ones too until `heal`. */
  cut(): void
  heal(): void
  /** Accepts the next connection and never responds, as a starting ZooKeeper can. */
  ignoreNext(): void
  /** Ends all connections and frees the port. */
  close(): Promise<void>
}

/**
 * Starts a TCP proxy to a loopback port.
 *
 * It also shields clients from a server that is starting: ZooKeeper accepts connections before it is ready,
 * and never responds to some of them.
 */
export async function startTcpProxy(to: number): Promise<TcpProxy> {
  const sockets = new Set<Socket>()
  let isCut = false
  let isIgnoring = false
  const cut = (): void => {
    isCut = true
    for (const socket of sockets) socket.destroy()
  }
  const server = createServer((downstream) => {
    if (isCut) {
      downstream.destroy()
      return
    }
    if (isIgnoring) {
      isIgnoring = false
      sockets.add(downstream.on('error', () => {}).resume())
      return
    }
    const upstream = connect(to, '127.0.0.1')
    for (const [socket, other] of [
      [downstream, upstream],
      [upstream, downstream],
    ] as const) {
      sockets.add(socket)
      socket.on('error', () => {})
      socket.once('close', () => {
        sockets.delete(socket)
        other.destroy()
      })
    }
    downstream.pipe(upstream).pipe(downstream)
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(0, '127.0.0.1', resolve)
  })
  return {
    port: (server.address() as AddressInfo).port,
    cut,
    heal: () => {
      isCut = false
    },
    ignoreNext: () => {
      isIgnoring = true
    },
    close: async () => {
      cut()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}
