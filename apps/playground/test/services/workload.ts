import type { History, HistoryEvent, NodeId } from '@lockstep/process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { KvOp } from '@lockstep/check'
import { labs } from '../../src/areas.ts'
import { nodeProgram } from '../../src/node/program.ts'
import { Cluster, ClusterClient, LiveHistory, liveScenario } from '@lockstep/cluster'

type AnyLab = (typeof labs)[number]

/** The lab of most of these tests. */
export const [lab] = labs as [AnyLab]

/** A long client timeout, because elections are slow on a busy machine. */
const timeoutMs = 30_000

/** Three processes, their clients, and the history of all of them. */
export class LiveTest {
  readonly lab: AnyLab
  readonly cluster: Cluster
  readonly history: LiveHistory
  readonly #clients = new Map<NodeId, ClusterClient>()
  readonly #listeners = new Set<() => void>()
  readonly #directory: string
  #acknowledged = 0

  private constructor(tried: AnyLab, cluster: Cluster, directory: string) {
    this.lab = tried
    this.cluster = cluster
    this.#directory = directory
    this.history = new LiveHistory(
      () => Math.floor(performance.now() * 1000),
      (event) => this.#onEvent(event),
    )
  }

  static async with(
    options: {
      readonly lab?: AnyLab
      readonly flaws?: readonly string[]
      readonly settings?: Readonly<Record<string, unknown>>
    },
    body: (live: LiveTest) => Promise<void>,
  ): Promise<void> {
    const directory = await mkdtemp(join(tmpdir(), 'lockstep-test-'))
    const started: { live?: LiveTest } = {}
    const tried = options.lab ?? lab
    try {
      const cluster = await Cluster.start({
        program: nodeProgram(tried.name),
        lab: tried,
        cluster: 'test',
        nodes: 3,
        directory,
        flaws: options.flaws ?? [],
        settings: options.settings ?? {},
        onChange: () => started.live?.moved(),
      })
      const live = new LiveTest(tried, cluster, directory)
      started.live = live
      await body(live)
    } finally {
      await started.live?.end()
      await rm(directory, { recursive: true, force: true })
    }
  }

  /** Runs operations of one client in order, with at least `paceMs` between two of them. */
  async run(id: NodeId, operations: readonly KvOp[], paceMs = 0): Promise<void> {
    const script = operations.map((op, index) => [index * paceMs, op] as const)
    await this.#client(id).run(script, this.history.recorder(id))
  }

  /** Resolves after that many more operations were acknowledged. */
  acknowledged(more: number): Promise<void> {
    const goal = this.#acknowledged + more
    return new Promise((resolve) => {
      const look = (): void => {
        if (this.#acknowledged < goal) return
        this.#listeners.delete(look)
        resolve()
      }
      this.#listeners.add(look)
      look()
    })
  }

  /** Reads every key once more, with a new client. */
  async finalReads(): Promise<void> {
    await this.run(
      'final',
      keys.map((key) => ({ type: 'get', key })),
    )
  }

  moved(): void {
    for (const client of this.#clients.values()) client.setNodes(this.cluster.urls)
  }

  async end(): Promise<void> {
    for (const client of this.#clients.values()) await client.close()
    await this.cluster.stop()
    await rm(this.#directory, { recursive: true, force: true })
  }

  #client(id: NodeId): ClusterClient {
    const known = this.#clients.get(id)
    if (known !== undefined) return known
    const client = new ClusterClient({
      lab: this.lab,
      scenario: liveScenario(this.lab, { nodes: 3, timeoutMs }),
      cluster: 'test',
      id,
      nodes: this.cluster.urls,
    })
    this.#clients.set(id, client)
    return client
  }

  #onEvent({ type }: HistoryEvent): void {
    if (type !== 'ok') return
    this.#acknowledged++
    for (const listener of this.#listeners) listener()
  }
}

export const keys: readonly string[] = ['a', 'b', 'c']

/** The work of one client. Every value is unique, so that a checker knows who wrote it. */
export function work(client: string, operations: number): readonly KvOp[] {
  let last: string | null = null
  return Array.from({ length: operations }, (_, index): KvOp => {
    const key = keys[(index + client.charCodeAt(client.length - 1)) % keys.length] ?? 'a'
    const value = `${client}-${index}`
    const kind = index % 5
    if (kind === 0 || kind === 3) return { type: 'get', key }
    if (kind === 4) return { type: 'cas', key, from: last, to: value }
    last = value
    return { type: 'put', key, value }
  })
}

/** How many operations ended in this way. */
export function count(history: History, type: HistoryEvent['type']): number {
  return history.filter((event) => event.type === type).length
}
