import type { Context, Milliseconds } from '@lockstep/process'

type Timers = Pick<Context, 'setTimer' | 'clearTimer' | 'elapsed'>

/** The fraction of the expected requests that a batch waits for, since some clients send no more. */
const awaitedFraction = 0.9

/** Expected requests are already in transit, so the wait ends after a gap of this fraction of `lingerMs`. */
const gapFraction = 0.1

/**
 * Delays requests to batch them: proposals share an append and a sync, and reads share a ReadIndex round.
 *
 * Clients whose requests commit together get their responses together, and most send their next requests
 * together. If the first of these were sent alone, the rest would wait for the next batch. Two groups would
 * alternate, each half as large as it could be:
 *
 * ```
 * alone     a is sent | b c d wait       | a waits | b c d are sent | ...
 * together  a waits for b c d            | a b c d are sent         | ...
 * ```
 *
 * So requests wait until the in-flight batch is done, and then until there are about as many as were in
 * flight or queued before. A single client is never delayed: after a batch of one, one request is enough.
 */
export class Batcher<Item> {
  readonly #context: Timers
  readonly #timer: string
  readonly #lingerMs: Milliseconds
  #items: Item[] = []
  /** The requests of clients that the items stand for. All sizes below count these. */
  #weight = 0
  /** The size of the in-flight batch; 0 without one. */
  #inFlight = 0
  /** How many requests the next batch waits for. */
  #targetSize = 1
  #isOverdue = false
  /** What the timer limits, if it is set: the wait for the in-flight batch, or for more requests. */
  #waitingFor: 'batch' | 'requests' | undefined
  /** How many requests were queued when the timer was set to wait for more. */
  #sizeAtTimerStart = 0
  /** When the wait for more requests began. */
  #waitStartedAt: Milliseconds = 0

  /**
   * No request waits longer than `lingerMs`. It waits for others only while they keep coming, each
   * within a tenth of that time. `timer` is the name of the timer that ends the wait.
   */
  constructor(context: Timers, timer: string, lingerMs: Milliseconds) {
    this.#context = context
    this.#timer = timer
    this.#lingerMs = lingerMs
  }

  /** The number of queued items. */
  get size(): number {
    return this.#items.length
  }

  /** A gateway's request may stand for several requests of its clients, which `weight` counts. */
  add(item: Item, weight = 1): void {
    this.#weight += Math.max(1, weight)
    this.#items.push(item)
  }

  /** Returns all queued requests if the batch is due. Otherwise returns none, and sets the timer. */
  take(): readonly Item[] {
    if (this.#items.length === 0) return this.#items
    const isDue = this.#inFlight === 0 && this.#weight >= this.#targetSize
    if (isDue || this.#isOverdue || this.#lingerMs === 0) return this.#drain()
    const waitsFor = this.#inFlight > 0 ? 'batch' : 'requests'
    if (this.#waitingFor === waitsFor) return []
    this.#waitingFor = waitsFor
    if (waitsFor === 'batch') this.#context.setTimer(this.#timer, this.#lingerMs)
    else {
      this.#waitStartedAt = this.#context.elapsed()
      this.#awaitNext()
    }
    return []
  }

  /** The last batch was committed or served. */
  done(): void {
    this.#targetSize = Math.max(1, awaitedFraction * (this.#inFlight + this.#weight))
    this.#inFlight = 0
  }

  /** The timer fired: the next `take` takes all, unless more requests came meanwhile. */
  timedOut(): void {
    const waited = this.#context.elapsed() - this.#waitStartedAt
    const isGrowing = this.#waitingFor === 'requests' && this.#weight > this.#sizeAtTimerStart
    if (isGrowing && waited < this.#lingerMs) return this.#awaitNext()
    this.#waitingFor = undefined
    this.#isOverdue = true
  }

  /** Resets the batcher, and returns the queued requests. */
  clear(): readonly Item[] {
    const items = this.#drain()
    this.#inFlight = 0
    this.#targetSize = 1
    return items
  }

  #awaitNext(): void {
    this.#sizeAtTimerStart = this.#weight
    this.#context.setTimer(this.#timer, gapFraction * this.#lingerMs)
  }

  #drain(): readonly Item[] {
    const items = this.#items
    this.#items = []
    this.#inFlight = this.#weight
    this.#weight = 0
    this.#isOverdue = false
    if (this.#waitingFor !== undefined) this.#context.clearTimer(this.#timer)
    this.#waitingFor = undefined
    return items
  }
}
