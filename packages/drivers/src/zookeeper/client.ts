/** The `Buffer` of Node, which the client demands. Code without Node's types sees its base class. */
export type NodeBuffer = typeof globalThis extends {
  readonly Buffer: { isBuffer(value: unknown): value is infer Real }
}
  ? Real
  : Uint8Array

type Done<Answer> = (error: unknown, answer: Answer) => void

/** The parts of a `node-zookeeper-client` that tell of its session. */
export interface NodeZooKeeperLink {
  on(event: 'expired', listener: () => void): unknown
  getSessionTimeout(): number
  /** Not a documented part of the client. Lockstep works without it, as the README describes. */
  readonly connectionManager?: {
    readonly socket?: { destroy(): void }
    setState?(state: number): void
  }
}

/** What Lockstep uses of a connected `node-zookeeper-client`. */
export interface NodeZooKeeperClient extends NodeZooKeeperLink {
  create(path: string, mode: number, done: Done<string>): void
  mkdirp(path: string, done: (error: unknown) => void): void
  getChildren(path: string, done: Done<string[]>): void
  exists(path: string, done: Done<unknown>): void
  remove(path: string, done: (error: unknown) => void): void
  getData(path: string, done: Done<NodeBuffer | undefined>): void
  transaction(): NodeZooKeeperTransaction
}

/** What Lockstep uses of a transaction of `node-zookeeper-client`. */
export interface NodeZooKeeperTransaction {
  check(path: string): unknown
  setData(path: string, data: NodeBuffer): unknown
  commit(done: (error: unknown) => void): void
}

/** What Lockstep uses of a `node-zookeeper-client` that it connects and closes itself. */
export interface NodeZooKeeperSession extends NodeZooKeeperClient {
  on(
    event: 'connected' | 'disconnected' | 'expired' | 'authenticationFailed',
    heard: () => void,
  ): unknown
  connect(): void
  close(): void
  getData(path: string, done: Done<NodeBuffer | undefined>): void
  getData(path: string, watcher: () => void, done: Done<NodeBuffer | undefined>): void
  setData(path: string, data: NodeBuffer, done: (error: unknown) => void): void
}
