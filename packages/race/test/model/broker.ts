/** RabbitMQ as the search sees it: queues whose messages it hands out, and queues with a TTL that lead into those. */
import { messageShape, messageStatement } from '../../src/proxy/amqp/message-statement.ts'

export const eventOf = (type, queue, body) => messageStatement(type, queue, Buffer.from(body))

export class Broker {
  topology = { isShared: false }
  unordered = new Set()
  stoppedListeners = []
  /** Each has `queue`, `replica`, `prefetch`, `unacknowledged` and `deliver`. Those with `sharesChannel` have one in each replica. */
  consumers = new Set()
  #queues
  #waiting = []

  /** A queue may have a `ttlMs` with the queue that its messages then go `to`, or `hasSingleConsumer`. */
  constructor(queues = {}) {
    this.#queues = queues
  }

  get delayed() {
    return this.#waiting.flatMap(({ delay }) => delay ?? [])
  }

  get unconsumed() {
    const isHeard = (queue) => this.consumers.values().some((one) => one.queue === queue)
    return this.#waiting.flatMap(({ queue, delay }) => (delay || isHeard(queue) ? [] : queue))
  }

  add(queue, body, round = 1) {
    const { ttlMs, to } = this.#queues[queue] ?? {}
    const message = { queue, body, round }
    const expire = () => {
      this.#remove(message)
      this.add(to, body)
    }
    if (to)
      message.delay = { queue, ttlMs, round, expire, statement: eventOf('expire', queue, body) }
    this.#waiting.push(message)
  }

  async offers() {
    const firsts = new Map(this.#waiting.toReversed().map((one) => [one.queue, one]))
    return [...firsts].flatMap(([queue, message]) => {
      const all = [...this.consumers].filter((one) => one.queue === queue)
      const active = this.#queues[queue]?.hasSingleConsumer ? all.slice(0, 1) : all
      const isBeside = (one) => this.#othersOnChannel(one).some((other) => other.unacknowledged > 0)
      const free = active.filter((one) => one.unacknowledged === 0 && !isBeside(one))
      const isPrefetched = free.length === 0 && active.some(({ prefetch }) => prefetch > 1)
      if (all.length === 0) return []
      return {
        id: queue,
        queue,
        shape: messageShape('deliver', queue),
        round: message.round,
        consumers: free.map((consumer) => this.#offer(consumer, message)),
        canRedeliver: true,
        isVisible: false,
        prefetchedBeside: isPrefetched ? queue : undefined,
        wouldOverlap: free.length === 0 && active.some(isBeside),
      }
    })
  }

  snapshot() {
    const saved = [...this.#waiting]
    return () => {
      this.#waiting = []
      for (const { queue, body } of saved) this.add(queue, body)
    }
  }

  unsupported(reason) {
    this.unordered.add(reason)
  }

  noteListeners() {}
  resetRounds() {}
  forget() {}

  #othersOnChannel(consumer) {
    const shared = [...this.consumers].filter(
      ({ replica, sharesChannel }) => sharesChannel && replica === consumer.replica,
    )
    return shared.includes(consumer) ? shared.filter((one) => one !== consumer) : []
  }

  #offer(consumer, message) {
    const take = (messages) => {
      for (const one of messages) this.#remove(one)
      return consumer.deliver(messages)
    }
    const deliver = async (keepsCopy) => {
      if (consumer.unacknowledged > 0 || !this.#waiting.includes(message)) return undefined
      if (keepsCopy) this.add(message.queue, message.body, message.round)
      return take([message])[0]
    }
    const next = this.#waiting.find((one) => one !== message && one.queue === message.queue)
    return {
      identity: consumer,
      replica: consumer.replica,
      state: 'waiting',
      prefetches: consumer.prefetch > 1,
      deliver,
      deliverTwo: () => take([message, next ?? message]),
    }
  }

  #remove(message) {
    this.#waiting = this.#waiting.filter((one) => one !== message)
  }
}
