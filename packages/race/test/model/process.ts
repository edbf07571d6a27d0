/** One incarnation of a replica: its threads, its pool for MySQL, and a Redis connection that its threads share, as with Lettuce. */
import { queueReadOf } from '../../src/proxy/redis/queue-read.ts'
import { isBlocking } from '../../src/proxy/redis/redis-statement.ts'
import { eventOf } from './broker.ts'
import { Connection } from './connection.ts'
import { drive, popped } from './program.ts'
import { redisCommandOf, statementOf } from './servers.ts'

const poolSize = 10
const never = new Promise(() => {})
let lastThreadId = 0

export class Process {
  #all = []
  #idle = []
  #borrowers = []
  #shared = new Map()
  #consumers = []
  #thinking = 0
  #isDead = false
  #routes
  #link

  /** `link` is its replica, which stands for the proxies. */
  constructor(link, { routes, timers = [], consumers = [], listeners = [] }) {
    this.#link = link
    this.#routes = routes
    for (const timer of timers) void this.#repeat(timer)
    for (const consumer of consumers) void this.#consume(consumer)
    for (const listener of listeners) this.#listen(listener)
  }

  get connections() {
    return this.#all.filter(({ isClosed }) => !isClosed)
  }

  get isComputing() {
    return this.#thinking > 0
  }

  async handle(path) {
    const [, name, argument] = path.split('/')
    await this.#think()
    if (!Object.hasOwn(this.#routes, name)) return { status: 404, body: '' }
    const result = await this.#run(this.#routes[name](argument))
    if (result instanceof Error) return { status: 500, body: result.message }
    return { status: result === false ? 409 : 200, body: String(result ?? true) }
  }

  kill() {
    this.#isDead = true
    for (const consumer of this.#consumers) this.#link.broker.consumers.delete(consumer)
    for (const connection of this.#all) connection.cut()
  }

  /** Without `overlaps`, the period begins when a round has ended, as with Spring's `fixedDelay`. */
  async #repeat({ firstMs, periodMs, overlaps, work }) {
    await this.#sleep(firstMs ?? periodMs)
    for (;;) {
      const round = this.#run(work())
      if (!overlaps) await round
      await this.#sleep(periodMs)
    }
  }

  async #consume({ key, work }) {
    for (;;) await this.#run(popped(key, work))
  }

  /** A `plain` listener takes its messages one after the other, a `pool` side by side, and a `batch` together. */
  #listen({ queue, work, prefetch = 1, style = 'plain', sharesChannel }) {
    const { broker, index } = this.#link
    const consumer = { queue, prefetch, sharesChannel, replica: index, unacknowledged: 0 }
    let turn = Promise.resolve()
    const handle = (...bodies) => this.#think().then(() => this.#run(work(...bodies)))
    consumer.deliver = (messages) => {
      const batch = style === 'batch' && handle(...messages.map(({ body }) => body))
      return messages.map((message) => {
        const begin = style === 'plain' ? turn : Promise.resolve()
        const delivery = this.#settle(
          consumer,
          message,
          batch || begin.then(() => handle(message.body)),
        )
        turn = delivery.settled
        return delivery
      })
    }
    this.#consumers.push(consumer)
    broker.consumers.add(consumer)
  }

  /** Answers a message after its work. It comes back if the work fails, or if the connection breaks. */
  #settle(consumer, { queue, body, round }, work) {
    const connection = this.#open('rabbitmq')
    const answered = work.then(async (result) => {
      const type = result instanceof Error ? 'requeue' : 'ack'
      const error = await this.#toBroker(connection, eventOf(type, queue, body), () => {})
      return type === 'requeue' || error !== undefined
    })
    const lost = new Promise((resolve) => (connection.onClose = () => resolve(true)))
    consumer.unacknowledged++
    const settled = Promise.race([answered, lost]).then((comesBack) => {
      if (comesBack) this.#link.broker.add(queue, body, round + 1)
      this.#all = this.#all.filter((one) => one !== connection)
      consumer.unacknowledged--
    })
    return { statement: eventOf('deliver', queue, body), settled, connection }
  }

  /** Resolves with the thread's result, or with its error. */
  #run(thread) {
    const own = {}
    return drive(thread, (effect) => this.#perform(effect, own)).catch((error) => error)
  }

  async #perform(effect, own) {
    const { type, ms, thread, queue, body } = effect
    const { clock, broker } = this.#link
    if (type === 'now') return clock.wall()
    if (type === 'sleep') return this.#sleep(ms)
    if (type === 'spawn') return void this.#think().then(() => this.#run(thread))
    if (type === 'publish') {
      const statement = eventOf('publish', queue, body)
      return void this.#toBroker(this.#sharedTo('rabbitmq'), statement, () =>
        broker.add(queue, body),
      )
    }
    const result = await (type === 'sql' ? this.#query(effect, own) : this.#command(effect))
    await this.#think()
    if (result instanceof Error) throw result
    return result
  }

  async #query(effect, own) {
    const connection = own.connection ?? (await this.#borrow())
    const execute = () => this.#link.servers.execute(connection, effect)
    const result = await connection.send({ statement: statementOf(effect) }, execute)
    own.connection = connection.isInTransaction ? connection : undefined
    if (own.connection === undefined) this.#giveBack(connection)
    return result
  }

  #command(effect) {
    const command = redisCommandOf(effect.words)
    const request = {
      statement: statementOf(effect),
      isBlocking: isBlocking(command),
      queueRead: queueReadOf(command, { database: 0 }),
    }
    const connection = this.#sharedTo('redis', request.isBlocking ? effect.words[1] : '')
    return connection.send(request, () => this.#link.servers.execute(connection, effect))
  }

  #toBroker(connection, statement, apply) {
    if (connection.isClosed) return Promise.resolve(new Error('Connection lost'))
    return connection.send({ statement }, async () => {
      await this.#link.serverClock.sleep(0.2)
      apply()
      return { reply: { type: 'ok' } }
    })
  }

  async #borrow() {
    const idle = this.#idle.pop()
    if (idle !== undefined) return idle.isClosed ? this.#open('mysql') : idle
    if (this.#all.filter(({ store }) => store === 'mysql').length < poolSize)
      return this.#open('mysql')
    await new Promise((resolve) => this.#borrowers.push(resolve))
    return this.#isDead ? never : this.#borrow()
  }

  #giveBack(connection) {
    this.#idle.push(connection)
    this.#borrowers.shift()?.()
  }

  #sharedTo(store, name = '') {
    if (this.#shared.get(store + name)?.isClosed !== false)
      this.#shared.set(store + name, this.#open(store))
    return this.#shared.get(store + name)
  }

  #open(store) {
    const connection = new Connection(store, ++lastThreadId, this.#link)
    this.#all.push(connection)
    return connection
  }

  async #think() {
    this.#thinking++
    const thinkMs = this.#link.machine.about(this.#link.thinkMs)
    // A stalled thread does not look busy, as when it waits for a disk.
    void this.#link.serverClock.sleep(thinkMs).then(() => this.#thinking--)
    await this.#sleep(thinkMs)
  }

  async #sleep(ms) {
    await this.#link.clock.sleep(ms)
    if (this.#isDead) await never
  }
}
