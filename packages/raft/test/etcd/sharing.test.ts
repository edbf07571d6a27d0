import { afterEach, expect, test, vi } from 'vitest'
import { TryRaftClient } from '../../src/core/client/try-client.ts'
import type { Channel, LongResponse } from '../../src/node/etcd/service/channel.ts'
import { LongRanges } from '../../src/node/etcd/service/long-range.ts'
import { ReadScheduler } from '../../src/node/etcd/service/read-scheduler.ts'
import { WriteForwarder } from '../../src/node/etcd/service/write-forwarder.ts'
import { storeDefaults } from '../../src/store/config.ts'
import { everyKey } from '../../src/store/range.ts'
import { Store } from '../../src/store/store.ts'
import { PortToOne } from '../store/client/port-to-one.ts'

afterEach(() => vi.restoreAllMocks())

/** Each piece of work seems to take a whole turn. */
function slowClock(): void {
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 20))
}

/** A store that keeps no history, with four keys, and the long ranges on it. */
function ranges(valueBytes: number) {
  const store = new Store({ ...storeDefaults, historyRevisions: 1, readKeysMax: 1 })
  const value = 'x'.repeat(valueBytes)
  const rewrite = (): void => {
    for (const key of 'abcd') store.apply({ type: 'put', key, value }, 1)
  }
  rewrite()
  const longRanges = new LongRanges(store, new ReadScheduler(store), () => ({}))
  /** Resolves once the range is read. Its client reads nothing. */
  const ask = (deadline = Infinity) =>
    new Promise<{ response: LongResponse; isAborted: boolean }>((resolve, reject) => {
      const channel = { client: {}, deadline, isAborted: false, hasEnded: false }
      const methods = {
        sendInParts: (response: LongResponse) =>
          new Promise(() => resolve(Object.assign(channel, { response }))),
        abort: () => void (channel.isAborted = true),
      }
      const whole = Object.assign(channel, methods) as unknown as Channel
      longRanges.send({ type: 'range', ...everyKey }, whole).catch(reject)
    })
  return { longRanges, rewrite, ask }
}

test('a read waits for one read of a greedy connection, and not for all', async () => {
  slowClock()
  const reads = new ReadScheduler(new Store(storeDefaults))
  const order: string[] = []
  const [greedy, modest] = [
    { client: {}, timeoutMs: 1 },
    { client: {}, timeoutMs: 1 },
  ]
  const all = Array.from({ length: 50 }, () => reads.run(greedy, () => order.push('greedy')))
  await Promise.all([...all, reads.run(modest, () => order.push('modest'))])
  expect(order.indexOf('modest')).toBeLessThan(4)
})

test('a long range of the newest keys is read although its revision is compacted meanwhile', async () => {
  slowClock()
  const { rewrite, ask } = ranges(1)
  const asked = ask()
  const hurry = async (): Promise<void> => {
    for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate).then(rewrite)
  }
  const [{ response }] = await Promise.all([asked, hurry()])
  const revisions = [...response.parts()].flat().map((kv) => Reflect.get(kv, 'mod_revision'))
  expect(revisions).toEqual([2, 3, 4, 5])
})

test('unread ranges end, the oldest first, once they keep too much alive that was compacted', async () => {
  const { longRanges, rewrite, ask } = ranges(5_000_000)
  const older = await ask()
  rewrite()
  const newer = await ask()
  longRanges.tick()
  expect([older.isAborted, newer.isAborted]).toEqual([false, false])
  rewrite()
  longRanges.tick()
  expect([older.isAborted, newer.isAborted]).toEqual([true, false])
})

test('an unread range ends at its deadline', async () => {
  const { longRanges, ask } = ranges(1)
  const both = [await ask(0), await ask()]
  longRanges.tick()
  expect(both.map(({ isAborted }) => isAborted)).toEqual([true, false])
})

test.each([
  { keys: 1000, inFlight: 8 },
  { keys: 1001, inFlight: 1 },
])('of eight transactions that look at $keys keys, $inFlight are proposed at once', (one) => {
  const store = new Store(storeDefaults)
  for (let at = 0; at < one.keys; at++) store.apply({ type: 'put', key: `k${at}`, value: '' }, 1)
  const propose = vi.spyOn(TryRaftClient.prototype, 'propose')
  propose.mockImplementation(() => new Promise(() => {}))
  const writes = new WriteForwarder(
    new PortToOne(),
    store,
    { nodes: ['n1'], pipelineMax: 64, entryBytesMax: 1000 },
    () => 6,
  )
  const success = [
    { type: 'put', key: 'a', value: '' },
    { type: 'range', ...everyKey },
  ] as const
  const op = { type: 'txn', compare: [], success, failure: [] } as const
  for (let at = 0; at < 8; at++) void writes.propose(op, { client: {}, timeoutMs: 1000 })
  expect(propose).toHaveBeenCalledTimes(one.inFlight)
})
