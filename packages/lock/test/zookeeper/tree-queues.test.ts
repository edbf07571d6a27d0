import { expect, test } from 'vitest'
import { idleParentsMax, treeQueues } from '../../src/zookeeper/tree-queues.ts'
import type { TreeSession } from '../../src/zookeeper/tree-session.ts'

const holder = { holder: 'a/1', holdersMax: 1 }

/** A session with a tree in memory. Like a client of ZooKeeper, it cannot take a watcher back. */
async function opened() {
  const nodes = new Set<string>()
  const data = new Map<string, string>()
  const watchers = new Set<() => void>()
  const below = (path: string) => [...nodes].filter((one) => one.startsWith(`${path}/`))
  let count = 0
  const tree: TreeSession = {
    ttlMs: 1_000,
    ended: new AbortController().signal,
    ensure: async (path, text = '') => {
      if (!nodes.has(path)) data.set(path, text)
      nodes.add(path)
    },
    async createEntry(path) {
      if (!nodes.has(path.slice(0, path.lastIndexOf('/')))) return undefined
      const id = path + String(count++).padStart(10, '0')
      nodes.add(id)
      return id
    },
    children: async (path) => below(path).map((one) => one.slice(path.length + 1)),
    createdBy: async () => 1,
    write: async (path, text) => nodes.has(path) && data.set(path, text).has(path),
    async watch(path, changed, signal) {
      if (!signal.aborted) watchers.add(changed)
      return nodes.has(path) ? (data.get(path) ?? '') : undefined
    },
    remove: async (path) =>
      below(path).length > 0 ? Promise.reject(new Error('not empty')) : nodes.delete(path),
    close: async () => undefined,
  }
  const session = await treeQueues(() => tree, { path: '/locks' })(new AbortController().signal)
  const entered = async (queue: string) => {
    await session.enter(queue, holder)
    return (await session.entries(queue)).at(-1)!
  }
  return { tree, nodes, data, watchers, session, entered }
}

test('names that are used once leave no parent, and one that is used often keeps its own', async () => {
  const { tree, nodes, session, entered } = await opened()
  const ensured: string[] = []
  const ensure = tree.ensure.bind(tree)
  tree.ensure = (path, text) => (ensured.push(path), ensure(path, text))
  const held = await entered('held')
  await session.remove(await entered('held'))
  for (let i = 0; i < 3 * idleParentsMax; i++) {
    for (const name of ['often', `order ${i}`]) await session.remove(await entered(name))
  }
  expect(nodes.size).toBe(idleParentsMax + 3)
  expect(ensured.filter((path) => path === '/locks/often')).toHaveLength(1)
  await session.close()
  expect([...nodes]).toEqual(['/locks', '/locks/held', held.id])
})

test.each(['', 'amount=7'])(
  'znodes of the application that hold %j stay as they are',
  async (text) => {
    const { nodes, data, session, entered } = await opened()
    nodes.add('/locks/stock')
    data.set('/locks', 'currency=EUR').set('/locks/stock', text)
    const before = new Map(data)
    const entry = await entered('stock')
    expect(await session.keepAlive()).toBe(true)
    await session.remove(entry)
    await session.close()
    expect([[...nodes], data]).toEqual([['/locks', '/locks/stock'], before])
  },
)

test('the last session removes a parent that another one has created', async () => {
  const { tree, nodes, session, entered } = await opened()
  const other = await treeQueues(() => tree, { path: '/locks' })(new AbortController().signal)
  const first = await entered('r')
  await other.enter('r', holder)
  await session.remove(first)
  await session.close()
  await other.remove((await other.entries('r'))[0]!)
  await other.close()
  expect([...nodes]).toEqual(['/locks'])
})

test('an entry is made although other sessions remove its new parent twice', async () => {
  const { tree, session } = await opened()
  const ensure = tree.ensure.bind(tree)
  let removals = 2
  tree.ensure = async (path) => (removals-- > 0 ? undefined : ensure(path))
  expect(await session.enter('r', holder)).toBe(true)
})

test('waiters that come and go share one watcher, which wakes those who are left', async () => {
  const { watchers, session, entered } = await opened()
  const entry = await entered('r')
  const woken: number[] = []
  const watch = async (number: number) => {
    const end = new AbortController()
    await session.watch(entry, () => woken.push(number), end.signal)
    if (number % 2 === 1) end.abort()
  }
  const fire = () => [...watchers].map((watcher) => watchers.delete(watcher) && watcher()).length
  for (const number of [1, 2, 3, 4]) await watch(number)
  await session.watch(entry, () => woken.push(0), AbortSignal.abort())
  expect([fire(), woken]).toEqual([1, [2, 4]])
  await watch(6)
  expect([fire(), woken]).toEqual([1, [2, 4, 6]])
})

test('entries have the names that release b4165398 reads and writes', async () => {
  const { nodes, session } = await opened()
  nodes.add('/locks/a%2Eb').add('/locks/a%2Eb/1~web%2F7-0000000000')
  await session.enter('other', holder)
  await session.enter('a.b', { holder: 'web/9f-1', holdersMax: Number.POSITIVE_INFINITY })
  expect(await session.entries('a.b')).toEqual([
    { id: '/locks/a%2Eb/1~web%2F7-0000000000', holder: 'web/7', holdersMax: 1 },
    {
      id: '/locks/a%2Eb/Infinity~web%2F9f-1-0000000001',
      holder: 'web/9f-1',
      holdersMax: Number.POSITIVE_INFINITY,
    },
  ])
})

test('an entry at the end of the numbers is taken back, and so is a token beyond the safe integers', async () => {
  const { tree, nodes, session, entered } = await opened()
  tree.createdBy = async () => 2 ** 53
  await expect(session.tokenOf(await entered('r'))).rejects.toMatchObject({ kind: 'invalid' })
  const last = '/locks/r/1~a%2F1-2147483647'
  tree.createEntry = async () => (nodes.add(last), last)
  await expect(session.enter('r', holder)).rejects.toThrow('no numbers are left')
  expect(nodes).not.toContain(last)
})

test.each(['fails', 'is given up'])('a session that %s while it begins is closed', async (how) => {
  const { tree } = await opened()
  const [closed, leaving] = [Promise.withResolvers<void>(), new AbortController()]
  tree.close = async () => closed.resolve()
  tree.ensure = () => (how === 'fails' ? Promise.reject(new Error('lost')) : closed.promise)
  const opening = treeQueues(() => tree, {})(leaving.signal).catch(() => undefined)
  if (how !== 'fails') leaving.abort()
  await opening
  expect(await Promise.race([closed.promise, Promise.resolve('open')])).toBeUndefined()
})
