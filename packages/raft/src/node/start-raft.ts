import { checkEmbedded, embed, type EmbeddedOptions } from '@lockstep/host'
import { option, type OptionRules } from '@lockstep/process/async'
import {
  RaftClient,
  type RaftConfig,
  raftDefaults,
  replicated,
  replicatedStore,
  type StateMachine,
  StoreClient,
  type StoreConfig,
} from '../index.ts'
import { bootstrapOptionsOf, awaitBootstrapDelay } from './bootstrap.ts'
import { clientOptionsOf, type ConnectRaftOptions, storeProtocol } from './connect-raft.ts'
import { knownSettings } from './known-settings.ts'
import { RunningRaft } from './running-raft.ts'

/** Options of `startRaft`. All initial members of a cluster must pass the same `peers`. */
export interface StartRaftOptions extends ConnectRaftOptions, EmbeddedOptions {
  /** This node is not an initial one. It never bootstraps, and waits until `changeMembership` adds it. */
  readonly join?: boolean
  /** The settings that differ from the defaults. All nodes of a cluster have the same. */
  readonly config?: Partial<RaftConfig & StoreConfig>
}

/** Options of a node that replicates your own state machine instead of the store. */
export interface MachineNodeOptions<Command, Result, State, Query> extends StartRaftOptions {
  /** This node's own instance of the machine, in its initial state. */
  readonly machine: StateMachine<Command, Result, State, Query>
}

const rules: OptionRules<
  Omit<MachineNodeOptions<never, never, never, never>, keyof EmbeddedOptions | 'config'>
> = {
  join: option.flag,
  client: option.any,
  machine: option.having('apply'),
}

/**
 * Runs one node of a cluster in this process, with a client of the cluster: `store`, or `client` for a
 * machine of your own. Resolves when the node listens, and a long default bootstrap delay is over. `ready`
 * waits for the other nodes.
 *
 * @throws `InvalidOptionError` if the options are invalid, and the `HostError`s of `startNode`.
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
  checkEmbedded(options, rules, knownSettings)
  const { machine } = options
  const { electionTimeoutMaxMs = raftDefaults.electionTimeoutMaxMs } = options.config ?? {}
  const config = { ...options.config, ...bootstrapOptionsOf(options, electionTimeoutMaxMs) }
  const { entryBytesMax = raftDefaults.entryBytesMax, sessionWindow = raftDefaults.sessionWindow } =
    config
  const clientOptions = { entryBytesMax, pipelineMax: sessionWindow, ...clientOptionsOf(options) }
  if (machine === undefined) {
    const started = await embed(options, storeProtocol, replicatedStore(config))
    const node = new RunningRaft({ ...started, process: started.process.node })
    await awaitBootstrapDelay(started.port, started.process.node, config, options)
    return Object.assign(node, { store: new StoreClient(started.port, clientOptions) })
  }
  const build = replicated(() => machine, config)
  const started = await embed(options, { ...storeProtocol, shapes: [] }, build)
  const client = new RaftClient(started.port, clientOptions, machine.format)
  await awaitBootstrapDelay(started.port, started.process, config, options)
  return Object.assign(new RunningRaft(started), { client })
}
