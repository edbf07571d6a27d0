/** `kv hash` and `zk hash` on real nodes, one of which differs by a byte order mark. */
import { join } from 'node:path'
import { connectClient, startNode } from '@lockstep/host'
import type { Build, Shapes } from '@lockstep/process'
import { replicatedStore, StoreClient, type StoreNode, storeShapes } from '@lockstep/raft'
import { temporaryDirectory } from '@lockstep/servers'
import {
  orThrow,
  TreeClient,
  type TreeMachine,
  treeServer,
  treeShapes,
  type ZabNode,
} from '@lockstep/zab'
import { expect, onTestFinished, test } from 'vitest'
import { verdictOf } from '../src/backup/compare-replicas.ts'
import { compareStores } from '../src/raft/hash.ts'
import { compareTrees } from '../src/zk/hash.ts'

const ids = ['n1', 'n2', 'n3']
const timeoutMs = 30_000
const marked = `\ufeff${'好'.repeat(100)}`

async function startCluster<Node>(build: (context: never) => Node, shapes: Shapes) {
  const directory = await temporaryDirectory('lockstep-hash-')
  onTestFinished(() => directory.remove())
  const processes = new Map<string, Node>()
  const start = async (id: string) => {
    const keep = (context: never): unknown => processes.set(id, build(context)).get(id)
    const options = { id, cluster: 'c', directory: join(directory.path, id), shapes }
    const node = await startNode({ ...options, build: keep as Build })
    onTestFinished(() => node.stop(0))
    return node
  }
  const nodes = await Promise.all(ids.map(start))
  const urls = Object.fromEntries(nodes.map(({ id, url }) => [id, url]))
  for (const node of nodes) node.setPeers(urls)
  const connect = () => {
    const port = connectClient({ cluster: 'c', nodes: urls, shapes })
    onTestFinished(() => port.close())
    return port
  }
  return { nodes, urls, connect, third: processes.get('n3') as Node }
}

/** Runs a comparison while a client writes without a pause. */
async function beside<Result>(write: () => Promise<unknown>, compared: Promise<Result>) {
  const state = { isDone: false }
  const result = compared.finally(() => (state.isDone = true))
  while (!state.isDone) await write()
  return result
}

test('stores are equal under load, differ by one mark, and are never equal without a member', async () => {
  const { nodes, connect, third } = await startCluster<StoreNode>(
    replicatedStore({ nodes: ids }),
    storeShapes,
  )
  const port = connect()
  const store = new StoreClient(port, { nodes: ids, timeoutMs })
  const compare = (timeout = timeoutMs) => compareStores(store.try, port, ['n1'], { timeout })
  await store.put('k', marked)
  const busy = await beside(() => store.put('other', 'x'), compare())
  expect([verdictOf(busy.members), busy.members.length]).toEqual(['equal', 3])

  const read = third.store.query({ type: 'range', key: 'k' })
  Object.assign((read.type === 'range' && read.kvs[0]) || {}, { value: marked.slice(1) })
  expect(verdictOf((await compare()).members)).toBe('different')

  await nodes[2]?.stop(0)
  const { members } = await compare(500)
  expect(verdictOf(members)).toBe('unknown')
  expect(members[2]).toMatchObject({ id: 'n3', problem: expect.stringContaining('no answer') })
})

test('trees are equal under load, differ by one mark, and are never equal without a server', async () => {
  const { nodes, urls, connect, third } = await startCluster<ZabNode>(
    treeServer({ voters: ids }),
    treeShapes,
  )
  const cluster = { name: 'c', lab: 'zk', urls, pids: new Map(), secret: undefined }
  const open = (port = connect()) => new TreeClient(port, { nodes: ['n1', 'n2'], timeoutMs })
  const compare = async (given = cluster, withinMs = timeoutMs) => {
    const port = connect()
    return (await compareTrees(open(port), port, given, withinMs)).members
  }
  const writer = open()
  orThrow(await writer.create('/k', marked))
  await expect.poll(() => third.view().isServing, { timeout: timeoutMs }).toBe(true)
  expect(verdictOf(await beside(() => writer.set('/', 'x'), compare()))).toBe('equal')
  await writer.close()

  const machine = third.replica.machine as TreeMachine
  const reversed = <Value>(record: Value): Value =>
    JSON.parse(JSON.stringify(record), (_, value) =>
      value?.constructor === Object
        ? Object.fromEntries(Object.entries(value).toReversed())
        : value,
    )
  for (const [path, node] of machine.tree.nodes) machine.tree.put(path, reversed(node))
  expect(verdictOf(await compare())).toBe('equal')
  Object.assign(machine.tree.node('/k') ?? {}, { data: marked.slice(1) })
  expect(verdictOf(await compare())).toBe('different')

  await nodes[2]?.stop(0)
  const { n3: _, ...others } = urls
  const members = await compare({ ...cluster, urls: others }, 2000)
  expect([verdictOf(members), members.length]).toEqual(['unknown', 3])
})
