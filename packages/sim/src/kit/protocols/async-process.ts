import {
  type Context,
  type NodeId,
  type Process,
  type RecoveredState,
  withFact,
  worded,
} from '@lockstep/process'
import type { AsyncNode, AsyncNodeView, NodeProgram } from './async-node.ts'
import { DurableValues, type Write } from './durable-values.ts'
import type { Envelope } from './envelope.ts'
import { plainCopy } from './plain-copy.ts'
import { Requests, resendMs } from './requests.ts'

type Handler = (body: never, from: NodeId) => unknown

/**
 * Makes the process of an async node. `services` are the other servers to which it may send.
 *
 * @example
 * defineLab({ build: (context, nodes) => asyncProcess(context, nodes, (self) => self.on('Ping', () => 'pong')), … })
 */
export function asyncProcess(
  context: Context,
  nodes: readonly NodeId[],
  program: NodeProgram,
  services: readonly NodeId[] = [],
): Process {
  return new AsyncProcess(context, nodes, program, services)
}

class AsyncProcess implements Process<Envelope, Write, readonly Write[]> {
  readonly leavesPromises = true
  readonly #requests: Requests
  readonly #values: DurableValues
  readonly #handlers = new Map<string, Handler>()
  readonly #shown = new Map<string, unknown>()
  readonly #begin: () => unknown
  /** Errors from async code. The next `flush` rethrows the first, so that the runtime sees it. */
  readonly #errors: unknown[] = []

  constructor(
    context: Context,
    nodes: readonly NodeId[],
    program: NodeProgram,
    services: readonly NodeId[],
  ) {
    this.#requests = new Requests(context)
    this.#values = new DurableValues(context)
    this.#begin = () => program(this.#self(context, nodes, [...nodes, ...services]))
  }

  start(saved: RecoveredState<Write, readonly Write[]>): void {
    this.#values.restore(saved)
    void this.#run(this.#begin)
  }

  receive(from: NodeId, { type, body, id, re }: Envelope): void {
    this.#requests.beginStep()
    if (re !== undefined) return this.#requests.onReply(from, re, body)
    void this.#run(async () => {
      const handler = this.#handlers.get(type)
      if (handler === undefined) {
        const english = "No handler takes the message '{type}'. Add self.on('{type}', …)"
        const fact = worded('sim.no-handler', english, { type })
        throw withFact(new Error(fact.text), fact)
      }
      const reply = await handler(plainCopy(body, 'A message') as never, from)
      if (id !== undefined) this.#requests.send(from, { type: `${type}Reply`, re: id, body: reply })
    })
  }

  timeout(timer: string): void {
    this.#requests.beginStep()
    this.#requests.onTimer(timer)
  }

  synced(position: number): void {
    this.#requests.beginStep()
    this.#values.onSynced(position)
  }

  flush(): void {
    if (this.#errors.length > 0) throw this.#errors[0]
  }

  view(): AsyncNodeView {
    return { durable: this.#values.all, shown: [...this.#shown] }
  }

  async #run(task: () => unknown): Promise<void> {
    try {
      await task()
    } catch (error) {
      this.#errors.push(error)
    }
  }

  #self(context: Context, nodes: readonly NodeId[], servers: readonly NodeId[]): AsyncNode {
    const requests = this.#requests
    const majority = Math.floor(nodes.length / 2) + 1
    const checkReceiver = (to: NodeId): NodeId => {
      if (servers.includes(to)) return to
      throw new RangeError(`Messages go to one of ${servers.join(', ')}, not to ${to}`)
    }
    const callOne = <Reply>(to: NodeId, request: Envelope, timeoutMs?: number): Promise<Reply> =>
      requests.collect([checkReceiver(to)], 1, request, timeoutMs).then(([reply]) => reply as Reply)
    const every = (ms: number, task: () => unknown): void =>
      requests.after(Math.max(1, ms), () => {
        every(ms, task)
        void this.#run(task)
      })
    return {
      id: context.id,
      nodes: [...nodes],
      peers: nodes.filter((id) => id !== context.id),
      majority,
      on: (type, handler) => void this.#handlers.set(type, handler),
      send: (to, type, body) => requests.send(checkReceiver(to), envelope(type, body)),
      call: (to, type, body, timeoutMs = resendMs) => callOne(to, envelope(type, body), timeoutMs),
      ask: (to, type, body) => callOne(to, envelope(type, body)),
      quorum: <Reply>(type: string, body?: unknown, count = majority) => {
        if (!(Number.isInteger(count) && count >= 1 && count <= nodes.length)) {
          throw new RangeError(`A quorum has 1 to ${nodes.length} nodes, not ${count}`)
        }
        return requests.collect(nodes, count, envelope(type, body)) as Promise<Reply[]>
      },
      durable: (name, initial) => this.#values.named(name, initial),
      sync: () => this.#values.sync(),
      sleep: (ms) => new Promise((done) => requests.after(ms, done)),
      every,
      random: () => context.random('program'),
      show: (name, value) => void this.#shown.set(name, plainCopy(value, `The value '${name}'`)),
    }
  }
}

function envelope(type: unknown, body: unknown): Envelope {
  if (typeof type === 'string' && type.length > 0 && type.length <= 64) return { type, body }
  throw new TypeError(`The type of a message is a short string, such as 'Ping'`)
}
