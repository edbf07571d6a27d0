import type { InterruptibleClock } from '@lockstep/process'
import {
  Deadline,
  option,
  type OptionRules,
  type Release,
  Semaphore,
} from '@lockstep/process/async'
import { SqlSessionError } from './sql-session-error.ts'

/** Options for how long a session waits for another session. */
export interface WaitOptions {
  /** 30,000 by default. Two sessions can deadlock, so every wait has a limit. */
  readonly timeoutMs?: number
  /** The clock of the system by default. */
  readonly clock?: InterruptibleClock
}

export const waitRules: OptionRules<WaitOptions> = {
  timeoutMs: option.duration({ min: 0, max: Number.POSITIVE_INFINITY }),
  clock: option.having('elapsed'),
}

/** Waits for something that another session holds. `subject` names it in the error `timed-out`. */
export async function waitFor<Value>(
  subject: string,
  { timeoutMs = 30_000, clock }: WaitOptions,
  take: (deadline: Deadline) => Promise<Value>,
): Promise<Value> {
  const late = (): SqlSessionError => {
    const message = `other sessions have kept ${subject} for ${timeoutMs} ms; commit or close them earlier`
    return new SqlSessionError('timed-out', message)
  }
  const deadline = new Deadline({ timeoutMs, clock, late })
  try {
    return await take(deadline)
  } finally {
    deadline.clear()
  }
}

interface KeyLock {
  readonly mutex: Semaphore
  holder?: { readonly owner: object; readonly release: Release } | undefined
}

/** One FIFO lock for each cache key. */
export class KeyLocks {
  /** A free key has no entry. */
  readonly #locks = new Map<string, KeyLock>()
  readonly #options: WaitOptions

  constructor(options: WaitOptions) {
    this.#options = options
  }

  isHeld(key: string): boolean {
    return this.#locks.has(key)
  }

  /** Waits until `owner` holds the lock. @throws {SqlSessionError} `timed-out` */
  async acquire(key: string, owner: object): Promise<void> {
    const lock = this.#locks.get(key) ?? { mutex: new Semaphore() }
    if (lock.holder?.owner === owner) return
    this.#locks.set(key, lock)
    const release =
      lock.mutex.tryAcquire() ??
      (await waitFor('a key of the cache', this.#options, (until) => lock.mutex.acquire(until)))
    lock.holder = { owner, release }
  }

  /** Hands the lock to the next owner. Does nothing unless `owner` holds the lock. */
  release(key: string, owner: object): void {
    const lock = this.#locks.get(key)
    if (lock?.holder?.owner !== owner) return
    lock.holder.release()
    lock.holder = undefined
    if (lock.mutex.held === 0) this.#locks.delete(key)
  }
}
