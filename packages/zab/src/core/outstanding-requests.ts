import type { Admission, Load } from './admission.ts'
import type { ServerContext } from './request-processor.ts'
import type { RefusalCode } from './messages.ts'
import { sizeOf } from './size.ts'

/** Request IDs start below this, so that they remain safe integers. */
const firstIdMax = 2 ** 51

interface OutstandingRequest<Pending> {
  readonly pending: Pending
  readonly client: Load
  readonly bytes: number
}

/** The requests that a server has forwarded to its leader, each with the context for its response. */
export class OutstandingRequests<Pending> {
  readonly #serverContext: ServerContext
  readonly #admission: Admission
  readonly #outstanding = new Map<number, OutstandingRequest<Pending>>()
  #lastId: number

  constructor(serverContext: ServerContext) {
    this.#serverContext = serverContext
    this.#admission = serverContext.admission
    // Each incarnation starts at a random ID. Otherwise a server that lost its disk would reuse IDs, and
    // could mistake an old response for a new one.
    this.#lastId = Math.floor(serverContext.context.random('requests') * firstIdMax)
  }

  get size(): number {
    return this.#outstanding.size
  }

  /** The last ID that was assigned. */
  get last(): number {
    return this.#lastId
  }

  /** An ID that this server has never used. */
  nextId(): number {
    return ++this.#lastId
  }

  /** Forwards a client's operation to the leader. Returns the reason if this server rejects it. */
  submit(op: unknown, client: Load, pending: Pending): RefusalCode | undefined {
    const { zab, replica } = this.#serverContext
    if (!zab.isOpen) return 'not-serving'
    if (!replica.isOperation(op)) return 'bad-operation'
    const bytes = sizeOf(op)
    if (!this.#admission.admits(client, bytes)) return 'overloaded'
    const request = this.nextId()
    const code = zab.submit(op, request)
    if (code !== undefined) return code
    this.#admission.open(client, bytes)
    this.#outstanding.set(request, { pending, client, bytes })
    return undefined
  }

  /** Completes a request. Returns its context, if it was outstanding. */
  take(request: number): Pending | undefined {
    const open = this.#outstanding.get(request)
    if (open === undefined) return undefined
    this.#outstanding.delete(request)
    this.#admission.close(open.client, open.bytes)
    return open.pending
  }

  /** The server lost its leader. Returns the requests whose outcome is now unknown. */
  abandoned(): readonly number[] {
    if (this.size > 0) this.#serverContext.context.mark('left requests open', { open: this.size })
    return [...this.#outstanding.keys()]
  }
}
