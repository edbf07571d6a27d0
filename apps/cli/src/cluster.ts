import { once } from 'node:events'
import { mkdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { createInterface, type Interface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { nodeProgram } from '@lockstep/playground/node'
import { HostError, lockDirectory } from '@lockstep/host'
import { gateways } from '@lockstep/playground/gateways'
import { loadLab } from '@lockstep/playground/load-lab'
import type { NodeId } from '@lockstep/process'
import { counted } from '@lockstep/process/internal'
import type { Lab } from '@lockstep/sim'
import type { Command } from 'commander'
import {
  Administrator,
  type Change,
  Cluster,
  ClusterClient,
  holderOf,
  liveScenario,
  readSecret,
} from '@lockstep/cluster'
import { withFallbacks } from './adjustments.ts'
import { ClusterConsole } from './console.ts'
import { refuseMisplacedDisk } from './terminal/misplaced-disk.ts'
import { integerBetween } from './terminal/arguments.ts'
import { type LiveFlags, withLiveFlags } from './terminal/live-options.ts'
import { printDiagnostic, printLine, printTable } from './terminal/output.ts'
import { endingSignal, exitCodeOfSignal } from '@lockstep/cluster/signals'
import { messageOf } from '@lockstep/process/async'
import { UsageError } from './terminal/usage.ts'

interface ClusterCommandOptions extends LiveFlags {
  readonly nodes: number
  readonly observers?: number
  readonly dir?: string
  readonly restart?: boolean
  /** `false` stands for `--no-gateway`. */
  readonly gateway?: number | false
}

export function addCluster(program: Command): void {
  const cluster = program
    .command('cluster')
    .description(
      'Runs a live cluster with one OS process per node, and a prompt for operations and faults.',
    )
    .argument('<lab>', 'a lab that runs live, such as raft, or its file')
    .option('--nodes <number>', 'how many nodes', integerBetween(1, 9), 3)
    .option(
      '--observers <number>',
      'how many non-voting nodes to add, if the lab supports them',
      integerBetween(1, 6),
    )
    .option(
      '--dir <directory>',
      'the directory for the disks of the nodes; by default .lockstep/<lab>',
    )
    .option('--restart', 'restart a node when it crashes')
    .option(
      '--gateway <port>',
      'the first port for outside clients, if the lab serves them; by default any free ones, and none with a secret',
      integerBetween(0, 65_000),
    )
    .option('--no-gateway', 'serve no outside clients')
  withLiveFlags(cluster)
    .addHelpText('after', '\nExample:\n  lockstep cluster raft --nodes 5')
    .action(clusterCommand)
}

async function clusterCommand(source: string, options: ClusterCommandOptions): Promise<void> {
  const lab = await loadLab(source)
  const directory = resolve(options.dir ?? `.lockstep/${lab.name}`)
  await refuseMisplacedDisk(join(directory, 'n1'), [directory])
  await mkdir(directory, { recursive: true })
  const lock = await lockDirectory(directory).catch((error: unknown) => {
    throw error instanceof HostError && error.code === 'directory-locked'
      ? new UsageError(`A cluster runs in ${directory} already. Choose another with --dir.`)
      : error
  })
  try {
    await runCluster(lab, source, directory, options)
  } finally {
    await lock.release()
  }
}

/** Runs a cluster until the user quits or a signal arrives. */
async function runCluster(
  lab: Lab,
  source: string,
  directory: string,
  options: ClusterCommandOptions,
): Promise<void> {
  const { name } = lab
  const { observers, flaw: flaws = [] } = options
  const nodes = options.nodes + (observers ?? 0)
  const given = { ...options.set, ...(observers !== undefined && { observers }) }
  const settings = withFallbacks(lab, given)
  const scenario = liveScenario(lab, { nodes, flaws, settings })
  const secret = await readSecret(options.secretFile)
  const shutdownSignal = endingSignal()
  const monitor = new NodeMonitor(options.restart === true)
  const cluster = await Cluster.start({
    program: nodeProgram(source),
    lab,
    cluster: name,
    nodes,
    directory,
    flaws,
    settings,
    metrics: true,
    gatewayPort: gatewayPortOf(lab, options),
    secret,
    logLevel: options.logLevel,
    onChange: (change) => monitor.onChange(change),
  })
  const client = new ClusterClient({
    lab,
    scenario,
    cluster: name,
    id: `console-${process.pid}`,
    nodes: cluster.urls,
    secret: secret?.text,
  })
  const administrator = new Administrator({
    lab,
    cluster,
    name,
    id: `members-${process.pid}`,
    secret: secret?.text,
  })
  monitor.begin(cluster, (urls) => {
    client.setNodes(urls)
    administrator.changed()
  })
  try {
    const console = new ClusterConsole({ cluster, lab, client, administrator })
    const leader = await firstLeader(cluster, lab)
    printTable(await console.status())
    printAddresses(cluster)
    if (leader !== undefined) printLine(`The cluster is ready, and ${leader} leads.`)
    printLine(
      `${counted(cluster.nodes.length, 'node')} in ${directory}. Type 'help' for what can be done.`,
    )
    const shutdown = new AbortController()
    void shutdownSignal.then((signal) => {
      process.exitCode = exitCodeOfSignal(signal)
      shutdown.abort()
    })
    await prompt(console, shutdown.signal)
    await console.close()
  } finally {
    await client.close()
    await administrator.close()
    await cluster.stop()
  }
}

/** Outside clients need no secret, so a cluster that has one serves them only on request. */
function gatewayPortOf(
  lab: Lab,
  { gateway, secretFile }: ClusterCommandOptions,
): number | undefined {
  if (gateway === false) return undefined
  if (gateways.has(lab.name)) return gateway ?? (secretFile === undefined ? 0 : undefined)
  if (gateway === undefined) return undefined
  throw new UsageError(`The lab '${lab.name}' has no gateway for outside clients.`)
}

function printAddresses(cluster: Cluster): void {
  for (const { id, metrics } of cluster.status()) printLine(`${id} has its metrics at ${metrics}`)
  printLine(`Each node logs to node.log in its folder; 'log n1' shows the end of it.`)
  const { gateway } = cluster
  if (gateway === undefined) return
  printLine(`${gateway.protocol} clients connect to ${gateway.endpoints}`)
  printLine(`Try: ${gateway.command}`)
}

/** Waits a few seconds for the first election, so that the first table does not show a leaderless cluster. */
async function firstLeader(cluster: Cluster, lab: Lab): Promise<NodeId | undefined> {
  if (!lab.roles.includes('leader')) return undefined
  for (let attempt = 0; attempt < 50; attempt++) {
    const leader = await holderOf(cluster, lab, 'leader')
    if (leader !== undefined) return leader
    await sleep(100)
  }
  return undefined
}

/** Reports node crashes, and with `--restart` restarts the nodes. */
class NodeMonitor {
  readonly #restart: boolean
  #cluster: Cluster | undefined
  #setNodes: ((nodes: Readonly<Record<NodeId, string>>) => void) | undefined

  constructor(restart: boolean) {
    this.#restart = restart
  }

  /** Calls `setNodes` with the nodes' addresses whenever a node comes up. */
  begin(cluster: Cluster, setNodes: (nodes: Readonly<Record<NodeId, string>>) => void): void {
    this.#cluster = cluster
    this.#setNodes = setNodes
  }

  onChange(change: Change): void {
    const cluster = this.#cluster
    if (cluster === undefined) return
    if (change.type === 'up' || change.type === 'removed') this.#setNodes?.(cluster.lastUrls)
    if (change.type !== 'down' || change.asked) return
    const { id, ended } = change
    const how = ended.signal ?? `exit code ${ended.code}`
    printDiagnostic(`${id} died (${how})${ended.said === '' ? '' : `: ${ended.said}`}`)
    if (ended.hasRefused === true)
      printDiagnostic(`${id} stays down, because a restart would not help.`)
    else if (this.#restart) void this.#restartNode(cluster, id)
    else printDiagnostic(`'restart ${id}' brings it back.`)
  }

  async #restartNode(cluster: Cluster, id: NodeId): Promise<void> {
    try {
      await cluster.apply({ do: 'restart', node: id })
      printDiagnostic(`${id} is back.`)
    } catch (error) {
      printDiagnostic(`${id} did not come back: ${messageOf(error)}`)
    }
  }
}

/**
 * Reads commands until the user quits. With piped commands, EOF stops the cluster. Empty input, as under a
 * service manager, leaves it running.
 */
async function prompt(console: ClusterConsole, shutdown: AbortSignal): Promise<void> {
  const lines = createInterface({
    input: process.stdin,
    ...(process.stdin.isTTY ? { output: process.stdout } : {}),
    prompt: '> ',
    signal: shutdown,
  })
  let hasInput = false
  // At the prompt, Ctrl-C is a key. On Windows, `process.kill` would end this process without its handlers.
  lines.on('SIGINT', () => process.emit('SIGINT', 'SIGINT'))
  try {
    showPrompt(lines)
    for await (const line of lines) {
      hasInput ||= line.trim() !== ''
      const { rows, quit = false } = await console.execute(line)
      printTable(rows)
      if (quit) return
      showPrompt(lines)
    }
    if (!hasInput && !shutdown.aborted) await once(shutdown, 'abort')
  } finally {
    lines.close()
  }
}

function showPrompt(lines: Interface): void {
  if (process.stdin.isTTY) lines.prompt()
}
