/** What went wrong for users of other stores, tried on the tree. */
import type { Message, Port } from '@lockstep/process'
import { expect, test, vi } from 'vitest'
import { sizeOf } from '../../src/core/size.ts'
import { orThrow, TreeClient, treeShapes, type Write } from '../../src/index.ts'
import { isTreeRequest } from '../../src/tree/format.ts'
import { zxidStamp } from '../../src/tree/change.ts'
import { Tree } from '../../src/tree/tree.ts'
import { weightOf } from '../../src/tree/watch-table.ts'
import { ids, play } from './ensemble.ts'
import { Solo, who } from './solo.ts'

const check: Write = { type: 'check', path: '/', version: null }
const deep: unknown = JSON.parse(`${'['.repeat(2000)}${']'.repeat(2000)}`)
const smuggling = { ...check, deep }

test('what a server would drop is refused at once, with the reason', async () => {
  await play([
    async (client, port) => {
      const began = port.elapsed()
      const quota: Write = { type: 'set-quota', path: '/', limits: null }
      const refused = [
        [client.set('/', 'a\ud83d'), /data must be well-formed/],
        [client.set('/', '', 10 / 3), /version must be a whole number/],
        [client.set('/', '字'.repeat(400_000)), /has 1200\d+ bytes, and may have 1048576/],
        [client.create('/a', '', { mode: { ttlMs: 0 } }), /ttlMs must be at least 1/],
        [client.exists('a', () => {}), /begins with/],
        [client.multi([smuggling]), /deep is not a known field/],
        [client.multi(Array.from({ length: 1001 }, () => check)), /at most 1000/],
        [client.multi([quota, quota]), /one quota/],
      ] as const
      for (const [call, reason] of refused) {
        const outcome = await call
        expect(outcome.type === 'failed' && outcome.text).toMatch(reason)
      }
      expect(port.elapsed()).toBe(began)
      expect(() => new TreeClient(port, { nodes: [] })).toThrow(/nodes must be/)
      expect(() => new TreeClient(port, { nodes: ids, credentials: ['ann'] })).toThrow(
        /user:password/,
      )
    },
  ])
})

test('a server takes no unknown field from a client that skips these checks', () => {
  const asking = (write: Write) => ({
    type: 'TreeAsk',
    id: 1,
    connection: 'c',
    turn: 1,
    heard: 0,
    asks: [{ type: 'write', writes: [write] }],
  })
  expect([check, smuggling].map((write) => isTreeRequest(asking(write)))).toEqual([true, false])
})

test('large nodes travel in parts: to the leader, to a reader, and in a snapshot', async () => {
  const data = 'x'.repeat(900_000)
  const paths = Array.from({ length: 5 }, (_, i) => `/n${i}`)
  const largest = new Map<string, number>()
  await play(
    [
      async (client, port) => {
        for (const made of await Promise.all(paths.map((path) => client.create(path, data))))
          orThrow(made)
        await port.sleep(4000)
        const reader = new TreeClient(port, { nodes: ['n2'] })
        const read = await Promise.all(paths.map((path) => reader.get(path)))
        expect(read.map((one) => orThrow(one).data === data)).toEqual(paths.map(() => true))
        await reader.close()
      },
    ],
    {
      zab: { snapshotTxns: 1, logSizeFactor: 1, keepTxns: 0 },
      faults: [{ do: 'lose-disk', node: 'n2', at: 3000, for: 100 }],
      onSend: (message) =>
        largest.set(message.type, Math.max(sizeOf(message), largest.get(message.type) ?? 0)),
    },
  )
  expect(largest.get('Snap')).toBeGreaterThan(data.length)
  expect(Math.max(...largest.values())).toBeLessThan(2 * data.length)
})

test('each limit has a refusal of its own, and the session goes on', async () => {
  await play(
    [
      async (client, port) => {
        orThrow(await client.create(`/${'a'.repeat(600)}`))
        expect(await client.children('/')).toMatchObject({ code: 'too-large' })
        orThrow(await client.exists('/a', () => {}))
        expect(await client.exists('/b', () => {})).toMatchObject({ code: 'too-many-watches' })
        expect(await new TreeClient(port, { nodes: ids }).get('/')).toMatchObject({
          code: 'too-many-sessions',
        })
        orThrow(await client.setQuota('/', { nodesMax: 2, bytesMax: null }))
        expect(await client.create('/b')).toMatchObject({ code: 'quota-exceeded' })
        expect(orThrow(await client.getQuota('/'))).toMatchObject({ nodes: 2, nodesMax: 2 })
      },
    ],
    { tree: { answerMax: 500, watchesMax: 1, sessionsMax: 1 } },
  )
})

/** Notes what a client sends from now on. */
function sentBy(port: Port): () => readonly Message[] {
  const call = vi.spyOn(port, 'call')
  return () => call.mock.calls.map(([, request]) => request)
}

test('thousands of calls at once share few messages, and keep their order', async () => {
  await play([
    async (client, port) => {
      const sent = sentBy(port)
      const writes = Array.from({ length: 2000 }, (_, version) => client.set('/', '', version))
      for (const outcome of await Promise.all(writes)) orThrow(outcome)
      expect(sent().length).toBeLessThan(300)
    },
  ])
})

const stalls = ids.map((node) => ({ do: 'stall', node, by: 2000, at: 2000, for: 1000 }) as const)

test('a client that hears overloaded asks less and less often', async () => {
  let overloads = 0
  const onSend = (message: Message) => {
    if (JSON.stringify(message).includes('overloaded')) overloads++
  }
  await play(
    [
      async (client, port) => {
        orThrow(await client.sync())
        await port.sleep(2100 - port.elapsed())
        orThrow(await client.create('/slow'))
      },
      async (_, port) => {
        const client = new TreeClient(port, { nodes: ['n1'] })
        await port.sleep(1000)
        orThrow(await client.sync())
        await port.sleep(2200 - port.elapsed())
        const sent = sentBy(port)
        orThrow(await client.create('/a'))
        expect(port.elapsed()).toBeGreaterThan(4000)
        expect(sent().length).toBeLessThan(20)
        await client.close()
      },
    ],
    { zab: { waitingMax: 1 }, faults: stalls, onSend, client: { nodes: ['n1'] } },
  )
  expect(overloads).toBeGreaterThan(2)
})

test('a call that the leader refuses until its time is over says why', async () => {
  const slow = async (path: string, port: Port) => {
    const client = new TreeClient(port, { nodes: ['n1'] })
    orThrow(await client.sync())
    await port.sleep(2100 - port.elapsed())
    orThrow(await client.create(path))
    await client.close()
  }
  await play(
    [
      (_, port) => slow('/a', port),
      (_, port) => slow('/b', port),
      async (_, port) => {
        // A follower passes the refusal on as the answer to the call.
        const hasty = new TreeClient(port, { nodes: ['n1'], timeoutMs: 500 })
        await port.sleep(1500 - port.elapsed())
        orThrow(await hasty.sync())
        await port.sleep(2200 - port.elapsed())
        expect(await hasty.create('/late')).toMatchObject({ type: 'failed', code: 'overloaded' })
        await hasty.close()
      },
    ],
    { zab: { pendingMax: 1 }, zabOf: { n3: { waitingMax: 1 } }, faults: stalls },
  )
})

test('the shapes name every object of a create, a set and a get', async () => {
  const seen = new Set<string>()
  const note = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return
    if (!Array.isArray(value)) seen.add(Object.keys(value).join())
    for (const field of Object.values(value)) note(field)
  }
  await play(
    [
      async (client, port) => {
        orThrow(await client.sync())
        await port.sleep(1000)
        seen.clear()
        const sent = sentBy(port)
        await Promise.all([client.create('/a'), client.set('/a', '1'), client.get('/a')])
        await port.sleep(3000)
        for (const request of sent()) note({ ...request, id: 1 })
        expect(seen).toEqual(new Set(treeShapes.map((keys) => keys.join())))
      },
    ],
    { onSend: note },
  )
})

test('a session gets no more ephemeral nodes than one message can delete, whatever the setting is', () => {
  const solo = new Solo({ ephemeralsMax: 1_000_000 })
  const { session, connection } = solo.carryOut({ type: 'open', secret: 's', timeoutMs: 1, who })
  const path = `/${'x'.repeat(1000)}`
  const create = { type: 'create', path, data: '', mode: 'ephemeral', sequential: true }
  const fill = () => solo.carryOut({ type: 'write', session, connection, writes: [create] })
  const { tree } = solo.machine
  const first = tree.node(fill().results[0].path)
  const answers = [1900, 2000].map((count) => {
    for (let i = 0; i < count; i++) tree.put(`${path}-${i}`, first)
    return fill()
  })
  expect(answers).toMatchObject([{ type: 'written' }, { code: 'too-many-ephemerals' }])
})

test('the size of a tree and the weight of a watch count bytes', () => {
  const sizeWith = (text: string): number => {
    const tree = new Tree()
    tree.redo({ type: 'create', path: `/${text}`, data: text }, zxidStamp({ epoch: 1, counter: 1 }))
    return tree.bytes
  }
  expect(sizeWith('好'.repeat(1000))).toBe(sizeWith('x'.repeat(3000)))
  expect(weightOf('好'.repeat(1000))).toBe(weightOf('x'.repeat(3000)))
})
