import type { InterruptibleClock } from '@lockstep/process'
import { Deadline, option, type OptionRules, type Release } from '@lockstep/process/async'
import { KeyedSemaphore } from '@lockstep/process/internal'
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

/** One FIFO lock for each cache key. */
export class KeyLocks {
  readonly #locks = new KeyedSemaphore()
  readonly #holders = new Map<string, { readonly owner: object; readonly release: Release }>()
  readonly #options: WaitOptions

  constructor(options: WaitOptions) {
    this.#options = options
  }

  isHeld(key: string): boolean {
    return this.#locks.isHeld(key)
  }

  /** Waits until `owner` holds the lock. @throws {SqlSessionError} `timed-out` */
  async acquire(key: string, owner: object): Promise<void> {
    if (this.#holders.get(key)?.owner === owner) return
    const release =
      this.#locks.tryAcquire(key) ??
      (await waitFor('a key of the cache', this.#options, (until) =>
        this.#locks.acquire(key, until),
      ))
    this.#holders.set(key, { owner, release })
  }

  /** Hands the lock to the next owner. Does nothing unless `owner` holds the lock. */
  release(key: string, owner: object): void {
    const holder = this.#holders.get(key)
    if (holder?.owner !== owner) return
    this.#holders.delete(key)
    holder.release()
  }
}
