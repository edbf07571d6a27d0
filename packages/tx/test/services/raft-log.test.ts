import { connectClient, type LiveClient, type RunningNode, startNode } from '@lockstep/host'
import { replicatedStore, StoreClient } from '@lockstep/raft'
import { type TemporaryDirectory, temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { Coordinator } from '../../src/core/coordinator.ts'
import type { DecisionLog } from '../../src/core/decision-log.ts'
import type { GlobalTransaction } from '../../src/core/global-transaction.ts'
import { RaftLog, type RaftStore } from '../../src/log/raft-log.ts'
import { MemoryResource } from '../memory-resource.ts'

const ids = ['n1', 'n2', 'n3']
type Both = { readonly a: MemoryResource; readonly b: MemoryResource }

describe('a decision log in a cluster of Raft', () => {
  let directory: TemporaryDirectory
  let nodes: readonly RunningNode[]
  const ports: LiveClient[] = []
  /** Each test has a name of its own in the log. */
  let name = ''
  let tests = 0

  beforeAll(async () => {
    directory = await temporaryDirectory('lockstep-raft-log-')
    const build = replicatedStore({ nodes: ids })
    nodes = await Promise.all(
      ids.map((id) =>
        startNode({ id, cluster: 'test', directory: `${directory.path}/${id}`, build }),
      ),
    )
    for (const node of nodes) node.setPeers(urls())
  })
  afterAll(async () => {
    for (const port of ports) await port.close()
    await Promise.all(nodes.map((node) => node.stop()))
    await directory.remove()
  })
  beforeEach(() => {
    name = `shop${++tests}`
  })

  const urls = (): Readonly<Record<string, string>> =>
    Object.fromEntries(nodes.map(({ id, url }) => [id, url]))
  const storeOf = (): StoreClient => {
    const id = `c${ports.length + 1}`
    const port = connectClient({ id, cluster: 'test', nodes: urls() })
    ports.push(port)
    return new StoreClient(port, { nodes: ids, timeoutMs: 20_000 })
  }
  const logOf = (store: { readonly try: RaftStore } = storeOf()): RaftLog =>
    new RaftLog({ store, name })
  const decision = { transaction: 't1', branches: [{ resource: 'a', id: 't1/a', evidence: '7' }] }
  const write = async (transaction: GlobalTransaction<Both>): Promise<void> => {
    for (const one of ['a', 'b'] as const) (await transaction.on(one)).write()
  }

  test('remembers decisions until they are removed, and refuses earlier lives', async () => {
    const first = logOf()
    const { life } = await first.begin()
    await first.save(decision)
    await first.save({ ...decision, transaction: 't2' })
    first.remove('t2')
    await first.close()
    expect(await logOf().begin()).toMatchObject({ lives: [life], decisions: [decision] })
    await expect(first.save(decision)).rejects.toMatchObject({ code: 'taken-over' })
  })

  test('lives that begin at the same time have different names', async () => {
    const lives = await Promise.all([1, 2, 3].map(async () => (await logOf().begin()).life))
    expect(new Set(lives).size).toBe(3)
  })

  test('a store that has lost its latest writes gives no incarnation a second time', async () => {
    const [store, key] = [storeOf(), `lockstep/tx/${name}/lives`]
    await logOf().begin()
    const backup = await store.keyValue(key)
    const lost = await logOf().begin()
    await store.put(key, backup.value)
    const next = await logOf().begin()
    expect(next.lives).toEqual(lost.lives)
    expect(next.life).not.toBe(lost.life)
  })

  test('does not call off a decision that the next life may know', async () => {
    const store = storeOf().try
    let isLost = false
    const losing: RaftStore = {
      keyValue: (key) => store.keyValue(key),
      range: (range) => store.range(range),
      delete: (key) => store.delete(key),
      txn: async (txn) => {
        const outcome = await store.txn(txn)
        if (isLost || !txn.success.some(({ key }) => key.includes('/decision/'))) return outcome
        isLost = true
        expect((await logOf().begin()).decisions).toEqual([decision])
        return { type: 'unknown', text: 'no answer' }
      },
    }
    const log = logOf({ try: losing })
    await log.begin()
    await expect(log.save(decision)).rejects.toMatchObject({ code: 'outcome-unknown' })
  })

  test('another program completes a commit, although a node of the log is gone too', async () => {
    const resources = { a: new MemoryResource(), b: new MemoryResource() }
    const log = logOf()
    const decided = Promise.withResolvers<void>()
    const vanishing: DecisionLog = {
      begin: () => log.begin(),
      // The program stands still at the worst moment: the decision is durable, and nobody has heard it.
      save: async (one) => {
        await log.save(one)
        decided.resolve()
        await new Promise(() => undefined)
      },
      remove: (transaction) => log.remove(transaction),
      close: () => log.close(),
    }
    const first = await Coordinator.open({
      name,
      resources,
      log: vanishing,
      recoverEveryMs: 60_000,
    })
    void first.run(write)
    await decided.promise
    const views = nodes.map((node) => node.view() as { readonly role: string })
    await nodes[views.findIndex(({ role }) => role === 'leader')]?.stop()

    const second = await Coordinator.open({ name, resources, log: logOf() })
    await second.recover()
    expect([...resources.a.ends.values(), ...resources.b.ends.values()]).toEqual([
      'committed',
      'committed',
    ])
    expect(await second.run(write)).toMatchObject({ isComplete: true })
    await second.close()
  })
})
