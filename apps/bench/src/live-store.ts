import { connectClient, type LiveClient, type ClientOptions } from '@lockstep/host'
import { type TemporaryDirectory, temporaryDirectory } from '@lockstep/servers'
import type { Lab } from '@lockstep/sim'
import { nodeProgram } from '@lockstep/playground/node'
import { Cluster, holderOf } from '@lockstep/cluster'
import type { Caller } from './load.ts'

const nodes = 3

/** A replicated store of ours, and how a client uses it. */
export interface LiveProgram {
  readonly lab: Lab
  readonly shapes?: ClientOptions['shapes']
  /** Creates a caller over a connection. */
  callerOf(port: LiveClient, ids: readonly string[]): Caller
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

  /** Opens connections, and callers that share them. */
  async open(connections: number, callers: number): Promise<readonly Caller[]> {
    const ports = Array.from({ length: connections }, () => this.#connect())
    const opened: Caller[] = []
    for (let number = 0; number < callers; number++) {
      const port = ports[number % connections] as LiveClient
      const caller = this.#program.callerOf(port, this.#cluster.nodes)
      await caller.put('lane', String(number))
      opened.push(caller)
    }
    return opened
  }

  /** Kills or pauses the leader. Resolves with the time until a caller's next put is acknowledged. */
  async failOver(caller: Pick<Caller, 'put'>, how: 'crash' | 'pause' = 'crash'): Promise<number> {
    const leader = await holderOf(this.#cluster, this.#program.lab, 'leader')
    if (leader === undefined) {
      // A busy machine has caused an election. This put waits for the new leader.
      await caller.put('before', how)
      return this.failOver(caller, how)
    }
    const began = performance.now()
    await this.#cluster.apply({ do: how, node: leader })
    await caller.put('after', how)
    const took = performance.now() - began
    await this.#cluster.apply({ do: how === 'crash' ? 'restart' : 'resume', node: leader })
    for (const connection of this.#connections) connection.setNodes(this.#cluster.urls)
    await caller.put('after', leader)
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
