import { expect, test } from 'vitest'
import { Store } from '../../src/store/store.ts'
import { leases, nextLeaseId } from '../../src/node/etcd/service/unary.ts'
import { type StoreOp, storeDefaults } from '../../src/index.ts'

/** The ids that the gateway lists after operations at the given times of the log. */
async function listedAfter(...entries: (readonly [atMs: number, op: StoreOp])[]) {
  const store = new Store(storeDefaults)
  for (const [index, [atMs, op]] of entries.entries()) {
    store.advance(atMs)
    store.apply(op, index + 1)
  }
  const member = {
    node: { store },
    barrier: { wait: async () => {} },
    reads: { query: async () => ({ type: 'ok', value: store.query({ type: 'leases' }) }) },
    header: () => ({}),
  }
  const response = await leases(member as never, {}, {} as never)
  return (response as { leases: { ID: number }[] }).leases.map(({ ID }) => ID)
}

const grant = (lease: number, ttlMs: number): StoreOp => ({ type: 'grant', lease, ttlMs })

test('leases are listed by expiry, which a keep-alive moves', async () => {
  const grants = [
    [0, grant(1, 9000)],
    [0, grant(3, 5000)],
    [10, grant(2, 5000)],
  ] as const
  expect(await listedAfter(...grants)).toEqual([3, 2, 1])
  expect(await listedAfter(...grants, [20, { type: 'keep-alive', lease: 3 }])).toEqual([2, 3, 1])
})

test('leases of one millisecond and one TTL are listed in the order of their grants', async () => {
  // The ids may start afresh once, at the end of their range.
  const isInOrder = async (): Promise<boolean> => {
    const ids = Array.from({ length: 10 }, nextLeaseId)
    const listed = await listedAfter(...ids.map((id) => [0, grant(id, 5000)] as const))
    return listed.join() === ids.join()
  }
  expect([await isInOrder(), await isInOrder(), await isInOrder()]).toContain(true)
})
