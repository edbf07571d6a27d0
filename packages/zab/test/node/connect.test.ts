import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { connectClient, startNode } from '@lockstep/host'
import { temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { orThrow, TreeClient, treeServer, treeShapes } from '../../src/index.ts'
import { connectTree } from '../../src/node/index.ts'

const patient = {
  cluster: 'test',
  timeoutMs: 50_000,
  sessionTimeoutMs: 60_000,
  attemptTimeoutMs: 20_000,
}

/** One server with a real disk and real sockets. */
async function started() {
  const directory = await temporaryDirectory('lockstep-zab-')
  const build = treeServer({ voters: ['n1'], snapshotTxns: 20, keepTxns: 0 })
  const node = await startNode({
    id: 'n1',
    cluster: 'test',
    directory: directory.path,
    build,
    shapes: treeShapes,
    segmentBytes: 65_536,
  })
  onTestFinished(async () => {
    await node.stop()
    await directory.remove()
  })
  return { nodes: { n1: node.url }, directory: directory.path }
}

test('an ACL knows the address from which a client connects', async () => {
  const client = await connectTree({ ...patient, nodes: (await started()).nodes })
  for (const [path, id] of [
    ['/here', '127.0.0.0/8'],
    ['/there', '10.0.0.0/8'],
  ] as const) {
    orThrow(await client.create(path, '', { acl: [{ scheme: 'ip', id, permissions: ['read'] }] }))
  }
  expect([await client.get('/here'), await client.get('/there')]).toMatchObject([
    { type: 'ok' },
    { code: 'no-auth' },
  ])
  await client.close()
})

test('a client of another cluster hears why it is refused', async () => {
  const connecting = connectTree({ ...patient, cluster: 'other', nodes: (await started()).nodes })
  await expect(connecting).rejects.toThrow(/every server refuses this client: .*other/)
})

test('a session ends with its port', async () => {
  const port = connectClient({ id: 'app', cluster: 'test', nodes: (await started()).nodes })
  const client = new TreeClient(port, { ...patient, nodes: ['n1'] })
  orThrow(await client.sync())
  await port.close()
  expect(await client.get('/')).toMatchObject({ code: 'closed' })
  expect(client.ended.aborted).toBe(true)
})

test('old logs and snapshots are purged', async () => {
  const { nodes, directory } = await started()
  const client = await connectTree({ ...patient, nodes })
  const data = 'x'.repeat(10_000)
  for (let i = 0; i < 200; i++) orThrow(await client.set('/', data))
  await client.close()
  const onDisk = async (): Promise<number> => {
    const files = await Promise.all(
      (await readdir(directory)).map((name) => stat(join(directory, name))),
    )
    return files.reduce((sum, { size }) => sum + size, 0)
  }
  await expect.poll(onDisk, { timeout: 30_000 }).toBeLessThan(100 * data.length)
})
