// Runs a service of the model as a process on real servers. `SERVICE` has the arguments of `shopOf`, or of `serviceWith`.
import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'amqplib'
import { Redis } from 'ioredis'
import { createPool } from 'mysql2/promise'
import { serviceWith } from '../model/habits.ts'
import { drive, popped } from '../model/program.ts'
import { shopOf } from '../model/shops.ts'

const { design, ...rest } = JSON.parse(Buffer.from(process.env.SERVICE, 'base64').toString())
const service = design ? shopOf(design, rest) : serviceWith(rest)
const pool = createPool(process.env.DATABASE_URL)
const openRedis = () => new Redis(process.env.REDIS_URL).on('error', () => undefined)
const shared = openRedis()
const broker = process.env.AMQP_URL && (await connect(process.env.AMQP_URL))
const publisher = broker && (await broker.createChannel())

async function query(text, own) {
  if (text === 'begin') own.connection = await pool.getConnection()
  const [result] = await (own.connection ?? pool).query(text)
  if (text === 'commit' || text === 'rollback') own.connection = own.connection.release()
  return result.affectedRows ?? result
}

/** Resolves with the thread's result, or with its error. */
function run(thread, redis = shared) {
  const own = {}
  const effects = {
    sql: ({ text }) => query(text, own),
    redis: ({ words }) => (words[0] === 'BRPOP' ? redis : shared).call(...words),
    publish: ({ queue, body }) => publisher.sendToQueue(queue, Buffer.from(body)),
    sleep: ({ ms }) => sleep(ms),
    spawn: (effect) => void run(effect.thread),
    now: Date.now,
  }
  return drive(thread, async (effect) => effects[effect.type](effect)).catch((error) => error)
}

async function repeat({ firstMs, periodMs, overlaps, work }) {
  for (await sleep(firstMs ?? periodMs); ; await sleep(periodMs)) {
    const round = run(work())
    if (!overlaps) await round
  }
}

async function consume({ key, work }) {
  for (const own = openRedis(); ;) await run(popped(key, work), own)
}

async function listen({ queue, work, prefetch = 1, style = 'plain' }) {
  const channel = await broker.createChannel()
  const handle = async (message) => {
    const result = await run(work(String(message.content)))
    channel[result instanceof Error ? 'nack' : 'ack'](message)
  }
  let turn = Promise.resolve()
  await channel.prefetch(prefetch)
  await channel.consume(queue, (message) => {
    turn = style === 'pool' ? handle(message) : turn.then(() => handle(message))
  })
}

await pool.query('select 1')
const { routes, timers = [], consumers = [], listeners = [] } = service.start()
for (const { queue } of listeners) {
  const isSingle = service.queues?.[queue]?.hasSingleConsumer === true
  await publisher.assertQueue(
    queue,
    isSingle ? { arguments: { 'x-single-active-consumer': true } } : {},
  )
}
for (const [queue, { ttlMs, to }] of Object.entries((broker && service.queues) ?? {}))
  if (to)
    await publisher.assertQueue(queue, {
      messageTtl: ttlMs,
      deadLetterExchange: '',
      deadLetterRoutingKey: to,
    })
for (const listener of listeners) await listen(listener)
for (const timer of timers) void repeat(timer)
for (const consumer of consumers) void consume(consumer)
createServer(({ url }, response) => {
  const [, name, argument] = decodeURI(url).split('/')
  void run(routes[name](argument)).then((result) =>
    response
      .writeHead(result instanceof Error ? 500 : result === false ? 409 : 200)
      .end(String(result ?? true)),
  )
}).listen(process.env.PORT, '127.0.0.1')
