import { clearTimeout, setTimeout } from 'node:timers'
import { type NodeZooKeeperClient, ZooKeeperRequests } from '@lockstep/idgen/node'
import type { TreeSession } from '@lockstep/lock'

type Event = 'connected' | 'disconnected' | 'expired' | 'authenticationFailed'
type Done<Answer> = (error: unknown, answer: Answer) => void

/** The parts of a `node-zookeeper-client` that the locks use. */
export interface NodeZooKeeperSession extends NodeZooKeeperClient {
  on(event: Event, heard: () => void): unknown
  connect(): void
  close(): void
  getData(path: string, done: Done<Buffer | undefined>): void
  getData(path: string, watcher: () => void, done: Done<Buffer | undefined>): void
  setData(path: string, data: Buffer, done: (error: unknown) => void): void
  /** Not a documented part of the client. */
  readonly connectionManager?: {
    readonly socket?: { destroy(): void }
    setState(state: number): void
  }
}

const ephemeralSequential = 3
/** The state in which the client does not connect again. */
const closing = -1

/** Connects a client. Requests wait for the connection. */
export function zooKeeperSession(client: NodeZooKeeperSession): TreeSession {
  const requests = new ZooKeeperRequests(client)
  connect(client, requests)
  const isDone = async (request: (done: (error: unknown) => void) => void): Promise<boolean> =>
    (await requests.ifThere<true>((done) => request((error) => done(error, true)))) ?? false
  return {
    get ttlMs() {
      return client.getSessionTimeout()
    },
    ended: requests.ended,
    ensure: (path) => requests.ifThere((done) => client.mkdirp(path, done)),
    createEntry: (path) =>
      requests.ifThere((done) => client.create(path, ephemeralSequential, done)),
    children: (path) => requests.ifThere((done) => client.getChildren(path, done)),
    createdBy: async (path) => {
      const stat = await requests.ifThere((done) => client.exists(path, done))
      const { czxid } = (stat ?? {}) as { readonly czxid?: Buffer }
      return czxid && Number(czxid.readBigInt64BE())
    },
    write: (path, data) => isDone((done) => client.setData(path, Buffer.from(data), done)),
    watch: (path, changed) =>
      requests.ifThere((done) =>
        client.getData(path, changed, (error, data) => done(error, data?.toString() ?? '')),
      ),
    remove: (path) => isDone((done) => client.remove(path, done)),
    close: async () => requests.end(),
  }
}

/**
 * Keeps a client connected until its session is over.
 *
 * A session that had no connection for its whole time is given up. A ZooKeeper that has lost its data
 * would never say that the session has expired.
 */
function connect(client: NodeZooKeeperSession, requests: ZooKeeperRequests): void {
  let away: NodeJS.Timeout | undefined
  const disconnected = (): void => {
    away ??= setTimeout(() => requests.end(), client.getSessionTimeout()).unref()
  }
  client.on('connected', () => {
    clearTimeout(away)
    away = undefined
  })
  client.on('disconnected', disconnected)
  client.on('authenticationFailed', () => requests.end())
  requests.ended.addEventListener('abort', () => {
    clearTimeout(away)
    const manager = client.connectionManager
    if (away === undefined || manager === undefined) return client.close()
    // Without a connection, `close` takes the next handshake for its answer, and throws outside of any call.
    manager.setState(closing)
    manager.socket?.destroy()
  })
  disconnected()
  client.connect()
}
