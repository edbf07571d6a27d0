/** Founders that lose their disks, on real sockets. */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { refusalIn } from '@lockstep/host'
import { freePorts, temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { startEtcd } from '../../src/node/etcd/index.ts'
import { startRaft, type StartRaftOptions } from '../../src/node/index.ts'

const client = { timeoutMs: 50_000 }
const patiently = { timeout: 50_000 }

/** A cluster that has grown from some founders to all of its voters, and holds x = old. */
async function grown(founders: number, voters: number) {
  const directory = await temporaryDirectory('lockstep-bootstrap-')
  onTestFinished(() => directory.remove())
  const all = (await freePorts(voters)).map(
    (port, i) => [`n${i + 1}`, `127.0.0.1:${port}`] as const,
  )
  const optionsOf = (at: number): StartRaftOptions => ({
    id: `n${at + 1}`,
    directory: join(directory.path, `n${at + 1}`),
    peers: Object.fromEntries(at < founders ? all.slice(0, founders) : all),
    join: at >= founders,
    client,
  })
  const start = async (at: number, more: Partial<StartRaftOptions> = {}) => {
    const node = await startRaft({ ...optionsOf(at), ...more })
    onTestFinished(() => node.stop())
    return node
  }
  const fresh = (at: number) => start(at, { bootstrapDelayMs: 0 })
  const nodes = await Promise.all([fresh(0), ...all.slice(1).map((_, at) => fresh(at + 1))])
  const [{ store }] = nodes
  for (const [id, address] of all.slice(founders)) {
    for (const step of [
      { type: 'add-learner', id, address },
      { type: 'promote', id },
    ] as const) {
      const change = async () => {
        await store.try.changeMembership({ steps: [step] })
        return (await store.members())[step.type === 'promote' ? 'voters' : 'learners']
      }
      await expect.poll(change, patiently).toContain(id)
    }
  }
  await store.put('x', 'old')
  await Promise.all(nodes.map((node) => node.ready()))
  const wipe = async (at: number): Promise<void> => {
    await nodes[at]?.stop()
    await rm(optionsOf(at).directory, { recursive: true })
  }
  return { nodes, optionsOf, start, wipe }
}

test.each([
  [1, 3],
  [3, 7],
])('%i wiped founders of %i voters rejoin with their first options', async (founders, voters) => {
  const { start, wipe } = await grown(founders, voters)
  const wiped = Array.from({ length: founders }, (_, at) => at)
  for (const at of wiped) await wipe(at)
  // A slow machine needs more time than the default delay allows.
  const back = await Promise.all(wiped.map((at) => start(at, { bootstrapDelayMs: 50_000 })))
  await Promise.all(back.map((node) => node.ready()))
  for (const node of back) expect(await node.store.get('x')).toBe('old')
})

test('a wiped node that knows no peer rejoins under a leader that is a founder', async () => {
  const { nodes, optionsOf, start, wipe } = await grown(1, 3)
  await nodes[2]?.stop()
  await nodes[0]?.store.transferLeadership('n1')
  await wipe(2)
  const peers = { n3: optionsOf(2).peers.n3 }
  const n3 = await start(2, { peers, join: false, bootstrapDelayMs: 50_000 })
  await n3.ready()
  expect(n3.view().voters).toHaveLength(3)
})

test('a founder that must not bootstrap waits for its cluster, and says so', async () => {
  const { nodes, start, wipe } = await grown(1, 3)
  await Promise.all(nodes.map((node) => node.stop()))
  await wipe(0)
  const n1 = await start(0, { bootstrap: false, bootstrapDelayMs: 0 })
  await expect(n1.ready({ timeoutMs: 700 })).rejects.toThrow(/disk is empty.*lockstep kv recover/)
  await Promise.all([start(1), start(2)])
  await n1.ready()
  expect(await n1.store.get('x')).toBe('old')
})

test("a second cluster stops serving etcd's clients when it meets the first, and stays down", async () => {
  const { nodes, optionsOf, start, wipe } = await grown(1, 3)
  await Promise.all(nodes.map((node) => node.stop()))
  await wipe(0)
  const second = await startEtcd({ ...optionsOf(0), bootstrapDelayMs: 0 })
  onTestFinished(() => second.stop())
  expect(await second.store.get('x')).toBeNull()

  await Promise.all([start(1), start(2)])
  expect(await second.ended).toMatchObject({ code: 'second-cluster' })
  await expect(fetch(`${second.endpoint}/version`)).rejects.toThrow('fetch failed')
  await expect(second.store.get('x')).rejects.toMatchObject({ code: 'closed' })
  await expect(second.ready()).rejects.toThrow('second cluster')
  expect(await start(0).catch(refusalIn)).toMatchObject({ code: 'second-cluster' })

  await wipe(0)
  const n1 = await start(0, { bootstrap: false })
  await n1.ready()
  expect(await n1.store.get('x')).toBe('old')
})

test('an empty member of etcd does not answer a serializable read from its empty store', async () => {
  await using etcd = await startEtcd({ bootstrap: false })
  const body = JSON.stringify({ key: btoa('x'), serializable: true })
  const isAnswered = fetch(`${etcd.endpoint}/v3/kv/range`, { method: 'POST', body }).then(
    ({ ok }) => ok,
    () => false,
  )
  await expect(etcd.ready({ timeoutMs: 200 })).rejects.toMatchObject({ code: 'timeout' })
  await etcd.stop()
  expect(await isAnswered).toBe(false)
})

test('a survivor without a majority of the disks names the way out', async () => {
  const { nodes, start, wipe } = await grown(3, 3)
  await Promise.all(nodes.map((node) => node.stop()))
  await Promise.all([wipe(1), wipe(2)])
  const marks: string[] = []
  const [n1] = await Promise.all([
    start(0, { onEvent: ({ name }) => marks.push(name) }),
    start(1, { bootstrap: false }),
    start(2, { bootstrap: false }),
  ])
  await expect.poll(() => marks, patiently).toContain('needs recovery')
  await expect(n1.ready({ timeoutMs: 1 })).rejects.toThrow('lockstep kv recover')
})
