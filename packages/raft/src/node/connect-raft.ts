import { connectPeers, type PeerOptions, peerRules, type Protocol } from '@lockstep/host'
import { checkOptions, option } from '@lockstep/process/async'
import { clientRules } from '../core/client/try-client.ts'
import { StoreClient, type StoreClientOptions, storeShapes } from '../index.ts'

/** Options of `connectRaft`. The default cluster name is `raft`. */
export interface ConnectRaftOptions extends PeerOptions {
  /** The client's timeouts and limits. */
  readonly client?: Omit<StoreClientOptions, 'nodes'>
}

/** A client of a store whose nodes run in other processes. */
export interface RaftConnection extends AsyncDisposable {
  readonly store: StoreClient
  /** Disconnects. Pending and later calls reject with the code `closed`. */
  close(): Promise<void>
}

/** The default name of a cluster, and the encoding of the store's messages. */
export const storeProtocol: Protocol = { name: 'raft', shapes: storeShapes }

/**
 * Connects to a store from a process that is not one of its nodes. The links connect in the background.
 *
 * @throws `HostError` if an address or the secret is not valid, and `InvalidOptionError` for other options.
 */
export function connectRaft(options: ConnectRaftOptions): RaftConnection {
  checkOptions(options, { ...peerRules, client: option.any })
  const clientOptions = clientOptionsOf(options)
  const port = connectPeers(options, storeProtocol)
  const close = (): Promise<void> => port.close()
  return { store: new StoreClient(port, clientOptions), close, [Symbol.asyncDispose]: close }
}

/** The options of the client, checked before any link is open. */
export function clientOptionsOf({ client, peers }: ConnectRaftOptions): StoreClientOptions {
  const options = { ...client, nodes: Object.keys(peers) }
  checkOptions(options, clientRules)
  return options
}
