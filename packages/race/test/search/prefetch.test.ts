import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect, test } from 'vitest'
import { PrefetchCheck } from '../../src/search/prefetch.ts'

const work = async ({ send }) => {
  await send('select')
  await send('insert')
}
const inTurn = (handle) => async (tools) => {
  for (const index of [0, 1]) await handle(tools, index)
}
const atOnce = (handle) => (tools) => Promise.all([0, 1].map((index) => handle(tools, index)))
const thenAck = (tools, index) => work(tools).then(() => tools.ack(index))

/** What each consumer does with two messages. */
const consumers = {
  plain: inTurn(thenAck),
  'plain, with late acknowledgements': inTurn(async (tools, index) => {
    await work(tools)
    void tools.sleep(200).then(() => tools.ack(index))
  }),
  'plain and slow': inTurn((tools, index) => tools.sleep(5_000).then(() => thenAck(tools, index))),
  'acknowledging first': inTurn((tools, index) => (tools.ack(index), work(tools))),
  'plain, without acknowledgements': inTurn(work),
  'a thread pool': atOnce(thenAck),
  'one acknowledgement for both': (tools) => atOnce(work)(tools).then(() => tools.ack(0, 1)),
  'a batch': (tools) => thenAck(tools, 0).then(() => tools.ack(1)),
  'a batch, without acknowledgements': work,
  async 'all reads before all writes'({ send, ack }) {
    for (const shape of ['select', 'select', 'insert', 'insert']) await send(shape)
    for (const index of [0, 1]) ack(index)
  },
  'never acknowledging': work,
}

/** The codes of the doubts, after a schedule in which this many workers each sent a select and an insert. */
async function doubtsOf(name, { workers = 2, isBacklogged = false } = {}) {
  const time = new VirtualTime()
  const clock = { elapsed: () => time.elapsed(), sleep: (ms, options) => time.sleep(ms, options) }
  const replica = { kill: async () => undefined }
  const answers = [0, 1].map(() => ({ connection: {}, ...Promise.withResolvers() }))
  const send = (shape, connection) =>
    new Promise((release) =>
      replica.listener.onCommand({ statement: { shape }, connection, release }),
    )
  const ack = (...indexes) =>
    void send('ack', answers[indexes.at(-1)].connection).then(() =>
      indexes.map((at) => answers[at].resolve()),
    )
  function deliverTwo() {
    void time.sleep(1).then(() => consumers[name]({ send, ack, sleep: clock.sleep }))
    return answers.map(({ connection, promise }) =>
      name.includes('without ack') ? {} : { connection, settled: promise },
    )
  }
  const doubts = []
  const offers = async () => [{ queue: '订单', consumers: [{ replica: 0, deliverTwo }] }]
  const check = new PrefetchCheck({
    clock,
    signal: new AbortController().signal,
    settings: { settleMs: 2_000, requestTimeoutMs: 15_000, ignore: () => false },
    profile: {
      background: new Map(),
      prefetched: new Set(['订单']),
      backlogged: new Set(isBacklogged ? ['订单'] : []),
    },
    deployment: { replicas: [replica], queues: { offers } },
    run: (_, inspect) => inspect({ isServing: () => true }),
    doubt: (code) => doubts.push(code),
  })
  const worker = [
    { isDelivery: true, statement: { message: { type: 'deliver', name: '订单' } } },
    ...['select', 'insert'].map((shape) => ({ statement: { shape } })),
  ].map((step) => ({ ...step, type: 'statement', actor: 2 }))
  check.record({ steps: Array(workers).fill(worker).flat(), taken: { plan: [] } })
  await Promise.all([check.run(), time.run(60_000)])
  return doubts
}

test.each(Object.keys(consumers).filter((name) => /^(plain|acknowledging)/.test(name)))(
  'a consumer that is %s passes, even behind a backlog',
  async (name) => expect(await doubtsOf(name, { isBacklogged: true })).toEqual([]),
)

test.each([
  'one acknowledgement for both',
  'a batch',
  'a batch, without acknowledgements',
  'all reads before all writes',
  'never acknowledging',
])('%s is a doubt, unless there is only one message', async (name) => {
  expect(await doubtsOf(name)).toEqual(['prefetched-message'])
  expect(await doubtsOf(name, { workers: 1 })).toEqual([])
})

test('a thread pool is a doubt only if a message had to wait', async () => {
  expect(await doubtsOf('a thread pool')).toEqual([])
  expect(await doubtsOf('a thread pool', { isBacklogged: true })).toEqual(['prefetched-message'])
})
