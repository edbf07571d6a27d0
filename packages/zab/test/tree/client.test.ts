import { expect, test } from 'vitest'
import { orThrow, TreeClient, type TreeEvent } from '../../src/index.ts'
import { ids, play, type Script } from './ensemble.ts'

test('a client writes and reads nodes', async () => {
  await play([
    async (client) => {
      expect(orThrow(await client.create('/a', 'one'))).toMatchObject({ path: '/a' })
      const { stat } = orThrow(await client.set('/a', 'two', 0))
      expect(stat).toMatchObject({ version: 1, dataLength: 3, ephemeralOwner: null })
      expect(orThrow(await client.get('/a'))).toMatchObject({ data: 'two', stat })
      const options = { sequential: true, mode: 'ephemeral' } as const
      expect(orThrow(await client.create('/a/n-', '', options)).path).toBe('/a/n-0000000000')
      expect(orThrow(await client.children('/a'))).toEqual(['n-0000000000'])
      expect(await client.delete('/a')).toMatchObject({ type: 'failed', code: 'not-empty' })
      expect(orThrow(await client.exists('/b'))).toBeNull()
      expect(orThrow(await client.getLatest('/a'))).toMatchObject({ data: 'two' })
    },
  ])
})

test('writes that do not wait for each other happen in their order, and a read sees them', async () => {
  await play(
    [
      async (client) => {
        orThrow(await client.create('/a'))
        const writes = Array.from({ length: 50 }, (_, i) => client.set('/a', String(i), i))
        const read = client.get('/a')
        for (const outcome of await Promise.all(writes)) orThrow(outcome)
        expect(orThrow(await read)).toMatchObject({ data: '49' })
      },
    ],
    { net: { loss: 0.1, duplicate: 0.1, delaySpreadMs: 30 } },
  )
})

test.each([1, 2, 3, 4, 5, 6])(
  'such writes keep their order while servers crash, seed %i',
  async (seed) => {
    const faults = ids.map(
      (node, at) => ({ at: 1500 + 1200 * at, do: 'crash', node, for: 500 }) as const,
    )
    const ends = new Set<string>()
    const script: Script = async (client, port) => {
      const writes = []
      for (let number = 0; number < 250; number++) {
        writes.push(client.create('/', String(number), { sequential: true }))
        await port.sleep(20)
      }
      const outcomes = await Promise.all(writes)
      const names = orThrow(await client.children('/'))
      const nodes = await Promise.all(names.map((name) => client.get(`/${name}`)))
      const found = nodes.map((node) => Number(orThrow(node).data))
      expect(found).toEqual([...new Set(found)].toSorted((a, b) => a - b))
      const untrue = outcomes.filter(
        ({ type }, number) => type !== 'unknown' && found.includes(number) !== (type === 'ok'),
      )
      expect(untrue).toEqual([])
      for (const { type } of outcomes) ends.add(type)
    }
    await play([script], { seed, faults, net: { loss: 0.05, duplicate: 0.05, delaySpreadMs: 30 } })
    expect([...ends]).toEqual(expect.arrayContaining(['ok', 'unknown']))
  },
)

test('all writes of one operation happen, or none', async () => {
  await play([
    async (client) => {
      orThrow(await client.create('/a'))
      const outcome = await client.multi([
        { type: 'set', path: '/a', data: 'lost', version: null },
        { type: 'check', path: '/a', version: 7 },
      ])
      expect(outcome).toMatchObject({ type: 'failed', code: 'bad-version', write: 1 })
      expect(orThrow(await client.get('/a'))).toMatchObject({ data: '' })
    },
  ])
})

test('a session outlives its servers, with its ephemeral node and its watch', async () => {
  const events: TreeEvent[] = []
  const servers = new Set<string | undefined>()
  const seen = new Set<boolean>()
  await play(
    [
      async (client, port) => {
        orThrow(await client.create('/alive', '', { mode: 'ephemeral' }))
        const { session } = client
        orThrow(await client.get('/alive', (event) => events.push(event)))
        while (events.length === 0) {
          servers.add(client.server)
          await port.sleep(100)
        }
        expect(client.session).toBe(session)
      },
      async (client, port) => {
        while (orThrow(await client.exists('/alive')) === null) await port.sleep(50)
        while (port.elapsed() < 22_000) {
          await port.sleep(100)
          seen.add(orThrow(await client.exists('/alive')) !== null)
        }
        orThrow(await client.set('/alive', 'new'))
      },
    ],
    {
      faults: ids.map((node, i) => ({ do: 'crash', node, at: 2000 + 6000 * i, for: 5000 })),
      client: { sessionTimeoutMs: 6000 },
    },
  )
  expect(servers.size).toBeGreaterThan(1)
  expect([...seen]).toEqual([true])
  expect(events).toMatchObject([{ type: 'data-changed', path: '/alive' }])
})

test('a client that is gone loses its session, and its ephemeral node disappears', async () => {
  const times: number[] = []
  await play(
    [
      async (client, port) => {
        orThrow(await client.create('/alive', '', { mode: 'ephemeral' }))
        await port.sleep(20_000)
        expect(client.ended.reason).toMatchObject({ code: 'session-expired' })
        expect(await client.get('/')).toMatchObject({ type: 'failed', code: 'session-expired' })
      },
      async (client, port) => {
        while (orThrow(await client.exists('/alive')) === null) await port.sleep(50)
        const gone = new Promise<void>((resolve) => {
          void client.exists('/alive', () => resolve())
        })
        const began = port.elapsed()
        await gone
        times.push(port.elapsed() - began)
      },
    ],
    {
      client: { sessionTimeoutMs: 5000 },
      faults: [{ do: 'isolate', node: 'c1', at: 2000, for: 12_000 }],
    },
  )
  expect(times[0]).toBeGreaterThan(4000)
  expect(times[0]).toBeLessThan(9000)
})

test('a watch hears of nothing that happened before it', async () => {
  const events: TreeEvent[] = []
  await play([
    async (client) => {
      orThrow(await client.create('/a'))
      orThrow(await client.create('/ready'))
      orThrow(await client.create('/a/b'))
    },
    async (client, port) => {
      await port.sleep(3000)
      orThrow(await client.watch('/', (event) => events.push(event), { recursive: true }))
      orThrow(await client.set('/a', 'new'))
    },
  ])
  expect(events).toMatchObject([{ type: 'data-changed', path: '/a' }])
})

test('a client that is told to stop says so', async () => {
  const stop = new AbortController()
  await play(
    [
      async (client) => {
        orThrow(await client.create('/a'))
        const open = client.get('/a')
        stop.abort()
        expect(await open).toMatchObject({ type: 'failed', code: 'aborted' })
        expect(await client.get('/a')).toMatchObject({ type: 'failed', code: 'aborted' })
      },
    ],
    { client: { signal: stop.signal } },
  )
})

test('an aborted call ends at once, says whether it may have happened, and harms no other call', async () => {
  await play([
    async (client, port) => {
      orThrow(await client.sync())
      const stop = new AbortController()
      const sent = client.create('/sent', '', { signal: stop.signal })
      await port.sleep(1)
      const unsent = client.create('/unsent', '', { signal: stop.signal })
      const at = port.elapsed()
      stop.abort()
      expect([await sent, await unsent]).toMatchObject([{ type: 'unknown' }, { code: 'aborted' }])
      expect(port.elapsed()).toBe(at)
      expect(orThrow(await client.children('/'))).toEqual(['sent'])
    },
  ])
})

test('a listener that throws keeps no other listener from its event', async () => {
  const heard: unknown[] = []
  const error = new Error('mine')
  await play(
    [
      async (client) => {
        await client.exists('/a', () => {
          throw error
        })
        await client.exists('/a', ({ type }) => heard.push(type))
        orThrow(await client.create('/a'))
      },
    ],
    { client: { onError: (thrown) => heard.push(thrown) } },
  )
  expect(heard).toEqual([error, 'created'])
})

test('a watch hears equal events of one transaction, so its last event is the truth', async () => {
  await play([
    async (client) => {
      const heard: string[] = []
      const create = {
        type: 'create',
        path: '/a',
        data: '',
        mode: 'persistent',
        sequential: false,
      } as const
      orThrow(await client.watch('/a', ({ type }) => heard.push(type)))
      orThrow(await client.multi([create, { type: 'delete', path: '/a', version: null }, create]))
      expect(heard).toEqual(['created', 'deleted', 'created'])
    },
  ])
})

test('a listener that leaves does not take along the watch that another one has just asked for', async () => {
  await play([
    async (client) => {
      const heard: string[] = []
      const leaving = (): number => heard.push('leaving')
      await client.exists('/a', leaving)
      await Promise.all([client.exists('/a', () => heard.push('staying')), client.unwatch(leaving)])
      orThrow(await client.create('/a'))
      expect(heard).toEqual(['staying'])
    },
  ])
})

test('more watches than one message holds move with the session, and their events keep their order', async () => {
  const paths = Array.from({ length: 1200 }, (_, i) => `/n${i}`)
  const heard: string[] = []
  await play(
    [
      async (client, port) => {
        await Promise.all(paths.map((path) => client.exists(path, () => heard.push(path))))
        await port.sleep(9000)
        expect(client.server).not.toBe('n1')
      },
      async (_, port) => {
        await port.sleep(3000)
        const other = new TreeClient(port, { nodes: ['n2'] })
        for (const path of ['/n1199', '/n0', '/n600']) orThrow(await other.create(path))
        await other.close()
      },
    ],
    { faults: [{ do: 'crash', node: 'n1', at: 2900, for: 9000 }] },
  )
  expect(heard).toEqual(['/n1199', '/n0', '/n600'])
})
