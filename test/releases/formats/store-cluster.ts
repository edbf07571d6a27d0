import { join } from 'node:path'
import type { LiveClient, RunningNode } from '@lockstep/host'
import type { Message, NodeId } from '@lockstep/process'
import type { ClientResult, RaftView, StoreOp, StoreOptions, StoreValue } from '@lockstep/raft'
import { eventually, type Version } from '../format.ts'

type Raft = typeof import('@lockstep/raft')

/** The settings of each node, by its id. */
export type Members = Readonly<Record<NodeId, Partial<StoreOptions>>>

/** Nodes of a store within this process. It speaks to them in messages, which all versions share. */
export class StoreCluster {
  readonly nodes: readonly RunningNode[]
  readonly port: LiveClient
  #session: { readonly client: number; seq: number } | undefined

  constructor(nodes: readonly RunningNode[], port: LiveClient) {
    this.nodes = nodes
    this.port = port
  }

  /** The first answer of a leader. */
  ask(request: Message): Promise<ClientResult<StoreValue>> {
    return eventually('a leader', async () => {
      const leader = this.nodes.find((node) => (node.view() as RaftView).role === 'leader')
      return leader && this.askNode(leader.id, request)
    })
  }

  /** The answer of one node; `undefined` if the request must be repeated. */
  async askNode(id: NodeId, request: Message): Promise<ClientResult<StoreValue> | undefined> {
    const reply = await this.port.call(id, request, 10_000)
    const { result } = (reply ?? {}) as { readonly result?: ClientResult<StoreValue> }
    const isPassing = ['not-leader', 'deposed', 'transferring'].includes(result?.type ?? '')
    return isPassing ? undefined : result
  }

  /** Runs an operation in the session of this client. */
  async apply(op: StoreOp): Promise<StoreValue> {
    this.#session ??= { client: await this.openSession(), seq: 0 }
    const session = { client: this.#session.client, received: this.#session.seq++ }
    const request = { type: 'ClientRequest', session: { ...session, seq: this.#session.seq }, op }
    return appliedIn(await this.ask(request))
  }

  /** A linearizable read from the state of one node. */
  async read(id: NodeId, op: StoreOp): Promise<StoreValue> {
    const request = { type: 'ClientRead', op, from: 'any' }
    return appliedIn(await eventually(`a read of ${id}`, () => this.askNode(id, request)))
  }

  async openSession(): Promise<number> {
    const result = await this.ask({ type: 'OpenSession' })
    if (result.type !== 'opened') throw new Error(`no session: ${result.type}`)
    return result.session
  }
}

function appliedIn(result: ClientResult<StoreValue>): StoreValue {
  if (result.type !== 'applied') throw new Error(`not applied: ${result.type}`)
  return result.value
}

/** Runs a cluster on the disks in a directory while some work lasts. */
export async function withStore<Value>(
  version: Version,
  directory: string,
  members: Members,
  work: (cluster: StoreCluster) => Promise<Value>,
): Promise<Value> {
  const host = await version.load<typeof import('@lockstep/host')>('@lockstep/host')
  const raft = await version.load<Partial<Raft> & Pick<Raft, 'raft' | 'raftShapes'>>(
    '@lockstep/raft',
  )
  const common = { cluster: 'c', shapes: raft.storeShapes ?? raft.raftShapes }
  const nodes: RunningNode[] = []
  try {
    for (const [id, settings] of Object.entries(members)) {
      const build = (raft.replicatedStore ?? raft.raft)({
        nodes: Object.keys(members),
        ...settings,
      })
      const disk = { directory: join(directory, id), segmentBytes: 1 << 16 }
      nodes.push(await host.startNode({ id, build, ...disk, ...common }))
    }
    const urls = Object.fromEntries(nodes.map(({ id, url }) => [id, url]))
    for (const node of nodes) node.setPeers(urls)
    const port = host.connectClient({ id: 'app', nodes: urls, ...common })
    try {
      return await work(new StoreCluster(nodes, port))
    } finally {
      await port.close()
    }
  } finally {
    await Promise.all(nodes.map((node) => node.stop(0)))
  }
}
