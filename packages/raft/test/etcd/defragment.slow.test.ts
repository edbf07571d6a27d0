import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { startNode } from '@lockstep/host'
import { temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { defragment } from '../../src/node/etcd/service/defragment.ts'
import { started } from './member.ts'
import { replicatedStore, type StoreContext, type StoreNode } from '../../src/store/node.ts'

const segmentBytes = 4096

async function bytesIn(directory: string): Promise<number> {
  const sizeOf = (name: string): Promise<number> =>
    stat(join(directory, name)).then(
      ({ size }) => size,
      () => 0,
    )
  const sizes = await Promise.all((await readdir(directory)).map(sizeOf))
  return sizes.reduce((sum, size) => sum + size, 0)
}

test('Defragment responds once the log is gone, also to concurrent calls, and fails at a stopped member', async () => {
  const directory = await temporaryDirectory('lockstep-defragment-')
  onTestFinished(() => directory.remove())
  const nodes: StoreNode[] = []
  const build = (context: StoreContext): StoreNode => {
    const built = replicatedStore({ nodes: ['n1'] })(context)
    nodes.push(built)
    return built
  }
  const options = { id: 'n1', cluster: 'kv', directory: directory.path, segmentBytes }
  await using host = await startNode({ ...options, build })
  const [node] = nodes as [StoreNode]
  const { raft } = node
  const isSettled = (): boolean => raft.role === 'leader' && raft.applied === raft.log.last
  const applied = async (): Promise<void> => {
    await expect.poll(isSettled, { timeout: 30_000, interval: 5 }).toBe(true)
  }
  for (let round = 0; round < 20; round++) {
    await applied()
    host.step(() => {
      for (let i = 0; i < 300; i++) raft.propose({ type: 'tick' })
    })
  }
  await applied()
  const before = await bytesIn(directory.path)
  const member = { node, header: () => ({ member_id: 1 }) }
  const responses = await Promise.all([1, 2, 3].map(() => defragment(host, member)))
  expect(responses).toEqual([1, 2, 3].map(() => ({ header: { member_id: 1 } })))
  expect(await bytesIn(directory.path)).toBeLessThan(before / 4)
  await host.stop(0)
  await expect(defragment(host, member)).rejects.toMatchObject({ code: 'unavailable' })
})

test('the gateway serves Defragment', async () => {
  const { client } = await started()
  expect(await client.call('Maintenance/Defragment', {})).toHaveProperty('header')
})
