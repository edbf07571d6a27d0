import { afterEach, expect, test, vi } from 'vitest'
import { TryRaftClient } from '../../src/core/client/try-client.ts'
import { operationBytes } from '../../src/core/entry-bytes.ts'
import { WriteForwarder } from '../../src/node/etcd/service/write-forwarder.ts'
import { storeDefaults } from '../../src/store/config.ts'
import type { PutStep, StoreOp, TxnOp } from '../../src/store/operation.ts'
import { commandFormat, putsMax, type StoreCommand } from '../../src/store/puts.ts'
import { Store } from '../../src/store/store.ts'
import { PortToOne } from '../store/client/port-to-one.ts'

afterEach(() => vi.restoreAllMocks())

/** A forwarder whose leader applies each command at once. */
function forwarder({
  logVersion = 6,
  entryBytesMax = 1e6,
  pipelineMax = 5000,
  quotaBytes = 1e9,
} = {}) {
  const store = new Store({ ...storeDefaults, quotaBytes })
  const sent: { command: StoreCommand; timeoutMs: number | undefined }[] = []
  vi.spyOn(TryRaftClient.prototype, 'propose').mockImplementation(async (given, options) => {
    const command = given as StoreCommand
    sent.push({ command, timeoutMs: options?.timeoutMs })
    return { type: 'ok', value: store.apply(given as StoreOp, 1) }
  })
  const options = { nodes: ['n1'], pipelineMax, entryBytesMax }
  const writes = new WriteForwarder(new PortToOne(), store, options, () => logVersion)
  const put = (
    step: Partial<PutStep> = {},
    { timeoutMs = 1000, client = {} } = {},
    txn: Partial<TxnOp> = {},
  ) => {
    const success = [{ type: 'put', key: 'a', value: '1', ...step }] as const
    return writes.propose(
      { type: 'txn', compare: [], success, failure: [], ...txn },
      { client, timeoutMs },
    )
  }
  const sizes = () =>
    sent.map(({ command }) => (command.type === 'puts' ? command.puts.length : command.type))
  return { put, sent, sizes }
}

const all = <One>(count: number, make: () => Promise<One>) =>
  Promise.all(Array.from({ length: count }, make))

test('puts that arrive together share an entry from version 6 on, and get the same outcomes as before it', async () => {
  const run = async (logVersion: number) => {
    const { put, sizes } = forwarder({ logVersion })
    return { outcomes: await all(3, put.bind(null, {}, {}, {})), sizes: sizes() }
  }
  const [before, after] = [await run(5), await run(6)]
  expect([before.sizes, after.sizes]).toEqual([['txn', 'txn', 'txn'], [3]])
  expect(after.outcomes).toEqual(before.outcomes)
})

test('a put beyond the quota fails, and those before it in its batch do not', async () => {
  const { put } = forwarder({ quotaBytes: 1000 })
  expect(await Promise.all([put(), put({ value: 'x'.repeat(1000) })])).toMatchObject([
    { value: { revision: 2 } },
    { value: { code: 'no-space' } },
  ])
})

test('a put with an option, a condition or another step keeps its transaction', async () => {
  const { put, sizes } = forwarder()
  const step = { type: 'put', key: 'b', value: '' } as const
  const steps = [
    { key: '' },
    { lease: 1 },
    { prevKv: true },
    { ignoreValue: true },
    { ignoreLease: true },
  ]
  const compare = [{ key: 'a', is: 'equal', target: 'version', than: 0 }] as const
  const txns = [{ compare }, { failure: [step] }, { success: [step, { ...step, key: 'c' }] }]
  await Promise.all([...steps.map((one) => put(one)), ...txns.map((one) => put({}, {}, one))])
  expect(sizes()).toEqual(Array.from({ length: 8 }, () => 'txn'))
})

test('a put shares a batch only with those of about its timeout, and loses none of its own', async () => {
  const { put, sent } = forwarder()
  await Promise.all([4990, 1, 4999, 4980].map((timeoutMs) => put({}, { timeoutMs })))
  expect(sent.map(({ timeoutMs }) => timeoutMs)).toEqual([4999, 1])
})

test('a batch has a limited number of puts, and fits into an entry whatever its text', async () => {
  const many = forwarder()
  await all(putsMax + 1, () => many.put())
  expect(many.sizes()).toEqual([putsMax, 1])
  const { put, sent, sizes } = forwarder({ entryBytesMax: 2000 })
  await Promise.all([
    all(20, () => put({ value: '好'.repeat(100) })),
    put({ value: '好'.repeat(600) }),
  ])
  expect(sizes()).toEqual(['txn', ...Array(10).fill(2)])
  for (const { command } of sent) expect(operationBytes(command, commandFormat)).toBeLessThan(2000)
})

test('a put does not wait for all puts of a greedy connection', async () => {
  const { put } = forwarder({ pipelineMax: 4 })
  const greedy = { client: {} }
  const [, modest] = await Promise.all([all(100, () => put({}, greedy)), put()])
  expect(modest).toMatchObject({ value: { revision: 7 } })
})
