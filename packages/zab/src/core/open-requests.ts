import type { Admission, Load } from './admission.ts'
import type { Backstage } from './front.ts'
import type { RefusalCode } from './messages.ts'
import { sizeOf } from './size.ts'

/** Numbers begin below this one, so that all of them stay exact. */
const numbersMax = 2 ** 51

interface Open<Waiting> {
  readonly waiting: Waiting
  readonly client: Load
  readonly bytes: number
}

/** The requests that a server has handed to its leader, each with whoever waits for its answer. */
export class OpenRequests<Waiting> {
  readonly #stage: Backstage
  readonly #admission: Admission
  readonly #open = new Map<number, Open<Waiting>>()
  #last: number

  constructor(stage: Backstage) {
    this.#stage = stage
    this.#admission = stage.admission
    // Each run begins at a place of its own. Otherwise a server that lost its disk would use numbers
    // again, and could take the answer to an old request for that to a new one.
    this.#last = Math.floor(stage.context.random('requests') * numbersMax)
  }

  get size(): number {
    return this.#open.size
  }

  /** The last number that was given out. */
  get last(): number {
    return this.#last
  }

  /** A number that this server has never used. */
  nextNumber(): number {
    return ++this.#last
  }

  /** Hands the operation of a client to the leader. Returns the reason if this server did not take it. */
  submit(op: unknown, client: Load, waiting: Waiting): RefusalCode | undefined {
    const { zab, replica } = this.#stage
    if (!zab.isOpen) return 'not-serving'
    if (!replica.isOperation(op)) return 'bad-operation'
    const bytes = sizeOf(op)
    if (!this.#admission.admits(client, bytes)) return 'overloaded'
    const request = this.nextNumber()
    const code = zab.submit(op, request)
    if (code !== undefined) return code
    this.#admission.open(client, bytes)
    this.#open.set(request, { waiting, client, bytes })
    return undefined
  }

  /** Ends a request. Returns who waited for it, if it was open. */
  take(request: number): Waiting | undefined {
    const open = this.#open.get(request)
    if (open === undefined) return undefined
    this.#open.delete(request)
    this.#admission.close(open.client, open.bytes)
    return open.waiting
  }

  /** The server lost its leader. Returns the requests of which nobody knows what becomes. */
  abandoned(): readonly number[] {
    if (this.size > 0) this.#stage.context.mark('left requests open', { open: this.size })
    return [...this.#open.keys()]
  }
}
