import { readdir } from 'node:fs/promises'
import { eventually, type Format, valueOf, type Version } from '../format.ts'

type Zab = typeof import('@lockstep/zab')
type ZabNode = typeof import('@lockstep/zab/node')
type Client = Awaited<ReturnType<ZabNode['connectTree']>>
type Settings = Omit<Parameters<Zab['treeServer']>[0], 'voters'>

const paths = ['/app', '/app/键', '/jobs', '/jobs/job-0000000000', '/jobs/job-0000000001']

/** Runs one server on the disk in a directory while some work lasts. */
async function withTree<Value>(
  version: Version,
  directory: string,
  settings: Settings,
  work: (client: Client, zab: Zab) => Promise<Value>,
): Promise<Value> {
  const { startNode } = await version.load<typeof import('@lockstep/host')>('@lockstep/host')
  const zab = await version.load<Zab>('@lockstep/zab')
  const { connectTree } = await version.load<ZabNode>('@lockstep/zab/node')
  const build = zab.treeServer({ voters: ['n1'], ...settings })
  const disk = { directory, segmentBytes: 1 << 16 }
  const node = await startNode({ id: 'n1', cluster: 'c', build, shapes: zab.treeShapes, ...disk })
  try {
    const client = await connectTree({ cluster: 'c', nodes: { n1: node.url }, timeoutMs: 30_000 })
    try {
      return await work(client, zab)
    } finally {
      await client.close()
    }
  } finally {
    await node.stop(0)
  }
}

async function fill(client: Client, { allPermissions, digestOf }: Zab): Promise<void> {
  for (const path of ['/app', '/app/键', '/jobs', '/gone'])
    valueOf(await client.create(path, `值 ${path}`))
  for (const data of ['a', 'b'])
    valueOf(await client.create('/jobs/job-', data, { sequential: true }))
  const acl = [
    { scheme: 'world', id: 'anyone', permissions: ['read', 'admin'] },
    { scheme: 'digest', id: digestOf('ada:example'), permissions: allPermissions },
  ] as const
  valueOf(await client.setAcl('/app/键', acl))
  valueOf(await client.setQuota('/jobs', { nodesMax: 10, bytesMax: null }))
  valueOf(await client.delete('/gone'))
  for (let at = 0; at < 10; at++) valueOf(await client.set('/app', `version ${at}`))
}

async function contentOf(client: Client): Promise<unknown> {
  const znodes = paths.map(async (path) => ({
    node: valueOf(await client.get(path)),
    acl: valueOf(await client.getAcl(path)),
    quota: valueOf(await client.getQuota(path)),
  }))
  return {
    znodes: await Promise.all(znodes),
    top: valueOf(await client.children('/')),
    next: valueOf(await client.create('/jobs/job-', '', { sequential: true })).path,
  }
}

function treeWith(name: string, settings: Settings, fileEnd: string): Format {
  return {
    name,
    needs: 'packages/zab',
    write: (version, directory) =>
      withTree(version, directory, settings, async (client, zab) => {
        await fill(client, zab)
        await eventually(`a ${fileEnd} file`, async () =>
          (await readdir(directory)).find((file) => file.endsWith(fileEnd)),
        )
        valueOf(await client.set('/app', 'the last version'))
      }),
    read: (version, directory) => withTree(version, directory, settings, contentOf),
  }
}

/** The disk of a tree that has only a log. */
export const treeLog: Format = treeWith('tree-log', {}, '.log')

/** The disk of a tree that has a snapshot, and a log after it. */
export const treeSnapshot: Format = treeWith(
  'tree-snapshot',
  { snapshotTxns: 15, logSizeFactor: 0, keepTxns: 2 },
  '.snapshot',
)
