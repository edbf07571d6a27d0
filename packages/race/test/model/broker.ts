/** RabbitMQ as the search sees it: queues whose messages it hands out, and queues with a TTL that lead into those. */
import { messageShape, messageStatement } from '../../src/proxy/amqp/message-statement.ts'

export const eventOf = (type, queue, body) => messageStatement(type, queue, Buffer.from(body))

export class Broker {
  topology = { isShared: false }
  unordered = new Set()
  stoppedListeners = []
  /** Each has `queue`, `replica`, `prefetch`, `isBusy` and `deliver`. */
  consumers = new Set()
  #delays
  #waiting = []

  /** `delays` gives, by queue, its `ttlMs` and the queue that its messages go `to`. */
  constructor(delays = {}) {
    this.#delays = delays
  }

  get delayed() {
    return this.#waiting.flatMap(({ delay }) => delay ?? [])
  }

  get unconsumed() {
    const isHeard = (queue) => this.consumers.values().some((one) => one.queue === queue)
    return this.#waiting.flatMap(({ queue, delay }) => (delay || isHeard(queue) ? [] : queue))
  }

  add(queue, body, round = 1) {
    const { ttlMs, to } = this.#delays[queue] ?? {}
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
      const consumers = all.filter(({ isBusy }) => !isBusy).map((one) => this.#offer(one, message))
      const offer = { id: queue, queue, shape: messageShape('deliver', queue), consumers }
      return all.length > 0
        ? { ...offer, round: message.round, canRedeliver: true, isVisible: false }
        : []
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

  #offer(consumer, message) {
    const deliver = async (keepsCopy) => {
      if (consumer.isBusy || !this.#waiting.includes(message)) return undefined
      this.#remove(message)
      if (keepsCopy) this.add(message.queue, message.body, message.round)
      return consumer.deliver(message)
    }
    return { identity: consumer, replica: consumer.replica, state: 'waiting', deliver }
  }

  #remove(message) {
    this.#waiting = this.#waiting.filter((one) => one !== message)
  }
}
