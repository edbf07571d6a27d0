import { connectClient, type LiveClient } from '@lockstep/host'
import type { NodeId, Shapes } from '@lockstep/process'
import { StoreClient, type StoreClientOptions, storeShapes } from '../index.ts'

/** Says where a cluster is. */
export interface ConnectRaftOptions {
  /** The addresses of the nodes, by id: `host:port`, or a WebSocket URL. */
  readonly peers: Readonly<Record<NodeId, string>>
  /** The name of the cluster. All nodes and clients give the same one. Default: `raft`. */
  readonly cluster?: string
  /** The secret of the cluster. A node needs one to listen beyond its own machine. */
  readonly secret?: string | undefined
  /** How patiently the client asks. */
  readonly client?: Omit<StoreClientOptions, 'nodes'>
}

/** A client of a store whose nodes run in other processes. */
export interface RaftConnection {
  readonly store: StoreClient
  /** Disconnects. Open and later calls reject with the code `closed`. */
  close(): Promise<void>
}

/**
 * Connects to a store from a process that is not one of its nodes. The links connect in the background.
 *
 * @throws `HostError` if an address or the secret is not valid, and `RangeError` without a peer.
 */
export function connectRaft(options: ConnectRaftOptions): RaftConnection {
  const port = portTo(options, storeShapes)
  const store = new StoreClient(port, { ...options.client, nodes: Object.keys(options.peers) })
  return { store, close: () => port.close() }
}

/** What nodes and clients must both know to be let in. */
export function credentialsOf({ cluster = 'raft', secret }: ConnectRaftOptions): {
  readonly cluster: string
  readonly secret?: string
} {
  return secret === undefined ? { cluster } : { cluster, secret }
}

/** A port to the peers, with a name of its own. */
export function portTo(options: ConnectRaftOptions, shapes: Shapes): LiveClient {
  return connectClient({ ...credentialsOf(options), nodes: options.peers, shapes })
}
