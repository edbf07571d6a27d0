import { describe, expect, it } from 'vitest'
import { storeDefaults, type StoreLimits, storeLimitsOf } from '../../src/store/config.ts'
import type { StoreOp, StoreValue, TxnStep } from '../../src/store/operation.ts'
import { everyKey } from '../../src/store/range.ts'
import { replicatedStore } from '../../src/store/node.ts'
import { Store } from '../../src/store/store.ts'
import { StoreCluster } from '../store-hosts.ts'

/** A store that holds k0, k1 and so on. */
function storeWith(keys: number, limits: Partial<StoreLimits>, value = '1'): Store {
  const store = new Store({ ...storeDefaults, leaseTtlMinMs: 1, ...limits })
  for (let i = 0; i < keys; i++) store.apply({ type: 'put', key: `k${i}`, value }, 1)
  return store
}

function txn(...success: TxnStep[]): StoreOp {
  return { type: 'txn', compare: [], success, failure: [] }
}

/** The answer to an operation that must not change anything. */
function refused(store: Store, op: StoreOp): StoreValue {
  const before = store.revision
  const answer = store.apply(op, 1)
  expect(store.revision).toBe(before)
  return answer
}

const removal = { type: 'delete-range', ...everyKey } as const
const reading = { type: 'range', ...everyKey } as const

describe('an operation that would cost too much', () => {
  it('is refused with the limit when it removes too many keys, and not before', () => {
    const store = storeWith(5, { removedKeysMax: 4 })
    expect(refused(store, txn(removal))).toMatchObject({ code: 'too-many-removals', max: 4 })
    store.apply({ type: 'delete', key: 'k0' }, 1)
    expect(store.apply(txn(removal), 1)).toMatchObject({ results: [{ deleted: 4 }] })
  })

  it('is refused when it looks at too many keys, in its conditions or its steps', () => {
    const store = storeWith(5, { readKeysMax: 9 })
    const compare = { ...everyKey, target: 'version', is: 'greater', than: 0 } as const
    const once = { type: 'txn', compare: [compare], success: [], failure: [] } as const
    const failure = [{ ...once, compare: [compare] }]
    expect(store.apply(once, 1)).toMatchObject({ succeeded: true })
    expect(refused(store, { ...once, failure })).toMatchObject({ code: 'too-many-keys', max: 9 })
    expect(store.apply(txn(reading), 1)).toMatchObject({ type: 'txn' })
    expect(refused(store, txn(reading, reading))).toMatchObject({ code: 'too-many-keys' })
    // A past revision costs as much as has changed since.
    expect(refused(store, txn({ ...reading, revision: 1 }))).toMatchObject({
      code: 'too-many-keys',
    })
  })

  it('is refused when its answer would be too large, counted in the bytes of a message', () => {
    const store = storeWith(2, { answerBytesMax: 1000 }, '中'.repeat(160))
    expect(store.apply(txn({ type: 'range', key: 'k0' }), 1)).toMatchObject({ type: 'txn' })
    expect(refused(store, txn(reading))).toMatchObject({ code: 'too-large', max: 1000 })
    expect(refused(store, txn({ ...removal, prevKv: true }))).toMatchObject({ code: 'too-large' })
    const put = { type: 'put', key: 'k2', value: '中'.repeat(160) } as const
    expect(refused(store, txn(put, { ...reading, limit: 1 }))).toMatchObject({ code: 'too-large' })
    expect(store.apply(txn(removal), 1)).toMatchObject({ results: [{ deleted: 2 }] })
  })

  it.each<TxnStep[]>([
    [{ ...reading, keysOnly: true }],
    [{ ...reading, limit: 1, sort: { by: 'modRevision', order: 'descending' } }],
    [
      { type: 'put', key: 'k0', value: '' },
      { ...reading, limit: 1 },
    ],
  ])(
    'is not refused for values that its answer leaves out, but in an older log: %j',
    (...steps) => {
      const limits = { ...storeDefaults, answerBytesMax: 1500 }
      const store = storeWith(5, limits, 'x'.repeat(500))
      store.useLimits(storeLimitsOf(limits))
      expect(refused(store, txn(...steps))).toMatchObject({ code: 'too-large' })
      store.useLimits(store.limits)
      expect(store.apply(txn(...steps), 1)).toMatchObject({ type: 'txn' })
    },
  )

  it('is refused when a lease would get too many keys, except for keys that it has', () => {
    const store = storeWith(0, { removedKeysMax: 2 })
    store.apply({ type: 'grant', lease: 7, ttlMs: 10 }, 1)
    const put = (key: string) => txn({ type: 'put', key, value: '1', lease: 7 })
    for (const key of ['a', 'b', 'b']) expect(store.apply(put(key), 1).type).toBe('txn')
    expect(refused(store, put('c'))).toMatchObject({ code: 'lease-full', max: 2 })
  })
})

describe('leases that end at the same time', () => {
  it('end in steps, none of which removes too many keys', () => {
    const store = storeWith(0, { removedKeysMax: 4 })
    for (let lease = 1; lease <= 5; lease++) {
      store.apply({ type: 'grant', lease, ttlMs: 10 }, 1)
      for (const of of ['a', 'b']) {
        store.apply(txn({ type: 'put', key: `${of}${lease}`, value: '1', lease }), 1)
      }
    }
    store.advance(10)
    expect([store.size, store.leases, store.deadline]).toEqual([6, 3, 10])
    store.advance(10)
    expect([store.size, store.leases, store.deadline]).toEqual([2, 1, 10])
    store.advance(10)
    expect([store.size, store.leases, store.deadline]).toEqual([0, 0, undefined])
  })

  it('are renewed by a new leader without a step for each of them', () => {
    const store = storeWith(0, {})
    for (let lease = 1; lease <= 100; lease++) store.apply({ type: 'grant', lease, ttlMs: 10 }, 1)
    store.advance(9)
    const { byId, byExpiry } = store.state.leases
    store.newLeader()
    expect(store.state.leases.byId).toBe(byId)
    expect(store.state.leases.byExpiry).toBe(byExpiry)
    store.advance(18)
    expect([store.leases, store.deadline]).toEqual([100, 19])
    store.advance(19)
    expect(store.leases).toBe(0)
  })

  it('all end although nobody asks for anything', () => {
    const build: typeof replicatedStore = (options) =>
      replicatedStore({ ...options, leaseTtlMinMs: 1, removedKeysMax: 1 })
    const cluster = new StoreCluster([[]], { build })
    cluster.campaign('n1')
    for (let lease = 1; lease <= 5; lease++)
      cluster.apply('n1', { type: 'grant', lease, ttlMs: 10 })
    cluster.tick(1000)
    expect(cluster.at('n1').node.store.leases).toBe(0)
  })
})
