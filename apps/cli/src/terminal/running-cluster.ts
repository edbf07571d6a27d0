/** How a command finds a running cluster, and connects to it. */
import { resolve } from 'node:path'
import { BreakablePort, isRunning, readClusterFile, readSecret } from '@lockstep/cluster'
import { connectClient, type TlsOptions } from '@lockstep/host'
import type { NodeId, Shapes } from '@lockstep/process'
import type { Command } from 'commander'
import { integerBetween } from './arguments.ts'
import { secretFileOption } from './live-options.ts'
import { type Peers, withPeers } from './peers.ts'
import { type TlsFiles, tlsOf, withTlsFiles } from './tls-files.ts'
import { UsageError } from './usage.ts'

/** Which running cluster a command uses. */
export interface ClusterOptions extends TlsFiles {
  /** The directory of a cluster that `lockstep cluster` runs. Ignored if `peers` is set. */
  readonly cluster: string
  readonly peers?: Peers | undefined
  readonly clusterName?: string
  readonly timeout: number
  readonly secretFile?: string
}

/** Adds the options that reach a cluster of a lab. */
export function withClusterOptions(command: Command, lab: string): Command {
  command.option('--cluster <directory>', "the directory of 'lockstep cluster'", `.lockstep/${lab}`)
  withPeers(command, 'the addresses of a deployed cluster', 'cluster')
    .option('--cluster-name <name>', `with --peers: the name of the cluster (default: "${lab}")`)
    .option('--timeout <ms>', 'how long to keep retrying', integerBetween(1, 600_000), 10_000)
    .addOption(secretFileOption())
  return withTlsFiles(command)
}

/** A cluster's addresses and credentials. */
export interface RunningCluster {
  readonly name: string
  readonly lab: string
  readonly urls: Peers
  /** The process IDs of the nodes, which only `lockstep cluster` records. */
  readonly pids: ReadonlyMap<NodeId, number>
  readonly secret: string | undefined
  /** Only a deployed cluster has TLS. */
  readonly tls?: TlsOptions | undefined
}

/** Finds a cluster by its peers or in its directory. Throws a `UsageError` if there is none. */
export async function runningCluster(
  options: ClusterOptions,
  lab: string,
): Promise<RunningCluster> {
  const { peers, clusterName } = options
  const secret = (await readSecret(options.secretFile))?.text
  if (peers !== undefined) {
    return {
      name: clusterName ?? lab,
      lab,
      urls: peers,
      pids: new Map(),
      secret,
      tls: tlsOf(options),
    }
  }
  if (clusterName !== undefined) throw new UsageError('--cluster-name needs --peers.')
  const directory = resolve(options.cluster)
  const file = await readClusterFile(directory)
  if (file === undefined || !isRunning(file.pid)) {
    throw new UsageError(
      `No cluster runs in ${directory}. Start one with 'lockstep cluster ${lab}', name its directory with --cluster, or give the addresses of its nodes with --peers.`,
    )
  }
  const urls = Object.fromEntries(file.nodes.map(({ id, url }) => [id, url]))
  const pids = new Map(file.nodes.map(({ id, pid }) => [id, pid]))
  return { name: file.cluster, lab: file.lab, urls, pids, secret }
}

/** The identity and message schemas of a connecting client. */
interface ClientIdentity {
  /** The lab that the cluster runs. */
  readonly lab: string
  /** The prefix of the client's ID. */
  readonly name: string
  readonly shapes: Shapes
}

/** The permanent handshake errors, each with a hint for the user. */
const permanentRefusals: ReadonlyMap<string, string> = new Map([
  ['secret-needed', ''],
  ['no-secret', ''],
  ['wrong-secret', ''],
  ['unproven', ''],
  ['bad-tls', ' Check --tls-ca, --tls-cert and --tls-key.'],
  ['wrong-cluster', ' Name that cluster with --cluster-name.'],
  ['wrong-node', ' Correct --peers.'],
])

/** A connection to a running cluster. */
export interface ClusterConnection {
  readonly port: BreakablePort
  readonly cluster: RunningCluster
  /** Aborted when the connection ends, also by a refusal. */
  readonly signal: AbortSignal
}

/**
 * Connects to the cluster as a client, runs `work`, and disconnects. Throws a `UsageError` if the nodes have
 * another secret or other names.
 */
export async function withCluster<Value>(
  options: ClusterOptions,
  { lab, name, shapes }: ClientIdentity,
  work: (connection: ClusterConnection) => Promise<Value>,
): Promise<Value> {
  const cluster = await runningCluster(options, lab)
  let refuse: (error: Error) => void = () => undefined
  const refused = new Promise<never>((_, reject) => {
    refuse = reject
  })
  const connection = connectClient({
    // Process IDs repeat across machines and containers, and ZAB's servers trust the name of a client.
    id: `${name}-${crypto.randomUUID()}`,
    cluster: cluster.name,
    nodes: cluster.urls,
    shapes,
    tls: cluster.tls,
    ...(cluster.secret === undefined ? {} : { secret: cluster.secret }),
    onRefused: (node, code, text) => {
      const remedy = permanentRefusals.get(code)
      if (remedy === undefined) return
      port.end()
      refuse(new UsageError(`There is no link to ${node}: ${text}.${remedy}`))
    },
  })
  const port = new BreakablePort(connection)
  const closing = new AbortController()
  try {
    return await Promise.race([work({ port, cluster, signal: closing.signal }), refused])
  } finally {
    closing.abort()
    await connection.close()
  }
}
