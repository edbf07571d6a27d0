import { holderOf } from '@lockstep/cluster'
import { connectClient } from '@lockstep/host'
import type { NodeId } from '@lockstep/process'
import { Group, orThrow, TreeClient, treeShapes } from '@lockstep/zab'
import { expect, onTestFinished, test, vi } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import { LiveTest } from './workload.ts'

const lab = labNamed('zk')
const patience = { timeout: 90_000 }

test('sessions, watches and answered writes outlive kill -9 of the leader and of followers, and a wiped disk', {
  timeout: 300_000,
}, async () => {
  await LiveTest.with({ lab, settings: { snapshotTxns: 200 } }, async ({ cluster }) => {
    const port = connectClient({
      id: 'app',
      cluster: 'test',
      nodes: cluster.urls,
      shapes: treeShapes,
    })
    const stop = new AbortController()
    onTestFinished(() => {
      stop.abort()
      return port.close()
    })
    const options = {
      sessionTimeoutMs: 60_000,
      timeoutMs: 90_000,
      attemptTimeoutMs: 5000,
      signal: stop.signal,
    }
    const clientAt = (first: NodeId): TreeClient =>
      new TreeClient(port, { ...options, nodes: [...new Set([first, ...cluster.nodes])] })
    const clients = cluster.nodes.map(clientAt)
    const hearing = new Set<TreeClient>()
    for (const client of clients) {
      await new Group(client, '/alive').join('')
      orThrow(await client.watch('/end', ({ type }) => type === 'created' && hearing.add(client)))
    }

    const acknowledged: string[] = []
    const load = new AbortController()
    const write = async (client: TreeClient, lane: number): Promise<void> => {
      for (let i = 0; !load.signal.aborted && !client.ended.aborted; i++) {
        if ((await client.create(`/${lane}-${i}`)).type === 'ok') acknowledged.push(`${lane}-${i}`)
        await port.sleep(20)
      }
    }
    const writing = Promise.all([...clients, ...clients, ...clients].map(write))
    const progress = (goal = acknowledged.length + 150) =>
      vi.waitUntil(() => acknowledged.length >= goal, patience)
    /** A new session at one server sees every write that was acknowledged before. */
    const hasAll = async (node: NodeId): Promise<void> => {
      const promised = [...acknowledged]
      const reader = new TreeClient(port, { ...options, nodes: [node] })
      const names = new Set(orThrow(await reader.children('/')))
      expect(promised.filter((name) => !names.has(name))).toEqual([])
      expect(orThrow(await reader.children('/alive'))).toHaveLength(clients.length)
      await reader.close()
    }

    await progress()
    for (const victim of ['leader', 'follower', 'disk']) {
      const leader = await vi.waitUntil(() => holderOf(cluster, lab, 'leader'), patience)
      const node = cluster.nodes.find((id) => (id === leader) === (victim === 'leader')) as NodeId
      await cluster.apply({ do: 'crash', node })
      await progress()
      await cluster.apply({ do: 'restart', node, wipe: victim === 'disk' })
      port.setNodes(cluster.urls)
      await hasAll(node)
    }
    load.abort()
    await writing
    for (const node of cluster.nodes) await hasAll(node)
    for (const client of clients) orThrow(await client.sync())
    for (const client of clients) await client.create('/end')
    await vi.waitUntil(() => hearing.size === clients.length, patience)
    await Promise.all(clients.map((client) => client.close()))
  })
})
