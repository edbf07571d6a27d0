/** How a node serves the clients of another system, such as ZooKeeper's or etcd's, in their own protocol. */
import type { TlsOptions } from './links/tls.ts'
import type { HostedNode } from './node.ts'

/** Opens a port for outside clients beside a node. `runNode` of `@lockstep/cluster` takes one. */
export interface Gateway {
  /** The system whose protocol it speaks, such as `ZooKeeper`. */
  readonly protocol: string
  /** A command that connects a usual client. `ENDPOINTS` stands for all addresses, joined by commas. */
  readonly command: string
  /** Resolves when the port listens. Rejects with a `HostError` of the code `port-taken` if it is in use. */
  open(node: GatewayNode): Promise<OpenGateway>
}

/** The node beside which a gateway runs. */
export interface GatewayNode {
  readonly host: HostedNode
  /** What the node's `build` returned. Read it at any time, and change it only within `host.step`. */
  readonly process: unknown
  /** The name and the secret of the cluster, for a gateway that connects to other nodes. */
  readonly cluster: string
  readonly secret: string | undefined
  /** The certificates of the links between nodes, if they use TLS. */
  readonly tls?: TlsOptions | undefined
  /** Where the gateway listens. Port 0 takes any free one. */
  readonly listen: { readonly host: string; readonly port: number }
  /** Shows a new connection to people. Left out if nobody looks, so that it costs nothing then. */
  readonly show?: ((address: string) => ShownClient) | undefined
  /** Writes a line to the node's log. Lines are rate-limited by their `text`, so values go into `facts`. */
  readonly warn: (text: string, facts: Readonly<Record<string, unknown>>) => void
}

/** A gateway that listens. */
export interface OpenGateway {
  /** As clients write it: `127.0.0.1:2181`, or `http://127.0.0.1:2379`. */
  readonly endpoint: string
  readonly port: number
  /** Closes the port and all its connections. Called after the node has ended. */
  close(): Promise<void>
}

/** What a gateway tells people about one connection. Texts use the protocol's own terms, in every language. */
export interface ShownClient {
  /** Says how to read the client's sessions or leases, and what it watches. Only the first few are read. */
  holds(read: () => { sessions: Iterable<string>; watches: Iterable<string> }): void
  /** A request has arrived, such as `create /a`. Returns the function that takes its outcome. */
  asked(request: string): (outcome: string) => void
  /** The connection has closed. */
  left(): void
}
