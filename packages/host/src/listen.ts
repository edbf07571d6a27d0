import type { AddressInfo, ListenOptions, Server } from 'node:net'
import { HostError } from './host-error.ts'
import { hasCode } from './system-error.ts'

/** Binds a server, and returns its port. Rejects with a `HostError` of the code `port-taken` if that is in use. */
export function listenOn(server: Server, options: ListenOptions): Promise<number> {
  const { host, port } = options
  return new Promise((resolve, reject) => {
    server.once('error', (cause) => {
      const text = `port ${port} of ${host} is in use. Choose another port, or 0 for any free port.`
      reject(hasCode(cause, 'EADDRINUSE') ? new HostError('port-taken', text, { cause }) : cause)
    })
    server.listen(options, () => resolve((server.address() as AddressInfo).port))
  })
}

/** Formats `host:port`, with an IPv6 address in brackets. */
export function joinHostPort(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`
}
