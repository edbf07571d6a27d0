import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { logBytesMaxOf, raftDefaults } from '../../src/core/config.ts'
import { storeDefaults } from '../../src/store/config.ts'
import { itemsOf, storeFormat } from '../../src/store/format.ts'
import { applyPuts, commandFormat, putsMax } from '../../src/store/puts.ts'
import { Store } from '../../src/store/store.ts'

const limits = { ...storeDefaults, historyRevisions: Infinity, quotaBytes: 900 }
const anyPut = fc.record({
  key: fc.constantFrom('a', 'b', '键'),
  value: fc.string({ unit: 'binary', maxLength: 60, size: 'max' }),
})

test("puts in one entry do what etcd's single puts do, also at the quota", async () => {
  const seen = new Set<boolean>()
  await fc.assert(
    fc.property(fc.array(fc.array(anyPut)), (entries) => {
      const [batched, single] = [new Store(limits), new Store(limits)]
      for (const puts of entries) {
        const revisions = puts.map((put) => {
          const success = [{ type: 'put', ...put }] as const
          const result = single.apply({ type: 'txn', compare: [], success, failure: [] }, 1)
          seen.add(result.type === 'txn')
          return result.type === 'txn' ? result.revision : 0
        })
        expect(applyPuts(batched, { type: 'puts', puts }, 1)).toEqual({ type: 'puts', revisions })
      }
      expect([...itemsOf(batched.state)]).toEqual([...itemsOf(single.state)])
    }),
  )
  expect(seen.size).toBe(2)
})

test("nodes accept only well-formed puts, and the store's client none", () => {
  const put = { key: 'a', value: '' }
  const accepts = (...puts: object[]): boolean => commandFormat.isCommand({ type: 'puts', puts })
  expect(accepts(put)).toBe(true)
  expect(accepts({ ...put, key: '' })).toBe(false)
  expect(accepts({ ...put, lease: 1 })).toBe(false)
  expect(accepts(...Array.from({ length: putsMax + 1 }, () => put))).toBe(false)
  expect(storeFormat.isCommand({ type: 'puts', puts: [put] })).toBe(false)
})

test("tiny puts fill neither a node's memory nor a follower's step", () => {
  const puts = Array.from({ length: putsMax }, () => ({ key: 'a', value: '' }))
  const putBytes = commandFormat.commandBytes({ type: 'puts', puts }) / putsMax
  expect(logBytesMaxOf(raftDefaults) / putBytes).toBeLessThan(300_000)
  expect(raftDefaults.inFlightBytesMax / putBytes).toBeLessThan(40_000)
})

test.for([0, 1, 10])(
  'an observer can take every change of one entry from a history of %i revisions',
  (historyRevisions) => {
    const store = new Store({ ...storeDefaults, historyRevisions })
    const seen = [store.revision]
    const poll = (): void => {
      expect(store.compacted).toBeLessThanOrEqual(seen.length + 1)
      for (const { revision } of store.history.since(seen.length + 1)) seen.push(revision)
    }
    store.onCompacting = poll
    const puts = Array.from({ length: 100 }, () => ({ key: 'a', value: '' }))
    applyPuts(store, { type: 'puts', puts }, 1)
    poll()
    expect(seen).toEqual(Array.from({ length: 101 }, (_, at) => at + 1))
  },
)
