import { setTimeout as sleep } from 'node:timers/promises'
import {
  checkEmbedded,
  embed,
  type EmbeddedOptions,
  type Embedding,
  endpointOf,
  type GatewayNode,
  type TlsOptions,
  tlsRule,
} from '@lockstep/host'
import { startInDirectory } from '@lockstep/host/internal'
import { isLoopback } from '@lockstep/host/loopback'
import type { Milliseconds } from '@lockstep/process'
import {
  guarded,
  InvalidOptionError,
  option,
  type OptionRule,
  type OptionRules,
} from '@lockstep/process/async'
import { electionTimer } from '../../core/election/elections.ts'
import { limitsOf } from '../../core/limits.ts'
import {
  replicatedStore,
  StoreClient,
  type StoreContext,
  type StoreNode,
  type StoreOptions,
} from '../../index.ts'
import { bootstrapOptionsOf } from '../bootstrap.ts'
import { clientOptionsOf, storeProtocol } from '../connect-raft.ts'
import { knownSettings } from '../known-settings.ts'
import { RunningRaft } from '../running-raft.ts'
import type { StartRaftOptions } from '../start-raft.ts'
import { completeStoreConfig, storeLimitsOf } from '../../store/config.ts'
import { type ClientPort, EtcdServer } from './gateway.ts'
import { checkQuota, shortageOf } from './memory.ts'

/** Options of `startEtcd`. The default is a single-member cluster on free ports, in a temporary directory. */
export interface StartEtcdOptions extends Partial<StartRaftOptions> {
  /** Where clients are served. Default: `['http://127.0.0.1:0']`, which picks a free port. */
  readonly clientUrls?: readonly string[]
  /** The client URLs shown in the member list. Default: those on which it listens. */
  readonly advertiseClientUrls?: readonly string[]
  /** The certificates of the `https` URLs among `clientUrls`. `tls` is for the links between nodes. */
  readonly clientTls?: TlsOptions | undefined
  /** The interval of progress notifications to idle watches that request them. Default: ten minutes. */
  readonly progressNotifyMs?: Milliseconds
  /** Called for rejected clients and other problems. */
  readonly onWarning?: GatewayNode['warn']
}

const etcdTimeouts = { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 2000, heartbeatMs: 100 }

/** The settings in which a member of etcd differs from `raftDefaults` and `storeDefaults`. */
export const etcdDefaults: NonNullable<StartRaftOptions['config']> = {
  ...etcdTimeouts,
  historyRevisions: Number.POSITIVE_INFINITY,
  quotaBytes: 256 * 1024 * 1024,
  readKeysMax: 100_000,
  removedKeysMax: 100_000,
  // The largest value takes twice its bytes between nodes, if none of them is ASCII.
  answerBytesMax: 3.5 * 1024 * 1024,
}

/** A node of the store in this process that serves etcd's clients. */
export type RunningEtcd = RunningRaft & {
  /** The URLs on which clients are served. */
  readonly endpoints: readonly string[]
  /** The first of the `endpoints`. */
  readonly endpoint: string
  /** A client of the same keys. */
  readonly store: StoreClient
}

interface EtcdParts {
  readonly server: EtcdServer
  readonly endpoints: readonly string[]
  readonly store: StoreClient
  readonly cleanUp: () => Promise<void>
}

const urls: OptionRule = (given) => {
  const isUrl = (url: unknown): boolean =>
    typeof url === 'string' &&
    url.length <= 256 &&
    /^https?:\/\/[^/@?#]+\/?$/.test(url) &&
    URL.canParse(url)
  const isValid =
    Array.isArray(given) && given.length >= 1 && given.length <= 8 && given.every(isUrl)
  return given === undefined || isValid
    ? undefined
    : 'one to eight URLs such as http://127.0.0.1:2379'
}

const rules: OptionRules<Omit<StartEtcdOptions, keyof EmbeddedOptions | 'config'>> = {
  join: option.flag,
  client: option.any,
  clientUrls: urls,
  advertiseClientUrls: urls,
  clientTls: tlsRule,
  progressNotifyMs: option.duration(),
  onWarning: option.callback,
}

/**
 * Runs a node of the store in this process, and serves etcd's clients. A single member is ready when this
 * resolves, unless it waits for its cluster with an empty disk. For one of several, `ready` waits for the
 * others.
 *
 * @throws `InvalidOptionError` if the options are invalid, and the `HostError`s of `startNode`.
 */
export async function startEtcd(given: StartEtcdOptions = {}): Promise<RunningEtcd> {
  const { id = 'default', peers = { [id]: '127.0.0.1:0' }, directory = '' } = given
  const options = { ...given, id, peers, directory }
  checkEmbedded(options, rules, knownSettings)
  checkQuota(given.config?.quotaBytes)
  // A small store runs well in a small container, so the default quota is not refused.
  const why = shortageOf(given.config?.quotaBytes ?? etcdDefaults.quotaBytes)
  if (why !== undefined) given.onWarning?.('may run out of memory', { why })
  const ports = portsOf(given)
  return startInDirectory(given.directory, 'lockstep-etcd-', (path, cleanUp) =>
    start({ ...options, directory: path }, ports, cleanUp),
  )
}

function portsOf({
  clientUrls = ['http://127.0.0.1:0'],
  clientTls,
}: StartEtcdOptions): readonly ClientPort[] {
  if (clientUrls.some((url) => url.startsWith('https:')) !== (clientTls !== undefined)) {
    throw new InvalidOptionError(
      'a client URL with https and a certificate for clients need each other',
    )
  }
  return clientUrls.map((url) => ({
    ...endpointOf(url.replace(/^http/, 'ws')),
    tls: url.startsWith('https:') ? clientTls : undefined,
  }))
}

/** Such a member is nearly always a test or a development server, and etcd's own does not wait either. */
function isAloneOnLoopback({ id, peers, listen = peers[id] ?? '' }: StartRaftOptions): boolean {
  return Object.keys(peers).length === 1 && isLoopback(endpointOf(listen).host)
}

async function start(
  options: StartEtcdOptions & StartRaftOptions,
  ports: readonly ClientPort[],
  cleanUp: EtcdParts['cleanUp'],
): Promise<RunningEtcd> {
  const { cluster = storeProtocol.name, secret, tls, onWarning = () => undefined } = options
  const { electionTimeoutMaxMs = etcdTimeouts.electionTimeoutMaxMs } = options.config ?? {}
  const delay = isAloneOnLoopback(options) && { bootstrapDelayMs: options.bootstrapDelayMs ?? 0 }
  const bootstrap = bootstrapOptionsOf({ ...options, ...delay }, electionTimeoutMaxMs)
  const clientOptions = clientOptionsOf(options)
  const started = await embed(options, storeProtocol, builder({ ...options.config, ...bootstrap }))
  const { host, process: node, port } = started
  const warn = guarded('onWarning', onWarning)
  const server = new EtcdServer(
    { host, process: node, cluster, secret, tls, warn },
    options.progressNotifyMs,
  )
  try {
    const endpoints: string[] = []
    for (const one of ports) endpoints.push(await server.listen(one))
    server.advertise(options.advertiseClientUrls ?? endpoints, started.url)
    const { entryBytesMax, sessionWindow: pipelineMax } = node.config
    const store = new StoreClient(port, { entryBytesMax, pipelineMax, ...clientOptions })
    const running = runningOf(started, { server, endpoints, store, cleanUp })
    const { bootstrap: mayBootstrap = false, bootstrapDelayMs: delayMs = 0 } = bootstrap
    if (mayBootstrap && delayMs > 0 && node.raft.log.last === 0) {
      warn('waits for an existing cluster before it bootstraps one', {
        delayMs,
        remedy: 'for a new cluster, give --bootstrap-delay 0 or bootstrapDelayMs: 0',
      })
    }
    await electSoleVoter(started, running)
    return running
  } catch (error) {
    await Promise.all([server.close(), host.stop(0), port.close()])
    throw error
  }
}

/**
 * The logs of earlier releases do not name their limits. Their entries were applied under the store's own
 * defaults, and under `etcdDefaults` an operation that was refused would now take effect.
 */
function builder(given: StoreOptions): (context: StoreContext) => StoreNode {
  const chosen = Object.entries(given).filter(([, value]) => value !== undefined)
  const build = replicatedStore({
    ...etcdDefaults,
    ...Object.fromEntries(chosen),
    nodes: given.nodes,
  })
  const { quotaBytes: _, ...earlier } = completeStoreConfig(given)
  return (context) => {
    const built = build(context)
    built.node.replica.assume(limitsOf(earlier, storeLimitsOf(earlier)))
    return built
  }
}

/**
 * A single member needs no election timeout. With an empty disk it campaigns once the bootstrap delay is
 * over, unless its cluster has reached it by then.
 */
async function electSoleVoter(
  { host, process: node }: Embedding<StoreNode>,
  running: RunningRaft,
): Promise<void> {
  const { raft, config } = node
  if (!isSoleVoter(node)) return
  if (raft.log.last === 0) {
    if (config.bootstrap === false) return
    await sleep(config.bootstrapDelayMs)
    if (Object.keys(host.peers()).length > 0) return
  }
  // The member's own timer may have been first.
  if (raft.leader === undefined) host.step(() => node.timeout(electionTimer))
  await running.ready()
}

function isSoleVoter({ id, raft }: StoreNode): boolean {
  const { voters, outgoing } = raft.log.configuration
  return voters.length === 1 && voters[0] === id && outgoing.length === 0
}

/** The gateway closes before a node that stops, so that the calls in flight can finish. */
function runningOf(
  started: Embedding<StoreNode>,
  { server, endpoints, store, cleanUp }: EtcdParts,
): RunningEtcd {
  const node = new RunningRaft({ ...started, process: started.process.node })
  const stopNode = node.stop.bind(node)
  const ended = node.ended.then(async (failure) => {
    await server.close()
    await cleanUp()
    return failure
  })
  const stop = async (): Promise<void> => {
    await server.close()
    await stopNode()
    await ended
  }
  return Object.assign(node, { endpoints, endpoint: endpoints[0] as string, store, ended, stop })
}
