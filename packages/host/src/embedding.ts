/** Embeds a node in an application, with a client port to its own cluster. */
import {
  assert,
  type Build,
  type Context,
  type Milliseconds,
  type NodeId,
  type Shapes,
} from '@lockstep/process'
import {
  checkOptions,
  InvalidOptionError,
  option,
  type OptionRule,
  type OptionRules,
} from '@lockstep/process/async'
import { reachedWithinMs } from './bootstrap.ts'
import { connectClient, type LiveClient } from './client.ts'
import { endpointOf, tryLinkUrl } from './links/address.ts'
import { type TlsOptions, tlsRule } from './links/tls.ts'
import { type HostedNode, startNode } from './node.ts'
import type { NodeOptions } from './node-options.ts'

/** The addresses and credentials of a cluster. */
export interface PeerOptions {
  /** The addresses of the nodes, by id: `host:port`, or a WebSocket URL. */
  readonly peers: Readonly<Record<NodeId, string>>
  /** The name of the cluster, the same for all nodes and clients. Default: the protocol's name. */
  readonly cluster?: string
  /** The secret of the cluster. A node needs one, or `tls` with a `ca`, to listen on a non-loopback address. */
  readonly secret?: string | undefined
  /** Encrypts all links. With a `ca`, nodes admit only the certificates that it has signed. */
  readonly tls?: TlsOptions | undefined
}

/** Options of a node that is embedded in an application. */
export interface EmbeddedOptions extends PeerOptions, Pick<NodeOptions, 'onEvent' | 'linksMax'> {
  /** The name of this node among the `peers`. */
  readonly id: NodeId
  /** This node's own directory for its log and snapshots. Created if missing. */
  readonly directory: string
  /** The address to listen on, such as `0.0.0.0:7101`. Default: this node's address in `peers`. */
  readonly listen?: string
  /**
   * Whether this node may help to bootstrap a new cluster if its directory is empty. Default: `true`.
   * Pass `true` at the cluster's first start and `false` ever after: a node that lost its disk then waits
   * for its cluster, and never starts a second one.
   */
  readonly bootstrap?: boolean | undefined
  /**
   * How long a node with an empty directory waits for an existing cluster to connect, before it bootstraps a
   * new one. Default: 1,250, or 0 on port 0, where no cluster can know the node. Raft adds an election timeout
   * to any delay but 0.
   */
  readonly bootstrapDelayMs?: Milliseconds | undefined
}

/**
 * The protocol-specific settings of an embedded node.
 *
 * @internal
 */
export interface Protocol {
  /** The default name of a cluster. */
  readonly name: string
  readonly shapes: Shapes
}

/**
 * A node that has started, and the port of its client.
 *
 * @internal
 */
export interface Embedding<Running = unknown> {
  readonly host: HostedNode
  /** The node's address in `peers`, with the port on which it listens if that was 0. */
  readonly url: string
  readonly process: Running
  readonly port: LiveClient
  readonly peers: readonly NodeId[]
}

/**
 * Validation rules for `PeerOptions`.
 *
 * @internal
 */
export const peerRules: OptionRules<PeerOptions> = {
  peers: (peers) =>
    typeof peers === 'object' && Object.keys(peers ?? {}).length > 0
      ? undefined
      : 'the addresses of at least one node, by id',
  cluster: option.text,
  secret: option.text,
  tls: tlsRule,
}

const rules: OptionRules<EmbeddedOptions> = {
  ...peerRules,
  id: option.required(option.text),
  directory: option.required(option.text),
  listen: option.text,
  bootstrap: option.flag,
  bootstrapDelayMs: option.duration({ min: 0 }),
  onEvent: option.callback,
  linksMax: option.count(),
}

/**
 * Validates a node's options, including its protocol's. Unknown names are rejected, also in `config`, so that
 * a misspelt `secret` or timeout is not silently ignored.
 *
 * @internal
 */
export function checkEmbedded(
  options: EmbeddedOptions & { readonly config?: object },
  more: Readonly<Record<string, OptionRule>>,
  configDefaults: object,
): void {
  const all = { ...rules, ...more, config: option.any }
  checkOptions(options, all)
  const unknownIn = (given: object, known: object): string | undefined =>
    Object.keys(given).find((name) => !Object.hasOwn(known, name))
  const unknown = unknownIn(options, all) ?? unknownIn(options.config ?? {}, configDefaults)
  if (unknown !== undefined) throw new InvalidOptionError(`${unknown} is not an option`)
  const nodes = Object.keys(options.peers)
  if (!nodes.includes(options.id)) {
    throw new InvalidOptionError(`${options.id} is not one of the peers: ${nodes.join(', ')}`)
  }
}

/** Fills in the defaults of the bootstrap options. */
export function bootstrapOf(options: EmbeddedOptions): {
  readonly bootstrap: boolean
  readonly bootstrapDelayMs: Milliseconds
} {
  const { id, peers, listen = peers[id] ?? '', bootstrap = true } = options
  const { bootstrapDelayMs = reachedWithinMs(endpointOf(listen).port) } = options
  return { bootstrap, bootstrapDelayMs }
}

/**
 * Starts a node from validated options, and connects a port to its cluster.
 *
 * @internal
 */
export async function embed<Running extends ReturnType<Build>>(
  options: EmbeddedOptions,
  protocol: Protocol,
  build: (context: Context) => Running,
): Promise<Embedding<Running>> {
  const { id, peers, directory, listen = peers[id] ?? '', onEvent, linksMax } = options
  let process: Running | undefined
  const host = await startNode({
    ...linkOptionsOf(options, protocol),
    ...endpointOf(listen),
    ...(onEvent === undefined ? {} : { onEvent }),
    ...(linksMax === undefined ? {} : { linksMax }),
    id,
    directory,
    peers,
    build: (context) => (process = build(context)),
  })
  assert(process !== undefined, 'a host that has started has built its process')
  const url = new URL(tryLinkUrl(peers[id] ?? '') ?? host.url)
  if (url.port === '0') url.port = String(host.port)
  // A certificate names the address that the others dial, and not one such as 0.0.0.0.
  const own = options.tls === undefined ? host.url : url.href
  const port = connectPeers({ ...options, peers: { ...peers, [id]: own } }, protocol)
  return { host, url: url.href, process, port, peers: Object.keys(peers) }
}

/**
 * Connects a port to the peers, under a random client ID.
 *
 * @internal
 */
export function connectPeers(options: PeerOptions, protocol: Protocol): LiveClient {
  return connectClient({ ...linkOptionsOf(options, protocol), nodes: options.peers })
}

function linkOptionsOf(
  options: PeerOptions,
  { name, shapes }: Protocol,
): Pick<NodeOptions, 'cluster' | 'secret' | 'shapes' | 'tls'> {
  const { cluster = name, secret, tls } = options
  return secret === undefined ? { cluster, shapes, tls } : { cluster, secret, shapes, tls }
}
