import type { NodeId } from '@lockstep/process'
import { Changes } from '../../run/changes.ts'

/** An operation of a client. Times are in microseconds. */
export interface Request {
  readonly client: NodeId
  readonly start: number
  /** Infinity while it is open. */
  end: number
  /** The name of its first message. Others, such as a question for the members, go to any server. */
  message: string | undefined
  /** The server that has last been sent such a message, by time. */
  readonly server: Changes<NodeId>
  isSuccess: boolean
  /** A correct answer that gives the client nothing, such as 'sold out'. */
  refusal: string | undefined
}

/** A time in which clients asked, and nothing succeeded. */
export interface Outage {
  readonly from: number
  /** Infinity while it lasts. */
  to: number
  /** Whether a success has ended it. Otherwise the clients have stopped asking. */
  hasRecovered: boolean
}

/** A shorter wait is latency, and no outage. */
export const waitUsMin = 1_000_000
/** Clients that have asked nothing for this long have stopped. */
export const idleUs = 3_000_000

/** The requests of a run, and the outages among them. */
export class Requests {
  /** In the order of their starts. */
  readonly all: Request[] = []
  /** In their order. Only the last one may be shorter than `waitUsMin`, while it lasts. */
  readonly outages: Outage[] = []
  readonly #open = new Map<number, Request>()
  #lastEnd = 0

  begin(id: number, client: NodeId, at: number): void {
    const wasIdle = this.#open.size === 0 && at - this.#lastEnd > idleUs
    if (wasIdle) this.#endOutage(this.#lastEnd + idleUs, false)
    this.#beginOutage(at)
    const unanswered = { end: Number.POSITIVE_INFINITY, isSuccess: false, refusal: undefined }
    const request: Request = {
      client,
      start: at,
      message: undefined,
      server: new Changes(),
      ...unanswered,
    }
    this.all.push(request)
    this.#open.set(id, request)
  }

  /** A message does not name its request. Of several open ones, it belongs to the one that has sent none yet. */
  send(client: NodeId, server: NodeId, message: string, at: number): void {
    const own = [...this.#open.values()].filter((one) => one.client === client)
    const request = own.length === 1 ? own[0] : own.find((one) => one.message === undefined)
    if (request === undefined) return
    request.message ??= message
    if (request.message === message) request.server.record(at, server)
  }

  end(id: number, at: number, outcome: Pick<Request, 'isSuccess' | 'refusal'>): void {
    const request = this.#open.get(id)
    if (request !== undefined) Object.assign(request, outcome, { end: at })
    this.#open.delete(id)
    this.#lastEnd = at
    if (!outcome.isSuccess) return
    this.#endOutage(at, true)
    if (this.#open.size > 0) this.#beginOutage(at)
  }

  #beginOutage(from: number): void {
    const to = Number.POSITIVE_INFINITY
    if (this.outages.at(-1)?.to !== to) this.outages.push({ from, to, hasRecovered: false })
  }

  #endOutage(to: number, hasRecovered: boolean): void {
    const last = this.outages.at(-1)
    if (last?.to !== Number.POSITIVE_INFINITY) return
    if (to - last.from < waitUsMin) this.outages.pop()
    else Object.assign(last, { to, hasRecovered })
  }
}
