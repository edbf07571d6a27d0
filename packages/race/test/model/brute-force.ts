/** The true verdict on a small service with two replicas, from every order of its statements. It shares no code with the search. */
import { blocked, Database, ServerError } from './database.ts'
import { KeyStore } from './key-store.ts'
import { popped } from './program.ts'

const clock = { elapsed: () => 0 }
const expireMs = 60_000

/** One order, as far as it has come. A timer may fire at any time, and finds every delay over. */
class Execution {
  /** The preemptions and the faults so far. */
  cost = 0
  /** Whether each request has begun after all earlier work, and each thread has run alone. */
  isSerial = true
  #threads = []
  #messages = []
  #writes = 0
  #last
  #hasFault = false
  #service

  constructor(service) {
    const { schema, keys = [], file } = service
    this.#service = service
    this.database = new Database(schema)
    this.keys = new KeyStore(clock, keys)
    const processes = [service.start(), service.start()]
    for (const [index, line] of file.requests.entries()) {
      const [, route, argument] = line.split('/')
      this.#add({ isRequest: true }, processes[index % 2].routes[route](argument))
    }
    for (const [index, { timers = [], consumers = [], listeners = [] }] of processes.entries()) {
      for (const { work } of timers) this.#add({ next: work, isTimer: true })
      for (const { key, work } of consumers)
        this.#add({ next: () => this.keys.entries.has(key) && popped(key, work) })
      for (const { queue, work, style } of listeners) {
        if (index > 0 && service.queues[queue]?.hasSingleConsumer && style !== 'pool') continue
        this.#add({ next: () => this.#delivered(queue, work, style === 'batch' ? Infinity : 1) })
      }
    }
  }

  /** What decides the future. */
  get state() {
    const threads = this.#threads.map(({ replies, waitsAt }) => [replies, waitsAt === this.#writes])
    return JSON.stringify([
      threads,
      this.#data,
      this.#messages,
      this.#last,
      this.#hasFault,
      this.isSerial,
    ])
  }

  get outcome() {
    const { invariant } = this.#service
    const results = this.#threads.flatMap(({ isRequest, result }) => (isRequest ? [result] : []))
    return {
      text: JSON.stringify([this.#data, results]),
      holds: Object.values(this.database.execute(this, invariant)[0])[0] === 1,
      hasFailed: this.#threads.some(({ program, result }) => program || result instanceof Error),
    }
  }

  /** Each is the index of a thread, and whether the keys expire before its step. */
  get choices() {
    const { faults = [] } = this.#service.file
    const canExpire =
      faults.includes('expire') && !this.#hasFault && this.keys.expiring(expireMs).length > 0
    return this.#threads.flatMap((thread, index) => [
      ...(this.#canMove(thread) ? [{ index }] : []),
      ...(canExpire && thread.program ? [{ index, expires: true }] : []),
    ])
  }

  /** Returns false if the step shows nothing: its thread has found no work. */
  take({ index, expires }) {
    const [thread, running] = [this.#threads[index], this.#threads[this.#last]]
    const preempts = running !== thread && running?.program !== undefined && this.#canMove(running)
    if (expires) for (const key of this.keys.expiring(expireMs)) this.keys.entries.delete(key)
    const isBusy = (one) =>
      one !== thread && one.program && (one.replies.length > 0 || !one.isRequest)
    this.isSerial &&= !expires && !this.#threads.some(isBusy)
    this.#writes += Number(expires === true)
    this.#hasFault ||= expires === true
    this.cost += Number(preempts || expires === true)
    this.#last = index
    if (thread.program === undefined) {
      const program = thread.next()
      Object.assign(thread, {
        waitsAt: thread.isTimer || !program ? this.#writes : undefined,
        replies: [],
      })
      if (!program) return
      this.#resume(Object.assign(thread, { program }))
    }
    if (thread.program !== undefined) this.#step(thread)
  }

  get #data() {
    const rows = this.database.rows.map(({ table, values }) => JSON.stringify([table, values]))
    return [
      rows.sort(),
      [...this.keys.entries].map(([key, { value }]) => JSON.stringify([key, value])).sort(),
    ]
  }

  #canMove({ program, next, waitsAt }) {
    return waitsAt !== this.#writes && (program !== undefined || next !== undefined)
  }

  #add(thread, program) {
    this.#threads.push(Object.assign(thread, { program, replies: [] }))
    if (program !== undefined) this.#resume(thread)
  }

  #step(thread) {
    const { type, text, words, queue, body } = thread.effect
    const before = JSON.stringify([this.#data, this.database.transactions.has(thread)])
    let result
    try {
      if (type === 'publish')
        this.#messages.push({ queue: this.#service.queues?.[queue]?.to ?? queue, body })
      else result = type === 'sql' ? this.database.execute(thread, text) : this.keys.execute(words)
    } catch (error) {
      if (!(error instanceof ServerError)) throw error
      result = error
    }
    if (result === blocked) return void (thread.waitsAt = this.#writes)
    const hasChanged =
      before !== JSON.stringify([this.#data, this.database.transactions.has(thread)])
    if (hasChanged || type === 'publish') this.#writes++
    thread.waitsAt = undefined
    thread.replies.push(result instanceof Error ? 'error' : (result ?? null))
    this.#resume(thread, result)
  }

  /** Runs a thread up to its next statement. */
  #resume(thread, reply) {
    const { program } = thread
    try {
      let next = reply instanceof Error ? program.throw(reply) : program.next(reply)
      while (!next.done && ['sleep', 'spawn', 'now'].includes(next.value.type)) {
        const { type, isBackoff, thread: spawned } = next.value
        if (type === 'spawn') this.#add({}, spawned)
        if (isBackoff)
          Object.assign(thread, { waitsAt: this.#writes, replies: thread.replies.slice(0, -1) })
        if (type === 'sleep' || type === 'spawn') next = program.next()
        else next = program.next(thread.isTimer ? Number.MAX_SAFE_INTEGER : 0)
      }
      if (!next.done) return void (thread.effect = next.value)
      thread.result = next.value
    } catch (error) {
      thread.result = error
    }
    if (thread.isTimer && thread.replies.length <= 1) thread.waitsAt = this.#writes
    Object.assign(thread, { program: undefined, replies: thread.isRequest ? [thread.result] : [] })
  }

  #delivered(queue, work, countMax) {
    const taken = this.#messages.filter((message) => message.queue === queue).slice(0, countMax)
    this.#messages = this.#messages.filter((message) => !taken.includes(message))
    return taken.length > 0 && work(...taken.map(({ body }) => body))
  }
}

/**
 * Gives the least number of preemptions and faults with which the invariant breaks, and with which anything differs from
 * every serial order. Each is infinite if no order with at most `costMax` does that.
 */
export function bruteForce(service, costMax) {
  const leastCosts = new Map()
  const ends = []
  const replay = (path) => {
    const execution = new Execution(service)
    for (const choice of path) execution.take(choice)
    return execution
  }
  function visit(execution, path) {
    const { state, cost, choices, isSerial } = execution
    if (cost > costMax || leastCosts.get(state) <= cost) return
    leastCosts.set(state, cost)
    if (choices.length === 0) ends.push({ ...execution.outcome, cost, isSerial })
    for (const [index, choice] of choices.entries()) {
      const next = index === 0 ? execution : replay(path)
      next.take(choice)
      visit(next, [...path, choice])
    }
  }
  visit(replay([]), [])
  const serial = new Set(ends.flatMap(({ text, isSerial }) => (isSerial ? text : [])))
  const leastCostOf = (isWrong) => Math.min(...ends.filter(isWrong).map(({ cost }) => cost))
  return {
    broken: leastCostOf(({ holds }) => !holds),
    failed: leastCostOf(({ hasFailed }) => hasFailed),
    notSerial: leastCostOf(({ text }) => !serial.has(text)),
  }
}
