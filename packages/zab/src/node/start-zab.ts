import { randomUUID } from 'node:crypto'
import { checkEmbedded, embed, type EmbeddedOptions } from '@lockstep/host'
import { bootstrapOf } from '@lockstep/host/internal'
import type { NodeId } from '@lockstep/process'
import { checkOptions, InvalidOptionError, option, type OptionRules } from '@lockstep/process/async'
import { clientRules } from '../core/client.ts'
import { adaptMachine } from '../core/machine-adapter.ts'
import {
  broadcast,
  type Machine,
  TreeClient,
  type TreeClientOptions,
  type TreeConfig,
  treeServer,
  treeShapes,
  ZabClient,
  type ZabClientOptions,
  type ZabConfig,
  type ZabOptions,
} from '../index.ts'
import { treeClientRules } from '../tree/client/options.ts'
import { knownSettings } from './known-settings.ts'
import { RunningZab } from './running-zab.ts'

/** Options of `startZab`. All servers must pass the same `peers`. The default name of an ensemble is `zab`. */
export interface StartZabOptions extends EmbeddedOptions {
  /** The `peers` that serve clients but do not vote. None by default. */
  readonly observers?: readonly NodeId[]
  /** The settings that differ from the defaults. All servers of an ensemble have the same. */
  readonly config?: Partial<ZabConfig & TreeConfig>
  /** The options of the built-in client. */
  readonly client?: Omit<TreeClientOptions, 'nodes'>
}

/** Options of a server that replicates your own state machine instead of the tree. */
export interface MachineNodeOptions<Command, Result, Query> extends StartZabOptions {
  /** This server's own instance of the machine, in its initial state. */
  readonly machine: Machine<Command, Result, Query>
  readonly client?: Omit<ZabClientOptions, 'nodes'>
}

const rules: OptionRules<
  Omit<MachineNodeOptions<never, never, never>, keyof EmbeddedOptions | 'config'>
> = { observers: option.any, client: option.any, machine: option.having('apply') }

/**
 * Runs one server of an ensemble in this process, with a client that prefers this server: `tree`, or `client`
 * for a machine of your own. Resolves when the server listens. `ready` waits for the others.
 *
 * @throws `InvalidOptionError` if the options are invalid, and the `HostError`s of `startNode`.
 */
export function startZab<Command, Result, Query>(
  options: MachineNodeOptions<Command, Result, Query>,
): Promise<RunningZab & { readonly client: ZabClient<Command, Result, Query> }>
/** Runs one server of the znode tree. The session of `tree` opens at its first call, and ends with `stop`. */
export function startZab(
  options: StartZabOptions,
): Promise<RunningZab & { readonly tree: TreeClient }>
export async function startZab(
  options: StartZabOptions & { readonly machine?: Machine },
): Promise<RunningZab> {
  checkEmbedded(options, rules, knownSettings)
  const { id, peers, machine, config = {} } = options
  const ensemble = { ...config, ...membersOf(options) }
  const clientOptions = { ...options.client, nodes: [...new Set([id, ...Object.keys(peers)])] }
  if (machine !== undefined) {
    checkOptions<ZabClientOptions>(clientOptions, clientRules)
    const own = adaptMachine(machine)
    const started = await embed(
      options,
      { name: 'zab', shapes: [] },
      broadcast(() => own, ensemble),
    )
    return Object.assign(new RunningZab(started), {
      client: new ZabClient(started.port, clientOptions),
    })
  }
  checkOptions(clientOptions, treeClientRules)
  const build = treeServer({ ...ensemble, tree: config })
  const started = await embed(options, { name: 'zab', shapes: treeShapes }, build)
  const tree = new TreeClient(started.port, { secret: randomUUID(), ...clientOptions })
  return Object.assign(new RunningZab(started, tree), { tree })
}

/** The members of the ensemble, and whether this server may bootstrap it. */
export function membersOf(options: StartZabOptions): ZabOptions {
  const { peers, observers = [] } = options
  const ids = Object.keys(peers)
  if (!Array.isArray(observers) || !observers.every((id: NodeId) => ids.includes(id))) {
    throw new InvalidOptionError(`observers must be among the peers: ${ids.join(', ')}`)
  }
  return { voters: ids.filter((id) => !observers.includes(id)), observers, ...bootstrapOf(options) }
}
