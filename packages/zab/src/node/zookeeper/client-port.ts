/** The sockets of ZooKeeper's clients. Each of their events becomes a step of the server. */
import { createServer, type Server, type Socket as NetSocket } from 'node:net'
import { clearTimeout, setTimeout } from 'node:timers'
import {
  type Gateway,
  type GatewayNode,
  HostError,
  type OpenGateway,
  type HostedNode,
} from '@lockstep/host'
import { joinHostPort, listenOn } from '@lockstep/host/internal'
import { assert, type Milliseconds } from '@lockstep/process'
import { InvalidOptionError, messageOf } from '@lockstep/process/async'
import { ZabNode } from '../../core/node.ts'
import type { Connection, Socket } from './serving/connection.ts'
import { ZooKeeperProcessor } from './serving/processor.ts'
import { clientPortDefaults, type ClientPortSettings } from './settings.ts'

/** How long a closed connection has to read its last reply. A reset could discard that. */
const lingerMs: Milliseconds = 2000

/** After a failover, all clients connect at once. */
const backlog = 4096

/** ZooKeeper's client port for the nodes of a live cluster of the tree, such as `lockstep cluster zk`. */
export const zooKeeperGateway: Gateway = {
  protocol: 'ZooKeeper',
  command: 'zkCli.sh -server ENDPOINTS',
  open: (node) => openClientPort(node, clientPortDefaults, ''),
}

/** Lets a server of the tree listen for ZooKeeper's clients. */
export async function openClientPort(
  { host, process: node, listen, show, warn }: Omit<GatewayNode, 'cluster' | 'secret'>,
  settings: ClientPortSettings,
  directory: string,
): Promise<OpenGateway> {
  assert(node instanceof ZabNode, "ZooKeeper's clients need a server of ZAB")
  const server = createServer({ allowHalfOpen: true, noDelay: true })
  const port = await bindPort(server, listen)
  const hostInfo = { port, directory, disk: () => host.look().disk }
  const processor = node.addFront(
    (serverContext) => new ZooKeeperProcessor(serverContext, { settings, hostInfo, show, warn }),
  )
  const sockets = new Set<NetSocket>()
  server.on('error', (error) => warn('could not accept a client', { error: error.message }))
  server.on('connection', (socket) => {
    sockets.add(socket)
    socket.once('close', () => sockets.delete(socket))
    serveSocket(socket, processor, host)
  })
  return {
    endpoint: joinHostPort(listen.host, port),
    port,
    close: () => {
      for (const socket of sockets) socket.destroy()
      return new Promise((resolve) => server.close(() => resolve()))
    },
  }
}

async function bindPort(server: Server, { host, port }: GatewayNode['listen']): Promise<number> {
  try {
    return await listenOn(server, { host, port, backlog })
  } catch (error) {
    if (error instanceof HostError) throw error
    throw new InvalidOptionError(`clients cannot be served at ${host}:${port}: ${messageOf(error)}`)
  }
}

function serveSocket(socket: NetSocket, processor: ZooKeeperProcessor, host: HostedNode): void {
  let connection: Connection | undefined
  const inStep = (work: (open: Connection) => void): void =>
    host.step(() => {
      if (connection !== undefined) work(connection)
    })
  const onWritten = (bytes: number): void => {
    if (connection !== undefined && processor.written(connection, bytes))
      inStep((open) => processor.resume(open))
  }
  // An error is followed by 'close'.
  socket.on('error', () => {})
  host.step(() => {
    if (socket.remoteAddress !== undefined)
      connection = processor.accept(socketOf(socket, onWritten))
  })
  if (connection === undefined) return void socket.destroy()
  socket.on('data', (chunk: Buffer) => inStep((open) => processor.received(open, chunk)))
  socket.on('end', () => inStep((open) => processor.received(open, null)))
  socket.on('close', () => inStep((open) => processor.close(open)))
}

/** Node calls back only in a later tick, so no step begins within another one. */
function socketOf(socket: NetSocket, onWritten: (bytes: number) => void): Socket {
  return {
    // An IPv6 socket reports an IPv4 client as ::ffff:10.0.0.7.
    address: socket.remoteAddress?.replace(/^::ffff:(?=\d+\.)/, '') ?? '',
    port: socket.remotePort ?? 0,
    write: (bytes) => void socket.write(bytes, () => onWritten(bytes.length)),
    setPaused: (isPaused) => {
      if (socket.writableEnded || isPaused === socket.isPaused()) return
      if (isPaused) socket.pause()
      else socket.resume()
    },
    end: () => {
      if (socket.destroyed) return
      const late = setTimeout(() => socket.destroy(), lingerMs).unref()
      socket.once('close', () => clearTimeout(late))
      socket.end().resume()
    },
  }
}
