import { randomUUID } from 'node:crypto'
import {
  checkEmbedded,
  embed,
  type EmbeddedOptions,
  type OpenGateway,
  type ReadyOptions,
} from '@lockstep/host'
import { startInDirectory } from '@lockstep/host/internal'
import type { Milliseconds, NodeId } from '@lockstep/process'
import {
  checkOptions,
  guarded,
  InvalidOptionError,
  option,
  type OptionRules,
} from '@lockstep/process/async'
import { treeServer } from '../../tree/server.ts'
import { treeShapes } from '../../tree/shapes.ts'
import { knownSettings } from '../known-settings.ts'
import { RunningZab } from '../running-zab.ts'
import { membersOf, type StartZabOptions } from '../start-zab.ts'
import { openClientPort } from './client-port.ts'
import { clientPortDefaults, clientPortRules, type ClientPortSettings } from './settings.ts'

/** A server's ensemble configuration. The `peers` are server-to-server addresses, not client ports. */
export interface EnsembleOptions
  extends Omit<EmbeddedOptions, 'bootstrap' | 'directory' | 'onEvent'> {
  /** The `peers` that serve clients but do not vote. None by default. */
  readonly observers?: readonly NodeId[]
}

/** Options of `startZooKeeper`. The default is a standalone server on a free port, with an empty tree. */
export interface StartZooKeeperOptions
  extends Partial<ClientPortSettings>,
    Pick<StartZabOptions, 'bootstrap' | 'config' | 'onEvent'> {
  /** The address for clients. Default: `127.0.0.1`. Any client that reaches it can access whatever no ACL protects. */
  readonly host?: string
  /** The port for clients. Default: 0, which picks a free one. */
  readonly port?: number
  /** Keeps the tree across restarts. By default a temporary one is used, and removed at the end. */
  readonly directory?: string
  /** Sessions time out after 2 to 20 of these, unless `config` says otherwise. Default: 2,000. */
  readonly tickTime?: Milliseconds
  /** Makes the server one of several. It needs a `directory` then. */
  readonly ensemble?: EnsembleOptions
  /** Called with the reason why a client was refused, where ZooKeeper's protocol cannot tell the client. */
  readonly onWarning?: (text: string, facts: Readonly<Record<string, unknown>>) => void
}

/** A server that ZooKeeper's clients can use. */
export interface RunningZooKeeper extends AsyncDisposable {
  /** `host:port`, as clients take it. */
  readonly connectionString: string
  readonly port: number
  /** Resolves when the server is down: with `undefined` after `stop`, otherwise with the error that stopped it. */
  readonly ended: Promise<Error | undefined>
  /** Resolves once the server has a leader and serves clients. A single server is ready from the start. */
  ready(options?: ReadyOptions): Promise<void>
  /** Completes the requests in flight, and closes all connections. Sessions survive in `directory`. */
  stop(): Promise<void>
}

const rules: OptionRules<StartZooKeeperOptions> = {
  ...clientPortRules,
  host: option.text,
  port: option.count({ min: 0, max: 65_535 }),
  directory: option.text,
  tickTime: option.count({ max: 100_000_000 }),
  ensemble: option.any,
  bootstrap: option.flag,
  config: option.any,
  onEvent: option.callback,
  onWarning: option.callback,
}

/**
 * Runs a server in this process that speaks the protocol of ZooKeeper 3.9. A single server resolves when it
 * serves clients, and a member of an ensemble when it listens.
 *
 * @throws `InvalidOptionError` if the options are invalid, and the `HostError`s of `startNode`.
 */
export async function startZooKeeper(
  options: StartZooKeeperOptions = {},
): Promise<RunningZooKeeper> {
  checkOptions(options, rules)
  const unknown = Object.keys(options).find((name) => !Object.hasOwn(rules, name))
  if (unknown !== undefined) throw new InvalidOptionError(`${unknown} is not an option`)
  if (options.directory === undefined && options.ensemble !== undefined) {
    throw new InvalidOptionError('a server of an ensemble needs a directory')
  }
  return startInDirectory(options.directory, 'lockstep-zookeeper-', (directory, cleanUp) =>
    startIn(directory, options, cleanUp),
  )
}

async function startIn(
  directory: string,
  options: StartZooKeeperOptions,
  cleanUp: () => Promise<void>,
): Promise<RunningZooKeeper> {
  const { port = 0, ensemble, onWarning = () => {} } = options
  // Node would treat an empty address as all interfaces.
  const host = options.host || '127.0.0.1'
  const own = nodeOptionsOf(directory, options)
  checkEmbedded(own, { observers: option.any }, knownSettings)
  const build = treeServer({ ...own.config, ...membersOf(own), tree: { ...own.config } })
  const started = await embed(own, { name: 'zk', shapes: treeShapes }, build)
  const node = new RunningZab(started)
  const given = Object.entries(options).filter(([, value]) => value !== undefined)
  const settings = { ...clientPortDefaults, ...Object.fromEntries(given) }
  const warn = guarded('onWarning', onWarning)
  let gateway: OpenGateway
  try {
    if (ensemble === undefined) await readyStandalone(node, options)
    gateway = await openClientPort(
      { ...started, listen: { host, port }, warn },
      settings,
      directory,
    )
  } catch (error) {
    await node.stop()
    throw error
  }
  const ended = node.ended.then(async (failure) => {
    await gateway.close()
    await cleanUp()
    return failure
  })
  const stop = async (): Promise<void> => {
    await node.stop()
    await ended
  }
  return {
    connectionString: gateway.endpoint,
    port: gateway.port,
    ended,
    ready: (limits) => node.ready(limits),
    stop,
    [Symbol.asyncDispose]: stop,
  }
}

/** No peer can send a standalone server its tree, so it would wait for ever. */
async function readyStandalone(
  node: RunningZab,
  { bootstrap }: StartZooKeeperOptions,
): Promise<void> {
  if (bootstrap === false && node.view().currentEpoch === 0) {
    throw new InvalidOptionError(
      'the directory is empty, and this single server must not bootstrap a new tree: restore its data, or allow the bootstrap for one start',
    )
  }
  await node.ready()
}

function nodeOptionsOf(
  directory: string,
  { ensemble, tickTime = 2000, bootstrap, config, onEvent }: StartZooKeeperOptions,
): StartZabOptions {
  // A standalone server has no peers to use its quorum port, or to send a better vote.
  const alone = { id: 'n1', peers: { n1: '127.0.0.1:0' }, secret: randomUUID() }
  return {
    ...(ensemble ?? alone),
    directory,
    ...(bootstrap !== undefined && { bootstrap }),
    ...(onEvent && { onEvent }),
    config: {
      sessionMinMs: 2 * tickTime,
      sessionMaxMs: 20 * tickTime,
      // The transaction that ends a session is the only bound.
      ephemeralsMax: Number.MAX_SAFE_INTEGER,
      ...(ensemble === undefined && { finalizeWaitMs: 1 }),
      ...config,
    },
  }
}
