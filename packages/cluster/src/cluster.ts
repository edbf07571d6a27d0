// Over 450 lines: every order of a supervisor changes the same table of places.
/**
 * A cluster of OS processes on this machine. It starts the nodes, tells them each other's
 * addresses, breaks and mends them, and notices when a process dies by another hand.
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { type Control, connectControl, type NodeFault } from '@lockstep/host'
import { type Fault, type NodeId, unreachable } from '@lockstep/process'
import { checkOptions, guarded, option, type OptionRules, Semaphore } from '@lockstep/process/async'
import { refusal } from '@lockstep/process/internal'
import type { Lab } from '@lockstep/sim'
import { Bootstrap } from './bootstrap.ts'
import { faultText } from './fault-text.ts'
import { removeClusterFile, writeClusterFile } from './cluster-file.ts'
import { Gateways, type GatewayStatus } from './gateways.ts'
import { LastingControl } from './lasting-control.ts'
import { logFileOf } from './log/log-file.ts'
import { type LogLevel, logLevels } from './log/log-line.ts'
import { liveScenario, serversOf } from './live-scenario.ts'
import {
  type Ended,
  hasSignals,
  type NodeProcess,
  type NodeProgram,
  startNodeProcess,
} from './node-process.ts'
import { isNodeName, readRoster, type Roster, writeRoster } from './roster.ts'
import type { Secret } from './secret.ts'

/** What to start, and where. */
export interface ClusterOptions {
  /** The program that runs one node. */
  readonly program: NodeProgram
  readonly lab: Lab
  /** Nodes, clients and observers of another cluster are refused. */
  readonly cluster: string
  /**
   * How many nodes found the cluster. If nodes have joined or left before, the directory remembers
   * which, and that counts.
   */
  readonly nodes: number
  /** Each node keeps its disk in a folder of this directory. The next start uses the same disks. */
  readonly directory: string
  readonly flaws?: readonly string[]
  /** Settings of the lab, by name. */
  readonly settings?: Readonly<Record<string, unknown>>
  /** The secret that everybody who connects must know. A cluster has none by default. */
  readonly secret?: Secret | undefined
  /** Whether each node serves metrics; `false` by default. */
  readonly metrics?: boolean
  /**
   * Lets each node serve outside clients on loopback, at this port and the following ones; 0 takes any free
   * ones. These clients need no secret. `program` must give `runNode` a gateway. None is opened by default.
   */
  readonly gatewayPort?: number | undefined
  /** The least level of a line in the logs of the nodes; `info` by default. */
  readonly logLevel?: LogLevel
  /** Gives up the start of the cluster, and ends at once what has started. */
  readonly signal?: AbortSignal
  /** Hears of everything that happens to the processes. */
  readonly onChange?: (change: Change) => void
}

const rules: OptionRules<ClusterOptions> = {
  program: option.required(option.any),
  lab: option.required(option.having('processes')),
  cluster: option.required(option.text),
  nodes: option.required(option.count({ min: 0 })),
  directory: option.required(option.text),
  flaws: option.any,
  settings: option.any,
  secret: option.any,
  metrics: option.flag,
  gatewayPort: option.count({ min: 0, max: 65_000 }),
  logLevel: option.oneOf(...logLevels),
  signal: option.having('addEventListener'),
  onChange: option.callback,
}

/** Something that happened to the process of a node. */
export type Change =
  | { readonly type: 'up'; readonly id: NodeId; readonly control: Control }
  | { readonly type: 'paused' | 'resumed'; readonly id: NodeId }
  /** The node no longer belongs to the cluster. */
  | { readonly type: 'removed'; readonly id: NodeId }
  /** `asked` is false if the process died by another hand. */
  | { readonly type: 'down'; readonly id: NodeId; readonly asked: boolean; readonly ended: Ended }

type NodeStanding = 'starting' | 'up' | 'paused' | 'down'

/** What the supervisor knows of a node without asking it. */
export interface NodeStatus {
  readonly id: NodeId
  readonly standing: NodeStanding
  readonly pid: number | undefined
  readonly url: string | undefined
  readonly incarnation: number | undefined
  /** The address of its metrics, if it serves them. */
  readonly metrics: string | undefined
}

interface Place {
  standing: NodeStanding
  running: NodeProcess | undefined
  control: Control | undefined
  /** Whether somebody asked the present process to end. */
  ending: boolean
  /** Whether the node joined later, and is not a founder. */
  readonly joins: boolean
}

/** A cluster whose nodes are OS processes of this machine. */
export class Cluster {
  readonly #options: ClusterOptions
  readonly #founders: number
  readonly #bootstrap: Bootstrap
  readonly #places: Map<NodeId, Place>
  /**
   * The faults of links, clocks and disks since the last heal. A node that restarts hears them
   * again.
   */
  #faults: NodeFault[] = []
  #stopping = false
  /** Writes the cluster's file in order, so that the last write says how things stand. */
  readonly #writes = new Semaphore()
  readonly #tell: (change: Change) => void
  readonly #gateways: Gateways | undefined

  private constructor(options: ClusterOptions, kept: Roster | undefined) {
    const roster = kept ?? foundersOf(options)
    this.#options = options
    this.#tell = guarded('onChange', (change: Change) => options.onChange?.(change))
    const { gatewayPort } = options
    this.#gateways = gatewayPort === undefined ? undefined : new Gateways(gatewayPort)
    this.#founders = roster.founders
    this.#bootstrap = new Bootstrap(options, roster, kept !== undefined)
    this.#places = new Map(roster.nodes.map(({ id, joins }) => [id, emptyPlace(joins)]))
  }

  /** Starts all nodes, and resolves when they know each other. If one fails, the others end. */
  static async start(options: ClusterOptions): Promise<Cluster> {
    checkOptions(options, rules)
    const cluster = new Cluster(options, await readRoster(options.directory))
    const started = await Promise.allSettled(cluster.nodes.map((id) => cluster.#start(id)))
    const failed = started.find((result) => result.status === 'rejected')
    if (failed !== undefined) {
      await cluster.stop()
      throw failed.reason
    }
    await cluster.#exchange()
    return cluster
  }

  get nodes(): readonly NodeId[] {
    return [...this.#places.keys()]
  }

  /** The addresses of the nodes that run. */
  get urls(): Readonly<Record<NodeId, string>> {
    const urls: Record<NodeId, string> = {}
    for (const [id, { running }] of this.#places) if (running !== undefined) urls[id] = running.url
    return urls
  }

  /** How outside clients reach the cluster, and what they do; `undefined` without `gatewayPort`. */
  get gateway(): GatewayStatus | undefined {
    return this.#gateways?.statusOf(this.nodes)
  }

  status(): readonly NodeStatus[] {
    return [...this.#places].map(([id, { standing, running }]) => ({
      id,
      standing,
      pid: running?.pid,
      url: running?.url,
      incarnation: running?.incarnation,
      metrics: running?.metrics,
    }))
  }

  /** The connection that asks and breaks a node; `undefined` if the node is down or paused. */
  control(id: NodeId): Control | undefined {
    const place = this.#place(id)
    return place.standing === 'up' ? place.control : undefined
  }

  /** The path of a node's log. */
  logOf(id: NodeId): string {
    this.#place(id)
    return logFileOf(this.#directoryOf(id))
  }

  /** Does a fault to the real processes. Throws a `Refusal` if it makes no sense as things stand. */
  async apply(fault: Fault): Promise<void> {
    switch (fault.do) {
      case 'crash':
        return this.#crash(fault.node)
      case 'stop':
        return this.#stop(fault.node)
      case 'restart':
        return this.#restart(fault.node, fault.wipe === true)
      case 'pause':
        return this.#pause(fault.node)
      case 'resume':
        return this.#resume(fault.node)
      case 'cut':
      case 'mend':
      case 'slow':
      case 'lose':
      case 'isolate':
      case 'partition':
      case 'stall':
      case 'clock':
        return this.#tellNodes(fault)
      case 'silence':
        return this.#silence(fault.node)
      case 'lose-disk':
        return this.#loseDisk(fault.node)
      case 'throttle':
      case 'swap-disk':
      case 'intrude':
        throw refusal('cluster.only-simulated', faultText(fault))
      case 'heal':
        return this.#heal()
      default:
        return unreachable(fault)
    }
  }

  /**
   * Starts a node that is not a founder, so that the cluster can add it. Uses its disk if there is
   * one.
   */
  async add(id: NodeId): Promise<void> {
    if (this.#places.has(id))
      throw refusal('cluster.exists', 'There is a node {id} already.', { id })
    if (!isNodeName(id)) {
      throw refusal(
        'cluster.bad-name',
        "A node cannot be called '{id}': take a letter, then letters, digits or hyphens, 32 at most.",
        { id },
      )
    }
    this.#places.set(id, emptyPlace(true))
    try {
      await this.#start(id)
    } catch (error) {
      this.#places.delete(id)
      throw error
    }
    await this.#remember()
    await this.#exchange()
  }

  /** Ends a node that is no longer a member, and forgets it. Its disk stays. */
  async remove(id: NodeId): Promise<void> {
    const place = this.#place(id)
    if (place.standing === 'starting')
      throw refusal('cluster.starting', '{id} starts just now.', { id })
    place.ending = true
    await place.running?.stop()
    this.#places.delete(id)
    this.#tell({ type: 'removed', id })
    await this.#remember()
    await this.#exchange()
  }

  /** Ends every node and forgets the cluster. The disks stay. */
  async stop(): Promise<void> {
    this.#stopping = true
    await Promise.all(
      [...this.#places.values()].map(async (place) => {
        place.ending = true
        // Both at once: a paused node answers nobody until it is resumed and told to end.
        await Promise.all([place.control?.close(), place.running?.end()])
      }),
    )
    await this.#writes.run(() => removeClusterFile(this.#options.directory))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }

  async #crash(id: NodeId): Promise<void> {
    const place = this.#place(id)
    if (place.running === undefined) throw refusal('cluster.down', '{id} is down already.', { id })
    place.ending = true
    place.running.signal('SIGKILL')
    await place.running.ended
  }

  async #loseDisk(id: NodeId): Promise<void> {
    if (this.#place(id).standing !== 'down') await this.#crash(id)
    await this.#wipe(id)
  }

  async #wipe(id: NodeId): Promise<void> {
    this.#bootstrap.lostDisk(id, this.#places.size - 1)
    await rm(this.#directoryOf(id), { recursive: true, force: true })
  }

  /** Ends a node as an upgrade does: it first hands over what it leads. */
  async #stop(id: NodeId): Promise<void> {
    const place = this.#place(id)
    if (place.standing !== 'up') throw refusal('cluster.not-up', '{id} does not run now.', { id })
    place.ending = true
    await place.running?.stop()
  }

  async #restart(id: NodeId, wipe: boolean): Promise<void> {
    if (this.#place(id).standing !== 'down') {
      throw refusal('cluster.up', '{id} runs. Kill it first, and then restart it.', { id })
    }
    if (wipe) await this.#wipe(id)
    await this.#start(id)
    await this.#exchange()
  }

  #pause(id: NodeId): void {
    const place = this.#place(id)
    if (place.standing !== 'up') throw refusal('cluster.not-up', '{id} does not run now.', { id })
    if (!hasSignals())
      throw refusal(
        'cluster.windows',
        'Windows cannot pause a process. Pause a node in a simulation.',
      )
    place.standing = 'paused'
    place.running?.signal('SIGSTOP')
    this.#tell({ type: 'paused', id })
  }

  #resume(id: NodeId): void {
    const place = this.#place(id)
    if (place.standing !== 'paused')
      throw refusal('cluster.not-paused', '{id} is not paused.', { id })
    place.standing = 'up'
    place.running?.signal('SIGCONT')
    this.#tell({ type: 'resumed', id })
  }

  /** This happens to the connections of the moment, so a node that restarts does not hear it again. */
  async #silence(id: NodeId): Promise<void> {
    const control = this.control(id)
    if (control === undefined) throw refusal('cluster.not-up', '{id} does not run now.', { id })
    await control.fault({ do: 'silence', node: id })
  }

  /** Tells a fault to all nodes. Each node does its own part of it. */
  async #tellNodes(fault: NodeFault): Promise<void> {
    for (const id of namedIn(fault)) this.#place(id)
    const text = JSON.stringify(fault)
    this.#faults = [...this.#faults.filter((one) => JSON.stringify(one) !== text), fault]
    await this.#tellAll(fault)
  }

  async #tellAll(fault: NodeFault): Promise<void> {
    await Promise.all(this.nodes.map(async (id) => this.control(id)?.fault(fault)))
  }

  async #heal(): Promise<void> {
    for (const [id, { standing }] of this.#places) if (standing === 'paused') this.#resume(id)
    const down = [...this.#places].filter(([, { standing }]) => standing === 'down')
    await Promise.all(down.map(([id]) => this.#start(id)))
    if (down.length > 0) await this.#exchange()
    this.#faults = []
    await this.#tellAll({ do: 'heal' })
  }

  async #start(id: NodeId): Promise<void> {
    const place = this.#place(id)
    const { program, cluster, secret, flaws, settings, signal } = this.#options
    const { metrics = false, logLevel } = this.#options
    place.standing = 'starting'
    place.ending = false
    try {
      const options = {
        id,
        cluster,
        directory: this.#directoryOf(id),
        nodes: this.#founders,
        joins: place.joins,
        ...(this.#bootstrap.isForbidden(id) && { bootstrap: false }),
        secretFile: secret?.file,
        flaws,
        settings,
        metricsPort: metrics ? 0 : undefined,
        logLevel,
        gateway: this.#gateways?.addressOf(id),
      }
      const started = await startNodeProcess(program, options, signal)
      place.running = started
      if (started.gateway !== undefined) this.#gateways?.opened(id, started.gateway)
      started.onReport((report) => this.#gateways?.reported(id, report))
      void started.ended.then((ended) => this.#onEnded(id, place, ended))
      const dial = (): Promise<Control> => connectControl(started.url, cluster, secret?.text)
      place.control = new LastingControl(await dial(), dial)
    } catch (error) {
      place.running?.signal('SIGKILL')
      place.standing = 'down'
      throw error
    }
    place.standing = 'up'
    this.#tell({ type: 'up', id, control: place.control })
    for (const fault of this.#faults) await place.control.fault(fault)
  }

  #onEnded(id: NodeId, place: Place, ended: Ended): void {
    const { control, ending } = place
    place.standing = 'down'
    place.running = undefined
    place.control = undefined
    void control?.close()
    this.#gateways?.ended(id)
    this.#tell({ type: 'down', id, asked: ending || this.#stopping, ended })
  }

  /** Tells every node where the others are. A paused node hears it when it goes on. */
  async #exchange(): Promise<void> {
    const urls = this.urls
    for (const [id, { control }] of this.#places) {
      const { [id]: _, ...peers } = urls
      control?.setPeers(peers).catch(() => {})
    }
    await this.#writes.run(() => this.#writeFile())
  }

  /** Remembers which nodes there are, for the next start. */
  #remember(): Promise<void> {
    const nodes = [...this.#places].map(([id, { joins }]) => ({ id, joins }))
    return this.#writes.run(() =>
      writeRoster(this.#options.directory, { v: 1, founders: this.#founders, nodes }),
    )
  }

  async #writeFile(): Promise<void> {
    if (this.#stopping) return
    const {
      directory,
      cluster,
      lab: { name: lab },
    } = this.#options
    const size = this.nodes.length
    const nodes = this.status().flatMap(({ id, pid, url }) =>
      pid === undefined || url === undefined ? [] : [{ id, pid, url }],
    )
    await writeClusterFile(directory, { v: 1, cluster, lab, pid: process.pid, size, nodes })
  }

  #place(id: NodeId): Place {
    const place = this.#places.get(id)
    if (place === undefined) {
      throw refusal('cluster.no-node', 'There is no node {id}; there are {ids}.', {
        id,
        ids: this.nodes,
      })
    }
    return place
  }

  #directoryOf(id: NodeId): string {
    return join(this.#options.directory, id)
  }
}

/** The nodes of a cluster that nobody ever joined or left. */
function foundersOf({ lab, nodes, flaws = [], settings = {} }: ClusterOptions): Roster {
  const servers = serversOf(lab, liveScenario(lab, { nodes, flaws, settings }))
  return { v: 1, founders: nodes, nodes: servers.map(({ id }) => ({ id, joins: false })) }
}

function emptyPlace(joins: boolean): Place {
  return { standing: 'down', running: undefined, control: undefined, ending: false, joins }
}

/** The nodes that a fault names and that must exist. Clients may stand at the ends of links too. */
function namedIn(fault: NodeFault): readonly NodeId[] {
  if ('node' in fault) return [fault.node]
  return fault.do === 'partition' ? fault.groups.flat() : []
}
