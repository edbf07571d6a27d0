import { connect } from 'amqplib'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { raceReport } from '../../../src/index.ts'
import { nothingFound, outline, undecided, violated } from '../../outcomes.ts'
import {
  allDone,
  atMostOne,
  exactly,
  hasRabbitmq,
  one,
  paidStays,
  searchQueue,
  startBroker,
  two,
  hasStores,
} from '../queue.ts'

const alone = { requests: one('send'), invariant: exactly(1) }
const timeout = { requests: [...one('late'), ...one('pay')], faults: ['expire'] }
const expiring = { requests: one('late'), invariant: allDone, faults: ['expire'] }
const found = (type) => ({ ...violated, doubts: [], finding: { type, queue: '订单' } })

const hasServers = hasStores() && hasRabbitmq()

describe.skipIf(!hasServers)('workers behind RabbitMQ', () => {
  let rabbitmq
  beforeAll(async () => {
    const { url, stop } = await startBroker()
    rabbitmq = url
    return stop
  }, 300_000)

  async function openChannel() {
    const connection = await connect(rabbitmq)
    onTestFinished(() => connection.close())
    return (await connection.createConfirmChannel()).on('error', () => undefined)
  }

  test.each([
    ['a race between listeners', 'rabbitmq racy', { invariant: atMostOne }, violated],
    ['a race behind a quorum queue', 'quorum racy', { invariant: atMostOne }, violated],
    ['a single active consumer', 'single racy', { invariant: atMostOne }, nothingFound],
    [
      'a message that is requeued until its row is there',
      'rabbitmq insist',
      { requests: one('early'), invariant: allDone },
      nothingFound,
    ],
    ['a message that is requeued for ever', 'rabbitmq poison', alone, found('endless-requeue')],
    [
      'a message that is published anew for ever',
      'rabbitmq resends',
      alone,
      found('endless-requeue'),
    ],
    [
      'a long batch that publishes its own next message',
      'rabbitmq batch',
      { ...alone, invariant: exactly(30) },
      undecided('unordered-messages'),
    ],
    [
      'a listener that stops',
      'stopping poison',
      { ...alone, requestTimeoutMs: 3_000 },
      found('stopped-listener'),
    ],
    [
      'a listener that stops only in a race',
      'stopping insist',
      { requests: one('early'), invariant: allDone, requestTimeoutMs: 3_000 },
      found('stopped-listener'),
    ],
    [
      'a message that is never acknowledged',
      'forgetful poison',
      { ...alone, requestTimeoutMs: 3_000 },
      undecided('stuck'),
    ],
    ['a redelivery', 'rabbitmq insert', { ...alone, faults: ['redeliver'] }, violated],
    [
      'a redelivery that is recognized',
      'rabbitmq once',
      { ...alone, faults: ['redeliver'], replicas: 2 },
      nothingFound,
    ],
    [
      'a crash before the acknowledgement',
      'rabbitmq insert',
      { ...alone, invariant: atMostOne, faults: ['crash'] },
      { ...violated, finding: { fault: 'crash' } },
    ],
    [
      'broken connections',
      'rabbitmq once',
      { ...alone, invariant: atMostOne, faults: ['disconnect', 'lost-reply'], bound: 1 },
      nothingFound,
    ],
    [
      'a guarded cancellation, without an invariant',
      'delayed cancel-if-new',
      { ...timeout, bound: 1 },
      nothingFound,
    ],
    [
      'the delayed message of setup',
      'delayed cancel',
      { ...timeout, setup: one('late'), requests: one('pay'), invariant: paidStays },
      violated,
    ],
    [
      'a delayed message without expire',
      'delayed cancel',
      { ...timeout, faults: [], invariant: paidStays },
      undecided('delayed-message'),
    ],
    [
      'the messages of setup and after',
      'rabbitmq insert',
      { setup: ['POST /send/1'], after: ['POST /send/2'], invariant: exactly(4), bound: 0 },
      nothingFound,
    ],
    [
      'two consumers that prefetch',
      'prefetching insert',
      { invariant: exactly(2), bound: 1 },
      nothingFound,
    ],
    [
      'a single active consumer that prefetches',
      'single-prefetching racy',
      { invariant: atMostOne, bound: 1 },
      undecided('prefetched-message'),
    ],
    [
      'a TTL beside a listener, without expire',
      'expiring finish',
      { ...expiring, faults: ['redeliver'] },
      nothingFound,
    ],
    [
      'a TTL beside a listener that is above expireMs',
      'expiring finish',
      { ...expiring, requests: two('late'), expireMs: 40_000, bound: 1 },
      nothingFound,
    ],
    [
      'a TTL beside a listener, whose end does no harm',
      'expiring finish',
      { ...expiring, invariant: atMostOne },
      { ...nothingFound, coverage: { faults: { expire: 1 } } },
    ],
    [
      'a TTL beside a listener, without an invariant',
      'expiring finish',
      { ...expiring, invariant: undefined },
      undecided('expiring-message'),
    ],
    [
      'a message without a listener, which a policy may send on',
      'unheard finish',
      { requests: two('late'), invariant: exactly(2), bound: 0 },
      {
        ...undecided('broker-policy'),
        coverage: { hasRunningBroker: true, unconsumedQueues: ['订单'] },
      },
    ],
    [
      'a message without a listener, in a queue that is ignored',
      'unheard finish',
      { requests: two('late'), invariant: exactly(2), bound: 0, ignore: ['订单'] },
      { ...nothingFound, coverage: { unconsumedQueues: [] } },
    ],
    [
      'a dead letter that only a policy explains',
      'dead-lettered insert',
      { invariant: exactly(2), bound: 0 },
      undecided('broker-policy'),
    ],
    [
      'copies to its own queue and to a missing one',
      'cc-own insert',
      { invariant: exactly(2), bound: 0 },
      nothingFound,
    ],
    [
      'a listener of an auto-delete queue that stops',
      'auto-delete insist',
      { requests: one('early'), invariant: allDone, requestTimeoutMs: 3_000 },
      found('stopped-listener'),
    ],
    [
      'a listener whose auto-delete queue has another name after a crash',
      'anonymous once',
      { ...alone, invariant: atMostOne, faults: ['crash'], bound: 1 },
      nothingFound,
    ],
    [
      'a consumer that a request opens and cancels',
      'brief-consumer insert',
      { invariant: exactly(2), bound: 0, requestTimeoutMs: 3_000 },
      nothingFound,
    ],
    [
      'a message that waits for a crashed consumer without a prefetch',
      'rabbitmq once',
      { requests: one('twice'), invariant: atMostOne, faults: ['crash'], bound: 1 },
      nothingFound,
    ],
    [
      'a method that is not ordered',
      'pulling racy',
      { invariant: atMostOne },
      { verdict: 'undecided', doubts: [{ code: 'unordered-messages', detail: 'basic.get' }] },
    ],
  ])('%s', async (_, worker, file, expected) => {
    const result = await searchQueue(worker, { rabbitmq, ...file })
    expect({ ...result, report: raceReport(result) }).toMatchObject(expected)
  })

  test('a cancellation overwrites a payment, in every replay and in both languages', async () => {
    const file = { rabbitmq, ...timeout, invariant: paidStays }
    const result = await searchQueue('delayed cancel', file, { replays: 20 })
    expect(result.finding.replaysFailed).toBe(20)
    expect(outline(result.finding.steps).join()).toBe(
      'A insert,A publish,C expire,C deliver,C select,B update,B insert,C update,C ack',
    )
    expect(raceReport(result)).toMatch(
      /publish to delay: 张三[^]*TTL ends in delay[^]*deliver from 订单[^]*acknowledge/,
    )
    expect(raceReport(result, { language: 'zh' })).toMatch(
      /发布消息到 delay：张三[^]*消息过期[^]*从 订单 投递[^]*确认/,
    )
  })

  test('a message expires before its listener gets it', async () => {
    const result = await searchQueue('expiring finish', { rabbitmq, ...expiring })
    expect(result).toMatchObject({ ...violated, finding: { fault: 'expire', preemptions: 0 } })
    expect(outline(result.finding.steps).join()).toBe('A insert,A publish,B expire')
    expect(raceReport(result)).toContain('expired in 订单')
    expect(raceReport(result, { language: 'zh' })).toContain('订单 中的一条消息')
  })

  test.each(['cc', 'bcc', 'dead-letter-key'])(
    "a message does not reach a running broker's own queue by %s",
    async (queue) => {
      const channel = await openChannel()
      await channel.assertQueue('audit')
      const search = searchQueue(`${queue} insert`, { rabbitmq, bound: 0 })
      const ending = await search.catch((error) => error)
      expect(await channel.deleteQueue('audit')).toEqual({ messageCount: 0 })
      expect(ending).toMatchObject({ message: expect.stringContaining('queue audit') })
    },
  )

  test("a running broker's own queue is refused, and keeps its message", async () => {
    const channel = await openChannel()
    await channel.assertQueue('delay')
    channel.sendToQueue('delay', Buffer.from('real'))
    await channel.waitForConfirms()
    await expect(searchQueue('delayed cancel', { rabbitmq })).rejects.toMatchObject({
      code: 'no-server',
      message: expect.stringContaining('queue delay'),
    })
    expect((await channel.get('delay', { noAck: true })).fields.redelivered).toBe(false)
    await channel.deleteQueue('delay')
    await expect(channel.checkQueue('订单')).rejects.toThrow('404')
  })
})
