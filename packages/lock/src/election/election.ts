import {
  type AbortSignal,
  type InterruptibleClock,
  type Milliseconds,
  systemClock,
} from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { observerRule, Outage, type Report, reportTo } from '@lockstep/process/internal'
import type { Observer } from '@lockstep/process/observe'
import { LockError } from '../core/lock-error.ts'
import type { Holder, Lock, LockOptions, Locks } from '../core/locks.ts'
import { anyDuration, checkLockOptions } from '../core/options.ts'

/** The leadership of a candidate, from its election to its end. */
export interface Leadership {
  /**
   * The term number, above those of all earlier leaders. It is the fencing token of the lock, so resources
   * can refuse what an old leader still sends.
   */
  readonly term: number
  /** Aborted when the leadership is lost. */
  readonly signal: AbortSignal
  /** Whether this process still leads, by its own clock. */
  isLeading(): boolean
  /** Lets the next candidate lead. */
  resign(): Promise<void>
}

/** Options of an `Election`. */
export interface ElectionOptions {
  /** Locks of any kind. Their option `client` is the name of the candidate. */
  readonly locks: Locks
  /** The name of the election, which all candidates share. */
  readonly name: string
  /** How often observers poll, and candidates retry after a full queue. 1 s by default. */
  readonly lookMs?: Milliseconds
  /** Default: the system clock. */
  readonly clock?: InterruptibleClock
  /** Receives the events of this candidate. Those of the store go to the observer of the locks. */
  readonly observer?: Observer
}

/** A timed-out attempt is retried immediately, so this only bounds one `acquire` call. */
const waitMs: Milliseconds = 3_600_000

/**
 * Elects one leader among the processes that campaign. The leader is the holder of a lock.
 *
 * PostgreSQL reports only the first 46 characters of the URL-encoded name. With Redlock, an observer may see a
 * different token from the leader's, and may be told about the same leader twice.
 *
 * @example
 * const election = new Election({ locks, name: 'scheduler' })
 * const leadership = await election.campaign()
 * while (leadership.isLeading()) await schedule(leadership.term)
 */
export class Election {
  readonly #locks: Locks
  readonly #name: string
  readonly #pollMs: Milliseconds
  readonly #clock: InterruptibleClock
  readonly #report: Report | undefined
  readonly #outage: Outage | undefined
  #wasDeposed = false

  constructor(options: ElectionOptions) {
    checkLockOptions(options, {
      locks: option.required(option.having('acquire')),
      name: option.required(option.text),
      lookMs: anyDuration,
      clock: option.having('sleep'),
      observer: observerRule,
    })
    const { locks, name, lookMs = 1_000, clock = systemClock } = options
    this.#locks = locks
    this.#name = name
    this.#pollMs = lookMs
    this.#clock = clock
    this.#report = reportTo(options.observer, 'lock', { resource: name })
    this.#report?.declare('deposed')
    this.#outage = this.#report && new Outage(this.#report, 'election', clock)
  }

  /**
   * Waits until this process leads, also through failures of the store. Rejects with the signal's reason,
   * with the kind `closed` once the locks are closed, and with `invalid` if the store refuses permanently.
   */
  async campaign(options: Omit<LockOptions, 'holdersMax'> = {}): Promise<Leadership> {
    for (;;) {
      try {
        const lock = await this.#locks.acquire(this.#name, { ...options, waitMs })
        this.#outage?.succeeded()
        if (this.#report !== undefined) this.#reportTerm(lock, this.#report)
        return leadershipOf(lock)
      } catch (error) {
        await this.#pauseOrRethrow(error, options.signal)
      }
    }
  }

  /**
   * Yields the leader, and then each new one, or `undefined` while there is none. A short-lived leader can be
   * missed. Ends when the signal is aborted.
   */
  async *observe(signal?: AbortSignal): AsyncGenerator<Holder | undefined, void, undefined> {
    let last: Holder | 'unknown' | undefined = 'unknown'
    for (;;) {
      if (signal?.aborted === true) return
      try {
        const leader = await this.#locks.holderOf(this.#name)
        this.#outage?.succeeded()
        const isSame = last !== 'unknown' && last?.token === leader?.token
        last = leader
        if (!isSame) yield leader
        await this.#pause(signal)
      } catch (error) {
        await this.#pauseOrRethrow(error, signal)
      }
    }
  }

  /** An election after a loss is the end of that failure, and so is logged. */
  #reportTerm({ token, signal }: Lock, report: Report): void {
    report('elected', this.#wasDeposed ? 'info' : 'debug', { token })
    this.#wasDeposed = false
    signal.addEventListener('abort', () => {
      this.#wasDeposed = true
      report('deposed', 'warn', { token, error: signal.reason })
    })
  }

  /** Pauses after a transient failure, and rethrows any other. */
  async #pauseOrRethrow(error: unknown, signal: AbortSignal | undefined): Promise<void> {
    signal?.throwIfAborted()
    const isTransient = error instanceof LockError && !['closed', 'invalid'].includes(error.kind)
    if (isTransient && error.code === 'unavailable') {
      this.#outage?.failed(error)
      await this.#pause(signal)
    } else if (!isTransient || error.code !== 'timeout') throw error
  }

  /** The caller checks the signal after the pause. */
  async #pause(signal: AbortSignal | undefined): Promise<void> {
    const options = signal === undefined ? {} : { signal }
    await this.#clock.sleep(this.#pollMs, options).catch(() => undefined)
  }
}

function leadershipOf(lock: Lock): Leadership {
  return {
    term: lock.token,
    signal: lock.signal,
    isLeading: () => lock.isHeld(),
    resign: async () => void (await lock.release()),
  }
}
