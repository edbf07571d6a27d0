import { once } from 'node:events'
import type { ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { RunningNode } from '@lockstep/host'
import { joinHostPort } from '@lockstep/host/internal'
import type { NodeMetrics } from './node-metrics.ts'

// Importing this module would also load Node's HTTP client, which costs 5 MB.
const { createServer } = process.getBuiltinModule('node:http')

/** Serves the metrics of one node. */
export interface MetricsServer {
  /** The address of `/metrics`. */
  readonly url: string
  close(): Promise<void>
}

/**
 * Serves three paths, by default on loopback. `/metrics` is for Prometheus, `/health` is 200 while the
 * process responds, and `/ready` is 503 until the node can serve. Rejects with `EADDRINUSE` if the port is
 * taken.
 */
export async function serveMetrics(
  metrics: NodeMetrics,
  node: RunningNode,
  port: number,
  host = '127.0.0.1',
): Promise<MetricsServer> {
  const server = createServer((request, response) => {
    const path = request.url?.split('?')[0]
    if (request.method !== 'GET') respond(response, 405, 'only GET is answered\n')
    else if (path === '/health') respond(response, 200, 'up\n')
    else if (path === '/ready') {
      const isReady = metrics.isReady(node)
      respond(response, isReady ? 200 : 503, isReady ? 'ready\n' : 'not ready yet\n')
    } else if (path === '/metrics') {
      metrics.text(node).then(
        (text) => respond(response, 200, text, metrics.contentType),
        (error: unknown) => respond(response, 500, `${String(error)}\n`),
      )
    } else respond(response, 404, 'there are /metrics, /health and /ready\n')
  })
  server.listen(port, host)
  await once(server, 'listening')
  const { port: boundPort } = server.address() as AddressInfo
  return {
    url: `http://${joinHostPort(host, boundPort)}/metrics`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
}

function respond(
  response: ServerResponse,
  status: number,
  text: string,
  type = 'text/plain',
): void {
  response.writeHead(status, { 'content-type': type }).end(text)
}
