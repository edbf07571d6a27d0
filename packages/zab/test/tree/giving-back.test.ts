import { Cancellation } from '@lockstep/process'
import { overgrown } from '@lockstep/testing/collections'
import { expect, test } from 'vitest'
import { orThrow, TreeClient, type TreeEvent } from '../../src/index.ts'
import { Listeners } from '../../src/tree/client/listeners.ts'
import { RecentEvents } from '../../src/tree/serving/recent-events.ts'
import { ids, play, type Script } from './ensemble.ts'

const at = (counter: number) => ({ epoch: 1, counter })
const changeAt = (counter: number): TreeEvent => ({
  type: 'data-changed',
  path: '/a',
  zxid: at(counter),
})

test('a client writes more in its life than it may have in flight, and keeps no listener', () =>
  play([
    async (client, _, signal) => {
      const data = 'x'.repeat(900_000)
      for (let i = 0; i < 7; i++) orThrow(await client.set('/', data, null, { signal }))
      expect(await client.get('/a', undefined, { signal })).toMatchObject({ code: 'no-node' })
    },
  ]))

test('a watch gives its place back when it fires, when it is removed, and when its call is aborted', () =>
  play(
    [
      async (client, port) => {
        const listener = () => {}
        orThrow(await client.exists('/fired', listener))
        orThrow(await client.create('/fired'))
        orThrow(await client.watch('/removed', listener))
        await client.unwatch(listener)
        const signal = new Cancellation()
        const aborted = client.watch('/aborted', listener, { signal })
        await port.sleep(1)
        signal.cancel()
        expect(await aborted).toMatchObject({ code: 'aborted' })
        orThrow(await client.watch('/kept', listener))
        expect(await client.watch('/more', listener)).toMatchObject({ code: 'too-many-watches' })
      },
    ],
    { tree: { watchesMax: 1 } },
  ))

test('an aborted call leaves the same watch of another listener alone', () =>
  play([
    async (client) => {
      const heard: string[] = []
      orThrow(await client.watch('/a', ({ type }) => heard.push(type)))
      await client.watch('/a', () => {}, { signal: AbortSignal.abort() })
      orThrow(await client.create('/a'))
      expect(heard).toEqual(['created'])
    },
  ]))

test('the error of an asynchronous listener goes to onError', async () => {
  const errors: unknown[] = []
  await play(
    [
      async (client) => {
        const listener: () => unknown = () => Promise.reject('mine')
        await client.exists('/a', listener)
        await client.create('/a')
      },
    ],
    { client: { onError: (error) => errors.push(error) } },
  )
  expect(errors).toEqual(['mine'])
})

test('a server has all events after a transaction, or says that it has forgotten some', () => {
  const recent = new RecentEvents(at(0), 3)
  for (let last = 1; last <= 14; last++) {
    recent.add({ event: changeAt(last), acl: null })
    for (let since = 0; since <= last; since++) {
      const missed = last - since
      const allowed = [...(missed < 6 ? [missed] : []), ...(missed > 3 ? [undefined] : [])]
      expect(allowed).toContain(recent.since(at(since))?.length)
    }
  }
})

test.each([{ eventsKept: 2 }, { newsMax: 2 }])(
  'a watcher that was away for more events than %j hears that, and its lasting watch goes on',
  async (tree) => {
    const heard: string[] = []
    await play(
      [
        async (client, port) => {
          orThrow(await client.watch('/a', ({ type }) => heard.push(type), { recursive: true }))
          await port.sleep(9000)
          orThrow(await client.set('/a', 'new'))
        },
        async (_, port) => {
          await port.sleep(2100)
          const other = new TreeClient(port, { nodes: ['n2'] })
          for (const path of ['/a', '/a/b', '/a/c', '/a/d']) orThrow(await other.create(path))
          await other.close()
        },
      ],
      { tree, faults: [{ do: 'isolate', node: 'c1', at: 2000, for: 4500 }] },
    )
    expect(heard).toEqual(['missed', 'data-changed'])
  },
)

test('a watcher with more events at once than its server keeps loses none in silence', () =>
  play(
    [
      async (client, port) => {
        const heard: string[] = []
        orThrow(await client.watch('/', ({ type }) => heard.push(type), { recursive: true }))
        const set = { type: 'set', path: '/', data: '', version: null } as const
        await client.multi(Array.from({ length: 9 }, () => set))
        await port.sleep(2000)
        expect(heard.at(-1)).toBe('missed')
      },
    ],
    { tree: { newsMax: 4 } },
  ))

test('an event that the next server sends again is heard once, and a further equal one is heard', () => {
  let heard = 0
  const listeners = new Listeners(() => {})
  const wish = { watch: { kind: 'persistent', path: '/a' }, listener: () => void heard++ } as const
  listeners.register(wish)
  listeners.settle(wish, true)
  listeners.complete(at(4))
  const counts = [1, 1, 2].map((copies) => {
    expect(listeners.move()).toMatchObject([{ since: at(4) }])
    for (let i = 0; i < copies; i++) listeners.dispatch(changeAt(5))
    return heard
  })
  expect(counts).toEqual([1, 1, 2])
  // No server sends this event again, so the client keeps no record that would hold it back.
  listeners.complete(at(5))
  listeners.move()
  listeners.dispatch(changeAt(5))
  expect(heard).toBe(3)
})

test('a client on a slow network keeps its server', () =>
  play(
    [
      async (client, port) => {
        await port.sleep(12_000)
        orThrow(await client.sync())
        const { disconnected } = client
        await port.sleep(12_000)
        expect(disconnected?.aborted).toBe(false)
      },
    ],
    {
      client: { sessionTimeoutMs: 4000, attemptTimeoutMs: 3000 },
      net: { delayMinMs: 300, delaySpreadMs: 5, tailShare: 0 },
      zab: { resendMs: 1000, voteMs: 1500, syncLimitMs: 3000, initLimitMs: 6000 },
    },
  ))

test('servers and clients keep nothing of past sessions, nodes, requests and watches', async () => {
  const script: Script = async (client, port) => {
    for (let round = 0; round < 40; round++) {
      const passing = new TreeClient(port, { nodes: ids })
      const path = `/n${round}`
      await Promise.all([
        passing.watch(path, () => {}),
        client.exists(path, () => {}),
        passing.create(`${path}/a`, '', { parents: true, mode: 'ephemeral' }),
      ])
      await passing.close()
      orThrow(await client.deleteRecursive(path))
    }
  }
  const net = { loss: 0, duplicate: 0.05, delaySpreadMs: 20 }
  expect(await overgrown('packages/zab/src', 12, () => play([script], { net }))).toEqual([])
})
