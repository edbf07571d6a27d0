import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'amqplib'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { AmqpRelay } from '../../../src/proxy/amqp/relay/amqp-relay.ts'
import { listen } from '../../../src/proxy/proxy.ts'
import { ReapedCleanup } from '../../../src/service/reaped-cleanup.ts'
import { urlOf } from '../../../src/stores/address.ts'
import { Broker } from '../../../src/stores/rabbitmq/broker.ts'
import { hasRabbitmq } from '../queue.ts'

const ignore = () => undefined
const quorum = { 'x-queue-type': 'quorum' }

describe.skipIf(!hasRabbitmq())('RabbitMQ behind its proxy', () => {
  let broker
  let proxy
  let queues = 0
  beforeAll(async () => {
    const cleanup = new ReapedCleanup()
    const context = { cleanup, signal: new AbortController().signal, timeoutMs: 300_000 }
    const listener = { onCommand: (step) => step.release(), onDone: ignore, onEvent: ignore }
    broker = await Broker.open(true, context, ignore)
    proxy = await listen('rabbitmq', broker.address, listener, (client, server, connections) => {
      void new AmqpRelay(client, server, { broker, replica: 0, listener, connections })
    })
    cleanup.defer(() => proxy.close())
    return () => cleanup.run()
  }, 300_000)

  async function open(virtualHost = 'shop', clientProperties = {}) {
    const url = `amqp://127.0.0.1:${proxy.port}/${virtualHost}`
    const connection = await connect(url, { clientProperties })
    onTestFinished(() => connection.close())
    return connection
  }

  /** A new queue, with a channel that publishes to it. */
  async function declare(args = {}) {
    broker.unordered.clear()
    broker.routing.allowChanges(0)
    const connection = await open()
    const publisher = (await connection.createConfirmChannel()).on('error', ignore)
    const { queue } = await publisher.assertQueue(`q${++queues}`, { arguments: args })
    const send = (body, options = {}) =>
      new Promise((resolve) => publisher.sendToQueue(queue, Buffer.from(body), options, resolve))
    const offer = async () => (await broker.offers()).find((one) => one.queue === queue)
    async function consume(prefetch, options = {}) {
      const channel = await connection.createChannel()
      let onMessage
      await channel.prefetch(prefetch)
      await channel.consume(queue, (message) => onMessage(message), options)
      /** Delivers the first message, answers it, and resolves with its body. */
      return async (answer) => {
        const arrived = new Promise((resolve) => (onMessage = resolve))
        const { settled } = await (await offer()).consumers[0].deliver(false)
        const message = await arrived
        await answer(channel, message)
        await settled
        return String(message.content)
      }
    }
    return { queue, send, offer, consume }
  }

  const nack = (channel, message) => channel.nack(message)
  const named = () => [...broker.unordered].join()

  test.each([
    [{ 'x-expires': 60_000 }, /x-expires/],
    [{ 'x-message-ttl': 0 }, /x-message-ttl/],
    [{ 'x-max-length': 0 }, /x-max-length/],
    [{ ...quorum, 'x-dead-letter-strategy': 'at-least-once' }, /x-dead-letter-strategy/],
    [{ 'x-message-ttl': 200, 'x-queue-mode': 'lazy', owner: 'shop' }, /^$/],
  ])('a queue with %j is named as %s', async (args, expected) => {
    await declare(args)
    expect(named()).toMatch(expected)
  })

  test.each([
    [{ 'x-max-priority': 5 }, { priority: 3 }, /priority/],
    [quorum, { priority: 9 }, /priority/],
    [{ 'x-max-priority': 5 }, { priority: 1 }, /^$/],
    [{}, { priority: 3 }, /^$/],
    [{}, { expiration: 0 }, /expiration/],
    [{}, { userId: 'shop' }, /user_id/],
  ])('in a queue with %j, a second message with %j is named as %s', async (args, own, expected) => {
    const { send, offer } = await declare(args)
    await send('a', { priority: 1 })
    await send('b', own)
    await offer()
    expect(named()).toMatch(expected)
  })

  test("a consumer's priority and a second virtual host are named", async () => {
    await (await declare()).consume(1, { priority: 5 })
    await open('stock')
    expect(named()).toMatch(/x-priority.*shop, stock/)
  })

  test('a message that a high delivery limit would end is named', async () => {
    const { send, offer, consume } = await declare({ ...quorum, 'x-delivery-limit': 50 })
    const deliver = await consume(1)
    await send('a')
    for (let round = 0; round < 25; round++) await deliver(nack)
    await offer()
    expect(named()).toMatch('x-delivery-limit')
  })

  test('a TTL does not end while the search waits, and a requeue after it is named', async () => {
    const { send, consume } = await declare({ 'x-message-ttl': 1_000 })
    const deliver = await consume(1)
    await send('a')
    await sleep(1_200)
    expect(await deliver(nack)).toBe('a')
    expect(named()).toMatch('TTL')
  })

  test('a requeue does not renew a TTL', async () => {
    const { send, consume } = await declare({ 'x-message-ttl': 2_000 })
    const deliver = await consume(1)
    await send('a')
    for (let round = 0; round < 2; round++) await sleep(1_000).then(() => deliver(nack))
    expect(named()).toMatch('TTL')
  })

  test.each([
    { by: 'a nack', prefetch: 1, answer: nack, next: 'a' },
    { by: 'a nack', prefetch: 250, answer: nack, next: 'b' },
    { by: 'a close', prefetch: 250, answer: (channel) => channel.close(), next: 'a' },
  ])('after $by of a at prefetch $prefetch, a single active consumer gets $next', async (row) => {
    const { send, consume } = await declare({ 'x-single-active-consumer': true })
    const [active, standby] = [await consume(row.prefetch), await consume(row.prefetch)]
    await send('a')
    await send('b')
    await active(row.answer)
    expect(await (row.answer === nack ? active : standby)(nack)).toBe(row.next)
  })

  test.each([
    ['only TTLs is dropped', false, undefined],
    ['a rejection goes on', true, 2],
  ])('a message in a dead-letter cycle of %s', async (_, rejects, round) => {
    const [first, second] = [`q${queues + 1}`, `q${queues + 2}`]
    const delayTo = (queue) => ({
      'x-message-ttl': 600_000,
      'x-dead-letter-exchange': '',
      'x-dead-letter-routing-key': queue,
    })
    const { send, offer, consume } = await declare(delayTo(second))
    await declare(delayTo(first))
    const delayedIn = (queue) => broker.delayed.find((one) => one.queue === queue)
    await send('a')
    await offer()
    if (rejects) await (await consume(1))((channel, message) => channel.reject(message, false))
    else delayedIn(first).expire()
    await offer()
    delayedIn(second).expire()
    expect(((await offer()) ?? delayedIn(first))?.round).toBe(round)
  })

  test('a message that waits for a busy consumer with a prefetch names its queue', async () => {
    const { queue, send, offer, consume } = await declare()
    const deliver = await consume(10)
    await send('a')
    await send('b')
    expect((await offer()).prefetchedBeside).toBeUndefined()
    await deliver(async (channel, message) => {
      expect((await offer()).prefetchedBeside).toBe(queue)
      channel.ack(message)
    })
  })

  test.each([
    ['Go', true],
    ['Java', false],
  ])('two queues on one channel of a client in %s overlap: %s', async (platform, wouldOverlap) => {
    const [first, second] = [await declare(), await declare()]
    const channel = await (await open('shop', { platform })).createChannel()
    await channel.prefetch(1)
    for (const { queue, send } of [first, second]) {
      await channel.consume(queue, ignore)
      await send('a')
    }
    expect(await second.offer()).toMatchObject({ wouldOverlap: false })
    await (await first.offer()).consumers[0].deliver(false)
    expect(await second.offer()).toMatchObject({ prefetchedBeside: first.queue, wouldOverlap })
  })

  test('one acknowledgement settles two messages', async () => {
    const { queue, send, offer } = await declare()
    const channel = await (await open()).createChannel()
    await channel.consume(queue, (one) => String(one.content) === 'b' && channel.ack(one, true))
    await send('a')
    await send('b')
    await Promise.all((await offer()).consumers[0].deliverTwo().map(({ settled }) => settled))
    expect(await offer()).toBeUndefined()
  })

  test.each([
    [{}, [true, true]],
    [{}, [true, false]],
    [{}, [false, true]],
    [{ 'x-single-active-consumer': true }, [true]],
  ])('with %j, consumers that are exclusive %j end as on the broker itself', async (args, row) => {
    const direct = await connect(urlOf('amqp', broker.address))
    onTestFinished(() => direct.close())
    const { queue } = await declare(args)
    const errors = []
    for (const connection of [direct, await open()]) {
      const channels = await Promise.all(row.map(() => connection.createChannel()))
      for (const [index, exclusive] of row.entries())
        await channels[index]
          .on('error', ignore)
          .consume(queue, ignore, { exclusive })
          .catch(({ message }) => errors.push(message))
      for (const channel of channels.slice(0, -1)) await channel.close()
      await (await connection.createChannel()).checkQueue(queue)
    }
    expect(errors).toEqual([expect.stringContaining('403'), errors[0]])
  })

  test('a global prefetch on a quorum queue, and a late binding, are named', async () => {
    const { queue } = await declare(quorum)
    const channel = await (await open()).createChannel()
    await channel.prefetch(5, true)
    await channel.consume(queue, ignore)
    broker.routing.forbidChanges()
    await channel.assertQueue(queue, { arguments: quorum })
    await channel.bindQueue(queue, 'amq.direct', 'a')
    expect(named()).toMatch(/^basic.consume .* global,queue.bind q\d+ amq.direct a$/)
  })

  test('a quorum queue serves two consumers that ask to be exclusive', async () => {
    const { send, offer, consume } = await declare(quorum)
    await consume(1, { exclusive: true })
    await consume(1, { exclusive: true })
    await send('a')
    expect((await offer()).consumers).toHaveLength(2)
  })
})
