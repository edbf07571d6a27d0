import type { Context, Milliseconds } from '@lockstep/process'

/** The time budget per turn of the event loop for new requests, and again for deferred ones. */
const budgetMs: Milliseconds = 20

/** The timer of one more turn. */
const turnTimer = 'forward'

/**
 * Shares the time of a turn among the connections of a server. So costly reads delay neither the heartbeats of other
 * clients nor those of the ensemble. A connection that gets no time waits in a round-robin queue.
 */
export class Scheduler<Connection> {
  readonly #context: Pick<Context, 'elapsed' | 'setTimer'>
  readonly #queue = new Set<Connection>()
  #beganAt: Milliseconds | undefined

  constructor(context: Pick<Context, 'elapsed' | 'setTimer'>) {
    this.#context = context
  }

  /** Whether another request may begin now. If not, the connection resumes in a later turn. */
  admits(connection: Connection, now: Milliseconds): boolean {
    if (this.#hasTime(now)) return true
    this.add(connection)
    return false
  }

  /** Lets a connection resume at the end of this turn, or as soon as there is time. */
  add(connection: Connection): void {
    this.#queue.add(connection)
  }

  has(connection: Connection): boolean {
    return this.#queue.has(connection)
  }

  delete(connection: Connection): void {
    this.#queue.delete(connection)
  }

  /** Ends a turn. `work` continues a connection, and returns whether it has sent something to the leader. */
  flush(work: (connection: Connection) => boolean): void {
    this.#beganAt = undefined
    let left = this.#queue.size
    if (left === 0) return
    let needsTurn = false
    for (const connection of this.#queue) {
      if (left-- === 0 || !this.#hasTime(this.#context.elapsed())) break
      this.#queue.delete(connection)
      needsTurn = work(connection) || needsTurn
    }
    needsTurn ||= this.#queue.size > 0 && !this.#hasTime(this.#context.elapsed())
    if (needsTurn) this.requestTurn()
    this.#beganAt = undefined
  }

  requestTurn(): void {
    this.#context.setTimer(turnTimer, 0)
  }

  #hasTime(now: Milliseconds): boolean {
    this.#beganAt ??= now
    return now - this.#beganAt < budgetMs
  }
}
