import { connectClient, type LiveClient, type ClientOptions } from '@lockstep/host'
import { type TemporaryDirectory, temporaryDirectory } from '@lockstep/servers'
import type { Lab } from '@lockstep/sim'
import { nodeProgram } from '@lockstep/playground/node'
import { Cluster, holderOf } from '@lockstep/cluster'
import type { Lane } from './load.ts'

const nodes = 3

/** A replicated store of ours, and how a client uses it. */
export interface LiveProgram {
  readonly lab: Lab
  readonly shapes?: ClientOptions['shapes']
  /** Makes a lane over a connection. */
  laneOf(port: LiveClient, ids: readonly string[]): Lane
}

/** Three nodes as OS processes with synced logs, and clients for them. */
export class LiveStore {
  readonly #program: LiveProgram
  readonly #cluster: Cluster
  readonly #directory: TemporaryDirectory
  readonly #connections: LiveClient[] = []

  private constructor(program: LiveProgram, cluster: Cluster, directory: TemporaryDirectory) {
    this.#program = program
    this.#cluster = cluster
    this.#directory = directory
  }

  /** Starts the nodes, with settings of the lab by name. */
  static async start(
    program: LiveProgram,
    settings: Readonly<Record<string, unknown>> = {},
  ): Promise<LiveStore> {
    const { lab } = program
    const directory = await temporaryDirectory('lockstep-bench-')
    const cluster = await Cluster.start({
      program: nodeProgram(lab.name),
      lab,
      cluster: 'bench',
      nodes,
      directory: directory.path,
      settings,
    })
    return new LiveStore(program, cluster, directory)
  }

  /** Opens connections, and lanes that share them. */
  async open(connections: number, lanes: number): Promise<readonly Lane[]> {
    const ports = Array.from({ length: connections }, () => this.#connect())
    const opened: Lane[] = []
    for (let number = 0; number < lanes; number++) {
      const port = ports[number % connections] as LiveClient
      const lane = this.#program.laneOf(port, this.#cluster.nodes)
      await lane.put('lane', String(number))
      opened.push(lane)
    }
    return opened
  }

  /**
   * Kills the leader, or lets it stand still. Resolves with the time until the next put of a lane is
   * acknowledged.
   */
  async failOver(lane: Pick<Lane, 'put'>, how: 'crash' | 'pause' = 'crash'): Promise<number> {
    const leader = await holderOf(this.#cluster, this.#program.lab, 'leader')
    if (leader === undefined) {
      // A busy machine has caused an election. A put ends when it is over.
      await lane.put('before', how)
      return this.failOver(lane, how)
    }
    const began = performance.now()
    await this.#cluster.apply({ do: how, node: leader })
    await lane.put('after', how)
    const took = performance.now() - began
    await this.#cluster.apply({ do: how === 'crash' ? 'restart' : 'resume', node: leader })
    for (const connection of this.#connections) connection.setNodes(this.#cluster.urls)
    await lane.put('after', leader)
    return took
  }

  get pids(): readonly number[] {
    return this.#cluster.status().flatMap(({ pid }) => (pid === undefined ? [] : [pid]))
  }

  async stop(): Promise<void> {
    await Promise.all(this.#connections.map((connection) => connection.close()))
    await this.#cluster.stop()
    await this.#directory.remove()
  }

  #connect(): LiveClient {
    const id = `bench${this.#connections.length}`
    const connection = connectClient({
      id,
      cluster: 'bench',
      nodes: this.#cluster.urls,
      ...(this.#program.shapes !== undefined && { shapes: this.#program.shapes }),
    })
    this.#connections.push(connection)
    return connection
  }
}
