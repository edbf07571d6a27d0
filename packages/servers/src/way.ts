import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/** A way to a port of this machine. A test can cut it and mend it. */
export interface Way {
  /** Clients connect here. */
  readonly port: number
  /** Ends all connections. New ones end at once, until `mend`. */
  cut(): void
  mend(): void
  /** Accepts the next connection and never answers it, as a starting ZooKeeper can. */
  ignoreNext(): void
  /** Ends all connections and frees the port. */
  close(): Promise<void>
}

/**
 * Opens a way to a port of this machine.
 *
 * It also shields clients from a server that is starting: ZooKeeper accepts connections before it
 * is ready, and never answers some of them.
 */
export async function openWay(to: number): Promise<Way> {
  const sockets = new Set<Socket>()
  let isCut = false
  let isIgnoring = false
  const cut = (): void => {
    isCut = true
    for (const socket of sockets) socket.destroy()
  }
  const server = createServer((near) => {
    if (isCut) {
      near.destroy()
      return
    }
    if (isIgnoring) {
      isIgnoring = false
      sockets.add(near.on('error', () => {}).resume())
      return
    }
    const far = connect(to, '127.0.0.1')
    for (const [socket, other] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(socket)
      socket.on('error', () => {})
      socket.once('close', () => {
        sockets.delete(socket)
        other.destroy()
      })
    }
    near.pipe(far).pipe(near)
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(0, '127.0.0.1', resolve)
  })
  return {
    port: (server.address() as AddressInfo).port,
    cut,
    mend: () => {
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
