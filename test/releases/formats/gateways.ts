import { once } from 'node:events'
import { readdir } from 'node:fs/promises'
import zookeeper from 'node-zookeeper-client'
import { eventually, type Format, type Version } from '../format.ts'

type Etcd = typeof import('@lockstep/raft/etcd')
type ZooKeeper = typeof import('@lockstep/zab/zookeeper')

/** Not valid UTF-8, with a byte order mark at the end. */
const bytes = Buffer.from([0, 255, 128, 10, 239, 187, 191])

type EtcdCall = (method: string, request: object) => Promise<Readonly<Record<string, unknown>>>

async function withEtcd<Value>(
  version: Version,
  directory: string,
  work: (call: EtcdCall) => Promise<Value>,
  config = {},
): Promise<Value> {
  const { startEtcd } = await version.load<Etcd>('@lockstep/raft/etcd')
  await using etcd = await startEtcd({ directory, config })
  return await work(async (method, request) => {
    const body = JSON.stringify(request)
    const response = await fetch(`${etcd.endpoint}/v3/${method}`, { method: 'POST', body })
    if (!response.ok) throw new Error(`${method}: ${await response.text()}`)
    return (await response.json()) as Record<string, unknown>
  })
}

const base64 = (value: string | Buffer): string => Buffer.from(value).toString('base64')

/** The data directory of `lockstep etcd`, written and read through etcd's API. */
export const etcdData: Format = {
  name: 'etcd',
  needs: 'packages/raft/src/node/etcd',
  write: (version, directory) =>
    withEtcd(version, directory, async (call) => {
      const { ID: lease } = await call('lease/grant', { TTL: '86400' })
      const pairs = [
        ['a', '1'],
        ['键', '值 😀'],
        [bytes, bytes],
        ['a', '2'],
        ['empty', ''],
        ['gone', 'x'],
      ] as const
      for (const [key, value] of pairs)
        await call('kv/put', { key: base64(key), value: base64(value) })
      await call('kv/put', { key: base64('leased'), value: base64('x'), lease })
      await call('kv/deleterange', { key: base64('gone') })
    }),
  read: (version, directory) =>
    withEtcd(version, directory, async (call) => {
      const all = { key: base64('\0'), range_end: base64('\0') }
      const { header, kvs } = await call('kv/range', all)
      const { cluster_id, member_id, revision } = header as Record<string, string>
      const { kvs: earlier } = await call('kv/range', { ...all, revision: '4' })
      const { leases } = await call('lease/leases', {})
      return { cluster_id, member_id, revision, kvs, earlier, leases }
    }),
}

async function withZooKeeper<Value>(
  version: Version,
  directory: string,
  work: (client: zookeeper.Client) => Promise<Value>,
  config = {},
): Promise<Value> {
  const { startZooKeeper } = await version.load<ZooKeeper>('@lockstep/zab/zookeeper')
  await using server = await startZooKeeper({ directory, config })
  const client = zookeeper.createClient(server.connectionString)
  client.connect()
  try {
    await once(client, 'connected')
    return await work(client)
  } finally {
    client.close()
  }
}

/** All that a call passes to its callback. */
function resultsOf(
  call: (done: (error: unknown, ...results: unknown[]) => void) => void,
): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    call((error, ...results) => (error ? reject(error) : resolve(results)))
  })
}

const znodes = { '/app': Buffer.from('one'), '/app/键': Buffer.from('值 😀'), '/app/bytes': bytes }

/** The data directory of `lockstep zookeeper`, written and read by one of ZooKeeper's clients. */
export const zooKeeperData: Format = {
  name: 'zookeeper',
  needs: 'packages/zab/src/node/zookeeper',
  write: (version, directory) =>
    withZooKeeper(version, directory, async (client) => {
      for (const [path, data] of Object.entries(znodes)) {
        await resultsOf((done) => client.create(path, data, done))
      }
      await resultsOf((done) => client.create('/app/null', done))
      const mode = zookeeper.CreateMode.PERSISTENT_SEQUENTIAL
      const acl = [
        new zookeeper.ACL(zookeeper.Permission.READ, new zookeeper.Id('world', 'anyone')),
      ]
      await resultsOf((done) => client.create('/app/job-', bytes, acl, mode, done))
      await resultsOf((done) => client.setData('/app', Buffer.from('two'), done))
    }),
  read: (version, directory) =>
    withZooKeeper(version, directory, async (client) => {
      const [children] = await resultsOf((done) => client.getChildren('/app', done))
      const paths = ['/app', ...(children as string[]).toSorted().map((name) => `/app/${name}`)]
      const found = paths.map(async (path) => ({
        path,
        data: await resultsOf((done) => client.getData(path, done)),
        acl: await resultsOf((done) => client.getACL(path, done)),
      }))
      return Promise.all(found)
    }),
}

/** Repeats a write until the directory has a snapshot, which then holds all that was there before. */
function snapshotIn(directory: string, write: () => Promise<unknown>): Promise<string> {
  return eventually('a snapshot', async () => {
    await write()
    const files = await readdir(directory, { recursive: true })
    return files.find((file) => file.endsWith('.snapshot'))
  })
}

/** The same data of `lockstep etcd` in a snapshot. */
export const etcdSnapshot: Format = {
  ...etcdData,
  name: 'etcd-snapshot',
  async write(version, directory) {
    await etcdData.write(version, directory)
    const put = { key: base64('filler'), value: base64('x'.repeat(100)) }
    const work = (call: EtcdCall) => snapshotIn(directory, () => call('kv/put', put))
    await withEtcd(version, directory, work, { snapshotEntries: 20, keepEntries: 2 })
  },
}

/** The same data of `lockstep zookeeper` in a snapshot. */
export const zooKeeperSnapshot: Format = {
  ...zooKeeperData,
  name: 'zookeeper-snapshot',
  async write(version, directory) {
    await zooKeeperData.write(version, directory)
    const work = (client: zookeeper.Client) =>
      snapshotIn(directory, () => resultsOf((done) => client.setData('/app', bytes, done)))
    const config = { snapshotTxns: 15, logSizeFactor: 0, keepTxns: 2 }
    await withZooKeeper(version, directory, work, config)
  },
}
