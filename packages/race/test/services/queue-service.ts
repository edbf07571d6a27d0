// A service that works behind a queue. The route is `/NAME/BUYER`, and the arguments name the queue and its handler.
import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'amqplib'
import { Redis } from 'ioredis'
import { createPool } from 'mysql2/promise'

const ignore = () => undefined
const pool = createPool(process.env.DATABASE_URL)
/** Requests and workers share it, as they share Lettuce's. */
const redis = new Redis(process.env.REDIS_URL).on('error', ignore)
const query = async (text, ...values) => (await pool.query(text, values))[0]
const changes = async (text, ...values) => (await query(text, ...values)).affectedRows > 0
const insert = (buyer) => changes('insert into orders (buyer) values (?)', buyer)
const stateOf = async (buyer) =>
  (await query('select state from orders where buyer = ?', buyer))[0]?.state
const move = (buyer, state, from = '%') =>
  changes('update orders set state = ? where buyer = ? and state like ?', state, buyer, from)

const handlers = {
  insert,
  async racy(buyer) {
    const [{ stock }] = await query('select stock from item')
    if (stock > 0 && (await changes('update item set stock = stock - 1'))) await insert(buyer)
  },
  once: async (buyer) =>
    (await changes('insert ignore into handled values (?)', buyer)) && insert(buyer),
  finish: async (buyer) => (await stateOf(buyer)) !== undefined && move(buyer, 'done'),
  async insist(buyer) {
    if (!(await handlers.finish(buyer))) throw new Error('not yet')
  },
  async batch(buyer) {
    await insert(buyer)
    const [{ count }] = await query('select count(*) as count from orders')
    if (count < 30) await send(buyer)
  },
  resends: async (buyer) => (await stateOf(buyer)) === undefined && send(buyer),
  poison: async (buyer) => Promise.reject(new Error(await stateOf(buyer))),
  cancel: async (buyer) => (await stateOf(buyer)) === 'new' && move(buyer, 'cancelled'),
  'cancel-if-new': (buyer) => move(buyer, 'cancelled', 'new'),
}

/** The third argument `stops` ends the loop at its first failure, as Spring's container for streams does. */
function inRedis(send, receive) {
  const onFailure = () => (process.argv[4] === 'stops' ? new Promise(ignore) : sleep(20))
  return (handle) => {
    const own = redis.duplicate().on('error', ignore)
    void (async () => {
      for (;;) await receive(own, handle).catch(onFailure)
    })()
    return send
  }
}

async function inRabbitmq(handle, settings = {}) {
  const { delayMs = 0, options = {}, onFailure, prepare, listens = true, headers } = settings
  const connection = (await connect(process.env.AMQP_URL)).on('error', ignore)
  connection.on('close', () => process.exit(1))
  const publisher = await connection.createConfirmChannel()
  const channel = (await connection.createChannel()).on('error', ignore)
  await channel.assertQueue('订单', options)
  const deadLetter = { deadLetterExchange: '', deadLetterRoutingKey: '订单' }
  if (delayMs > 0) await channel.assertQueue('delay', { messageTtl: delayMs, ...deadLetter })
  await channel.prefetch(1)
  await prepare?.(channel)
  const onMessage = (message) => {
    const isExpired = message.properties.headers?.['x-death']?.[0].reason === 'expired'
    if (delayMs > 0 && !isExpired) return channel.ack(message)
    void handle(String(message.content)).then(
      () => channel.ack(message),
      () => (onFailure ? onFailure(channel) : channel.nack(message)),
    )
  }
  if (listens) await channel.consume('订单', onMessage)
  return async (buyer) => {
    publisher.sendToQueue(delayMs > 0 ? 'delay' : '订单', Buffer.from(buyer), { headers })
    await publisher.waitForConfirms()
  }
}

const push = (buyer) => redis.lpush('jobs', buyer)
const queues = {
  list: inRedis(push, async (own, handle) => {
    const job = await own.brpop('jobs', 0.3)
    if (job !== null) await handle(job[1])
  }),
  'polled-list': inRedis(push, async (_, handle) => {
    const job = await redis.rpop('jobs')
    await (job === null ? sleep(30) : handle(job))
  }),
  stream: inRedis(
    (buyer) => redis.xadd('sales', '*', 'buyer', buyer),
    async (own, handle) => {
      const got = await own.xreadgroup(
        'GROUP',
        'g',
        'c',
        'COUNT',
        1,
        'BLOCK',
        0,
        'STREAMS',
        'sales',
        '>',
      )
      const [id, [, buyer]] = got[0][1][0]
      await handle(buyer)
      await redis.xack('sales', 'g', id)
    },
  ),
  rabbitmq: inRabbitmq,
  quorum: (handle) => inRabbitmq(handle, { options: { arguments: { 'x-queue-type': 'quorum' } } }),
  single: (handle) =>
    inRabbitmq(handle, { options: { arguments: { 'x-single-active-consumer': true } } }),
  delayed: (handle) => inRabbitmq(handle, { delayMs: 1_800_000 }),
  stopping: (handle) => inRabbitmq(handle, { onFailure: (channel) => channel.close() }),
  forgetful: (handle) => inRabbitmq(handle, { onFailure: ignore }),
  'single-prefetching': (handle) =>
    inRabbitmq(handle, {
      options: { arguments: { 'x-single-active-consumer': true } },
      prepare: (channel) => channel.prefetch(10),
    }),
  prefetching: (handle) => inRabbitmq(handle, { prepare: (channel) => channel.prefetch(10) }),
  expiring: (handle) => inRabbitmq(handle, { options: { messageTtl: 50_000 } }),
  unheard: (handle) => inRabbitmq(handle, { listens: false }),
  // Its messages look as if a policy had dead-lettered them.
  'dead-lettered': (handle) =>
    inRabbitmq(handle, { headers: { 'x-death': [{ queue: '订单', reason: 'rejected' }] } }),
  'cc-own': (handle) => inRabbitmq(handle, { headers: { CC: ['订单', 'missing'] } }),
  cc: (handle) => inRabbitmq(handle, { headers: { CC: ['audit'] } }),
  bcc: (handle) => inRabbitmq(handle, { headers: { BCC: ['audit'] } }),
  async 'dead-letter-key'() {
    const channel = await (await connect(process.env.AMQP_URL)).createChannel()
    await channel.assertExchange('sales', 'fanout')
    await channel.assertQueue('delay', { messageTtl: 200, deadLetterExchange: '' })
    await channel.bindQueue('delay', 'sales', '')
    return (buyer) => channel.publish('sales', 'audit', Buffer.from(buyer))
  },
  'auto-delete': (handle) =>
    inRabbitmq(handle, { options: { autoDelete: true }, onFailure: (channel) => channel.close() }),
  // Each process has a queue of another name.
  async anonymous(handle) {
    const channel = await (await connect(process.env.AMQP_URL)).createChannel()
    const { queue } = await channel.assertQueue('', { autoDelete: true })
    await channel.consume(queue, ignore)
    return inRabbitmq(handle)
  },
  // A request listens only while it runs.
  async 'brief-consumer'(handle) {
    const channel = await (await connect(process.env.AMQP_URL)).createChannel()
    const publish = await inRabbitmq(handle)
    await channel.assertQueue('replies')
    return async (buyer) => {
      const { consumerTag } = await channel.consume('replies', ignore)
      await publish(buyer)
      await channel.cancel(consumerTag)
    }
  },
  pulling: (handle) => inRabbitmq(handle, { prepare: (channel) => channel.get('订单') }),
}

await query('select 1')
const [queue, handler] = process.argv.slice(2)
const send = await queues[queue](handlers[handler])

const routes = {
  send,
  async late(buyer) {
    await insert(buyer)
    await send(buyer)
  },
  async early(buyer) {
    await send(buyer)
    await insert(buyer)
  },
  async twice(buyer) {
    await send(buyer)
    await send(buyer)
  },
  // Its driver waits for less than the other request's work takes.
  async impatient(buyer) {
    await insert(buyer)
    await sleep(900)
    await query('select stock from item')
    const timeout = sleep(600).then(() => Promise.reject(new Error('timed out')))
    await Promise.race([move(buyer, 'done'), timeout])
  },
  pay: async (buyer) =>
    (await move(buyer, 'paid', 'new')) && changes('insert into payments values (?)', buyer),
}

createServer(({ url }, response) => {
  const [, name, buyer] = decodeURI(url).split('/')
  void Promise.resolve(routes[name](buyer)).then(
    (result) => response.writeHead(result === false ? 409 : 200).end(),
    (error) => response.writeHead(500).end(String(error)),
  )
}).listen(process.env.PORT, '127.0.0.1')
