import fc from 'fast-check'
import { expect, test } from 'vitest'
import { ChangedKeys } from '../../src/node/etcd/service/changed-keys.ts'
import { grpcMethod, type Method } from '../../src/node/etcd/service/methods.ts'
import { Watcher } from '../../src/node/etcd/service/watcher.ts'
import type { WatchCreateRequest, WatchRequest } from '../../src/node/etcd/wire/requests.ts'
import { storeDefaults } from '../../src/store/config.ts'
import type { KeyRange } from '../../src/store/range.ts'
import { Store } from '../../src/store/store.ts'
import { mutant } from '../mutant.ts'

const revisions = 1500
const revision = fc.oneof(
  fc.integer({ min: 2, max: revisions }),
  fc.constantFrom(255, 256, 257, 511, 512, 1023, 1024),
)

function storeWith(watched: readonly number[]): Store {
  const store = new Store({ ...storeDefaults, historyRevisions: Infinity })
  for (let at = 2; at <= revisions; at++)
    store.apply({ type: 'put', key: watched.includes(at) ? 'watched' : 'other', value: '' }, 1)
  return store
}

function requestFrom(start: number): WatchCreateRequest {
  const { request } = grpcMethod('/etcdserverpb.Watch/Watch') as Method
  const bytes = request.encode({
    create_request: { key: Buffer.from('watched'), start_revision: start },
  })
  return (request.decode(Buffer.from(bytes)) as WatchRequest).create_request as WatchCreateRequest
}

function missesNothing(Index: typeof ChangedKeys) {
  const some = fc.uniqueArray(revision, { maxLength: 4 })
  return fc.property(
    some,
    fc.array(revision, { minLength: 1, maxLength: 4 }),
    (watched, starts) => {
      const store = storeWith(watched)
      const index = new Index(store)
      for (const from of starts) {
        const watcher = new Watcher('0', requestFrom(from), store.revision, () => {})
        watcher.wake(from)
        const seen: number[] = []
        while ((watcher.next ?? Infinity) <= store.revision) {
          const events = watcher.take(store, index)?.events ?? []
          seen.push(...events.map((event) => (event.type === 'put' ? event.kv.modRevision : 0)))
        }
        expect(seen).toEqual(watched.filter((at) => at >= from).toSorted((a, b) => a - b))
      }
    },
  )
}

test('watchers that resume through the index get every event once', () => {
  fc.assert(missesNothing(ChangedKeys), { numRuns: 40 })
})

test('an index that skips one revision too many loses an event', () => {
  class Hasty extends ChangedKeys {
    override skip(range: KeyRange, from: number): number {
      const next = super.skip(range, from)
      return next > from ? next + 1 : next
    }
  }
  expect(fc.check(missesNothing(Hasty), mutant).failed).toBe(true)
})

test('a later watcher skips all spans that are indexed in one step', () => {
  const index = new ChangedKeys(storeWith([]))
  const skip = (from: number): number => index.skip({ key: 'watched' }, from)
  expect([2, 256, 512, 768, 1024].map(skip)).toEqual([256, 512, 768, 1024, 1024])
  expect(skip(2)).toBe(1024)
})
