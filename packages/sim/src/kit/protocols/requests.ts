import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import type { Envelope } from './envelope.ts'
import { plainCopy } from './plain-copy.ts'

/** How long a request waits before it is sent again. */
export const resendMs: Milliseconds = 200

/** A loop that sends without waiting would fill the memory within one step. */
const effectsMax = 10_000

interface PendingRequest {
  readonly to: readonly NodeId[]
  readonly count: number
  readonly replies: Map<NodeId, unknown>
  readonly done: (replies: unknown[]) => void
}

/** The messages and timers of one async node: it matches replies with requests, and sends requests again. */
export class Requests {
  readonly #context: Context<Envelope>
  readonly #pending = new Map<number, PendingRequest>()
  readonly #timers = new Map<string, () => void>()
  #last = 0
  #effects = 0

  constructor(context: Context<Envelope>) {
    this.#context = context
  }

  /** Resets the per-step limit on messages and timers. */
  beginStep(): void {
    this.#effects = 0
  }

  send(to: NodeId, envelope: Envelope): void {
    this.#countEffect()
    const body = plainCopy(envelope.body ?? null, `The message '${envelope.type}'`)
    this.#context.send(to, { ...envelope, body })
  }

  /** Collects `count` nodes' replies. With `timeoutMs` it sends only once, and may resolve with fewer. */
  collect(
    to: readonly NodeId[],
    count: number,
    { type, body }: Envelope,
    timeoutMs?: Milliseconds,
  ): Promise<unknown[]> {
    const number = ++this.#last
    // A late reply to an earlier incarnation must match no request.
    const id = this.#context.incarnation * 2 ** 32 + number
    const request = { type, id, body: plainCopy(body, `The message '${type}'`) }
    const replies = new Map<NodeId, unknown>()
    const sendToRest = (): void => {
      for (const node of to) if (!replies.has(node)) this.send(node, request)
      const next = timeoutMs === undefined ? sendToRest : () => this.#close(id)
      this.after(timeoutMs ?? resendMs, next, number)
    }
    sendToRest()
    return new Promise((done) => this.#pending.set(id, { to, count, replies, done }))
  }

  onReply(from: NodeId, id: number, body: unknown): void {
    const pending = this.#pending.get(id)
    if (pending === undefined || !pending.to.includes(from) || pending.replies.has(from)) return
    pending.replies.set(from, plainCopy(body, 'A reply'))
    if (pending.replies.size >= pending.count) this.#close(id)
  }

  after(ms: Milliseconds, task: () => void, number: number = ++this.#last): void {
    if (!(Number.isFinite(ms) && ms >= 0)) {
      throw new RangeError(`A time is a number of milliseconds from 0 on, not ${String(ms)}`)
    }
    this.#countEffect()
    this.#timers.set(String(number), task)
    this.#context.setTimer(String(number), ms)
  }

  onTimer(timer: string): void {
    const task = this.#timers.get(timer)
    this.#timers.delete(timer)
    task?.()
  }

  #close(id: number): void {
    const pending = this.#pending.get(id)
    const timer = String(id % 2 ** 32)
    this.#pending.delete(id)
    this.#timers.delete(timer)
    this.#context.clearTimer(timer)
    pending?.done([...pending.replies.values()])
  }

  #countEffect(): void {
    if (++this.#effects <= effectsMax) return
    throw new RangeError(`One step sent or set more than ${effectsMax} messages and timers`)
  }
}
