/**
 * The decisions whose save has failed. The log may hold each of them or not, so this incarnation may neither
 * commit nor roll back. It saves them again until the log answers:
 *
 * | answer | what follows |
 * |---|---|
 * | saved | the decision holds, and recovery commits the branches |
 * | `taken-over` | the successor has read the log, and ends the branches |
 *
 * That `taken-over` must not roll back, unlike the answer to a first save:
 *
 * 1. The first save arrives, and its response is lost.
 * 2. A successor reads the decision, and commits one branch.
 * 3. The second save is refused. A rollback would now undo the other branch.
 */
import { Cancellation, type InterruptibleClock, orAborted, type Signal } from '@lockstep/process'
import { type BackoffOptions, backoffMs } from '@lockstep/process/async'
import type { CoordinatorEvents } from './coordinator-events.ts'
import type { Decision, DecisionLog } from './decision-log.ts'
import { jitterOf } from './jitter.ts'
import { isTakenOver } from './taken-over.ts'

interface UnsavedOptions {
  readonly log: DecisionLog
  readonly clock: InterruptibleClock
  readonly observer: CoordinatorEvents
  /** Ends the retries, without waiting for one in flight. */
  readonly closing: Signal
  readonly onSaved: (decision: Decision) => void
  /** Is called when no retry can succeed any more. */
  readonly onStopped: (error: unknown) => void
}

const backoff: BackoffOptions = { firstMs: 100, longestMs: 1_000 }

/** Ends the retries of the coordinator that has opened a log last. */
const retries = new WeakMap<DecisionLog, Cancellation>()

/**
 * Call this before a log begins an incarnation. If the application opens a second coordinator on the same object,
 * the log cannot tell their saves apart, and would accept a decision that the second one has rolled back.
 */
export function endRetriesOn(log: DecisionLog): void {
  retries.get(log)?.cancel()
}

/** Saves failed decisions again, one at a time. */
export class UnsavedDecisions {
  /** The log's last error, while any decision is unsaved. */
  failure: { readonly cause: unknown } | undefined
  readonly #options: UnsavedOptions
  readonly #ending = new Cancellation()
  /** Bounded by the transactions that were running, because no new one begins during a `failure`. */
  readonly #queue = new Set<Decision>()

  constructor(options: UnsavedOptions) {
    this.#options = options
    retries.set(options.log, this.#ending)
    options.closing.addEventListener('abort', () => this.#ending.cancel())
  }

  add(decision: Decision, cause: unknown): void {
    const isIdle = this.#queue.size === 0
    this.#queue.add(decision)
    this.#failed(decision, cause)
    if (isIdle) void this.#saveAll()
  }

  /** Never rejects. */
  async #saveAll(): Promise<void> {
    const { log, clock, onSaved } = this.#options
    const ending = this.#ending
    let pauses = 0
    let pausesFirst = true
    // The loop also visits what is added meanwhile.
    for (const decision of this.#queue) {
      try {
        if (pausesFirst) {
          const pauseMs = backoffMs(backoff, pauses++, jitterOf(clock))
          await clock.sleep(pauseMs, { signal: ending, background: true })
        }
        if (ending.aborted || log.isBroken === true) return
        await orAborted(log.save(decision), ending)
      } catch (cause) {
        if (ending.aborted || !this.#failed(decision, cause)) return
        // To the back, so that a decision which the log always refuses does not hold up the others.
        this.#queue.delete(decision)
        this.#queue.add(decision)
        pausesFirst = true
        continue
      }
      pausesFirst = false
      this.#queue.delete(decision)
      onSaved(decision)
    }
    this.failure = undefined
    this.#options.observer.logResumed()
  }

  /** Returns whether another attempt can succeed. */
  #failed({ transaction }: Decision, cause: unknown): boolean {
    const { log, observer, onStopped } = this.#options
    const isFinal = isTakenOver(cause) || log.isBroken === true
    this.failure = { cause }
    if (isFinal) onStopped(cause)
    else observer.logFailed(transaction, cause)
    return !isFinal
  }
}
