import { endpointOf, type NodeOptions, startNode } from '@lockstep/host'
import { assert, type NodeId } from '@lockstep/process'
import {
  RaftClient,
  type RaftConfig,
  raftDefaults,
  type RaftNode,
  replicated,
  replicatedStore,
  type StateMachine,
  StoreClient,
  type StoreConfig,
  storeDefaults,
  storeShapes,
} from '../index.ts'
import { type ConnectRaftOptions, credentialsOf, portTo } from './connect-raft.ts'
import { RunningRaft } from './running-raft.ts'

/** Says which node to run. The nodes that found a cluster all give the same `peers`. */
export interface StartRaftOptions extends ConnectRaftOptions, Pick<NodeOptions, 'onEvent'> {
  /** The name of this node among the `peers`. */
  readonly id: NodeId
  /** The directory for the log and the snapshots of this node alone. Created if missing. */
  readonly directory: string
  /** The address to listen on, such as `0.0.0.0:7101`. Default: this node's address in `peers`. */
  readonly listen?: string
  /** The cluster exists already. This node founds none, and waits until `changeMembership` adds it. */
  readonly join?: boolean
  /** The settings that differ from the defaults. All nodes of a cluster have the same. */
  readonly config?: Partial<RaftConfig & StoreConfig>
}

/** Says which node to run, and which state machine it replicates in the place of the store. */
export interface MachineNodeOptions<Command, Result, State, Query> extends StartRaftOptions {
  /** The machine of this node alone, in its first state. */
  readonly machine: StateMachine<Command, Result, State, Query>
}

const optionNames = {
  id: true,
  peers: true,
  directory: true,
  cluster: true,
  secret: true,
  listen: true,
  join: true,
  config: true,
  client: true,
  machine: true,
  onEvent: true,
} satisfies Record<keyof StartRaftOptions | 'machine', true>

/**
 * Runs one node of a cluster in this process, with a client of the cluster: `store`, or `client` for
 * a machine of your own. Resolves when the node listens. `ready` waits for the other nodes.
 *
 * @throws `RangeError` if the options cannot work, and the `HostError`s of `startNode`.
 */
export function startRaft<Command, Result, State, Query>(
  options: MachineNodeOptions<Command, Result, State, Query>,
): Promise<RunningRaft & { readonly client: RaftClient<Command, Result, Query> }>
/** Runs one node of the replicated store. */
export function startRaft(
  options: StartRaftOptions,
): Promise<RunningRaft & { readonly store: StoreClient }>
export async function startRaft(
  options: StartRaftOptions & { readonly machine?: StateMachine },
): Promise<RunningRaft> {
  const { id, peers, directory, machine, onEvent } = options
  refuseUnknown(options, optionNames)
  refuseUnknown(options.config ?? {}, { ...raftDefaults, ...storeDefaults })
  const nodes = Object.keys(peers)
  const address = nodes.includes(id) ? peers[id] : undefined
  if (address === undefined)
    throw new RangeError(`${id} is not one of the peers: ${nodes.join(', ')}`)
  const config = { ...options.config, nodes: options.join === true ? [] : nodes }
  const build = machine === undefined ? replicatedStore(config) : replicated(() => machine, config)
  const shapes = machine === undefined ? storeShapes : []
  let node: RaftNode | undefined
  const host = await startNode({
    ...credentialsOf(options),
    ...endpointOf(options.listen ?? address),
    ...(onEvent === undefined ? {} : { onEvent }),
    id,
    directory,
    peers,
    shapes,
    build: (context) => {
      const built = build(context)
      node = 'node' in built ? built.node : built
      return built
    },
  })
  assert(node !== undefined, 'a host that has started has built its process')
  const port = portTo({ ...options, peers: { ...peers, [id]: host.url } }, shapes)
  const { entryBytesMax, sessionWindow } = { ...raftDefaults, ...config }
  const asking = { entryBytesMax, pipelineMax: sessionWindow, ...options.client, nodes }
  return Object.assign(
    new RunningRaft(host, node, port, nodes),
    machine === undefined
      ? { store: new StoreClient(port, asking) }
      : { client: new RaftClient(port, asking, machine.format) },
  )
}

/** A misspelt `join` or `secret` must not pass in silence. */
function refuseUnknown(given: object, known: object): void {
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(known, name))
  if (unknown !== undefined) throw new RangeError(`${unknown} is not an option of startRaft`)
}
