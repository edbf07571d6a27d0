/** What a busy leader owes its clients. */
import { expect, test } from 'vitest'
import { orThrow, TreeClient } from '../../src/index.ts'
import { ids, play, type Script } from './ensemble.ts'

const endMs = 12_000

/** A leader with room for four transactions, each of which takes a tenth of a second. */
const busy = {
  zab: { pendingMax: 4 },
  tree: { sessionMinMs: 1000 },
  disk: { syncMinMs: 100, syncSpreadMs: 10, loseAll: 0 },
}

/** Keeps a hundred writes open at one server until the end. */
const flood =
  (node: string): Script =>
  async (_, port) => {
    const client = new TreeClient(port, { nodes: [node], timeoutMs: 30_000 })
    const write = async () => {
      while (port.elapsed() < endMs) orThrow(await client.set('/', 'x'))
    }
    await Promise.all(Array.from({ length: 100 }, write))
    await client.close()
  }

const floods = ids.map(flood)
const lasting = { ...busy, lastsMs: 60_000 }

test('idle sessions at every server begin and last, and a dead one ends', async () => {
  const idle =
    (node: string): Script =>
    async (_, port) => {
      await port.sleep(3000)
      const client = new TreeClient(port, { nodes: [node], sessionTimeoutMs: 1000 })
      orThrow(await client.create(`/${node}`, '', { mode: 'ephemeral' }))
      await port.sleep(endMs - 2000 - port.elapsed())
      expect(orThrow(await client.children('/'))).toEqual(ids)
      await port.sleep(1000)
      await client.close()
    }
  const dying: Script = async (_, port) => {
    const client = new TreeClient(port, { nodes: ids, sessionTimeoutMs: 1000 })
    orThrow(await client.create('/dead', '', { mode: 'ephemeral' }))
    await port.sleep(endMs)
    await client.close()
  }
  await play([dying, ...floods, ...ids.map(idle)], {
    ...lasting,
    faults: [{ do: 'isolate', node: 'c1', at: 5000, for: 6000 }],
  })
})

test('a client with one write does not wait for the hundreds of others', async () => {
  const modest =
    (node: string): Script =>
    async (_, port) => {
      await port.sleep(3000)
      const client = new TreeClient(port, { nodes: [node], timeoutMs: 1500 })
      while (port.elapsed() < endMs) orThrow(await client.set('/', 'y'))
      await client.close()
    }
  await play([...floods, ...ids.map(modest)], lasting)
})

test('no write of a busy ensemble fails when its zxids run out (ZOOKEEPER-4883)', async () => {
  await play(floods, { ...lasting, zab: { counterMax: 50 } })
})

test('a session outlasts disks that stall for longer than its timeout and that of its calls', async () => {
  await play(
    [
      async (client, port) => {
        orThrow(await client.create('/own', '', { mode: 'ephemeral' }))
        await port.sleep(2100 - port.elapsed())
        const writes = Array.from({ length: 500 }, () => client.set('/', 'x'))
        expect((await Promise.all(writes)).map(({ type }) => type)).not.toContain('ok')
        await port.sleep(6000)
        expect(orThrow(await client.children('/'))).toEqual(['own'])
      },
    ],
    {
      tree: busy.tree,
      client: { sessionTimeoutMs: 1000, timeoutMs: 1500 },
      faults: ids.map((node) => ({ do: 'stall', node, by: 3600, at: 2000, for: 500 })),
    },
  )
})

test('a client connects although each commit takes longer than its first attempt', async () => {
  await play([async (client) => void orThrow(await client.create('/a'))], {
    disk: { syncMinMs: 400, syncSpreadMs: 0, loseAll: 0 },
  })
})

test('a low limit for operations does not stop the heartbeats of many sessions', async () => {
  await play(
    [
      async (_, port) => {
        const options = { nodes: ['n1'], sessionTimeoutMs: 1000 }
        const clients = Array.from({ length: 150 }, () => new TreeClient(port, options))
        for (const round of [1, 2]) {
          for (const outcome of await Promise.all(clients.map((one) => one.sync())))
            orThrow(outcome)
          if (round === 1) await port.sleep(3000)
        }
        await Promise.all(clients.map((one) => one.close()))
      },
    ],
    { zab: { operationBytesMax: 100, tickMs: 300 }, tree: { sessionMinMs: 1000 } },
  )
})

test("a small write overtakes another client's burst of large ones", async () => {
  const finished: number[] = []
  const writer =
    (atMs: number, count: number, length: number): Script =>
    async (client, port) => {
      orThrow(await client.sync())
      await port.sleep(atMs - port.elapsed())
      const write = async () => {
        orThrow(await client.set('/', 'x'.repeat(length)))
        finished.push(length)
      }
      await Promise.all(Array.from({ length: count }, write))
    }
  await play([writer(4000, 16, 300_000), writer(4150, 1, 1)], { disk: busy.disk })
  expect(finished.indexOf(1)).toBeLessThan(13)
})
