/** The `Buffer` of Node, which the client demands. Code without Node's types sees its base class. */
export type NodeBuffer = typeof globalThis extends {
  readonly Buffer: { isBuffer(value: unknown): value is infer Real }
}
  ? Real
  : Uint8Array

type Callback<Result> = (error: unknown, result: Result) => void

/** The session-related members of a `node-zookeeper-client`. */
export interface NodeZooKeeperLink {
  on(event: 'expired', listener: () => void): unknown
  getSessionTimeout(): number
  /** Not a documented part of the client. Lockstep works without it, as the README describes. */
  readonly connectionManager?: {
    readonly socket?: { destroy(): void }
    setState?(state: number): void
  }
}

/** The subset of a connected `node-zookeeper-client` that Lockstep uses. */
export interface NodeZooKeeperClient extends NodeZooKeeperLink {
  create(path: string, mode: number, done: Callback<string>): void
  mkdirp(path: string, done: (error: unknown) => void): void
  getChildren(path: string, done: Callback<string[]>): void
  exists(path: string, done: Callback<unknown>): void
  remove(path: string, done: (error: unknown) => void): void
  getData(path: string, done: Callback<NodeBuffer | undefined>): void
  transaction(): NodeZooKeeperTransaction
}

/** The subset of a transaction of `node-zookeeper-client` that Lockstep uses. */
export interface NodeZooKeeperTransaction {
  check(path: string): unknown
  setData(path: string, data: NodeBuffer): unknown
  commit(done: (error: unknown) => void): void
}

/** The subset of a `node-zookeeper-client` that Lockstep uses when it connects and closes the client itself. */
export interface NodeZooKeeperSession extends NodeZooKeeperClient {
  on(
    event: 'connected' | 'disconnected' | 'expired' | 'authenticationFailed',
    listener: () => void,
  ): unknown
  connect(): void
  close(): void
  getData(path: string, done: Callback<NodeBuffer | undefined>): void
  getData(path: string, watcher: () => void, done: Callback<NodeBuffer | undefined>): void
  setData(path: string, data: NodeBuffer, done: (error: unknown) => void): void
}
