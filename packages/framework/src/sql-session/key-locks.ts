import { Cancellation, type InterruptibleClock, systemClock } from '@lockstep/process'
import { SqlSessionError } from './sql-session-error.ts'

/** Says how long a session waits for another session. */
export interface WaitOptions {
  /** 30,000 by default. Two sessions can wait for each other, so every wait has a limit. */
  readonly timeoutMs?: number
  /** The clock of the system by default. */
  readonly clock?: InterruptibleClock
}

interface Claim {
  readonly owner: object
  readonly granted: Cancellation
}

/** One lock for each key. Owners get a lock in the order in which they asked. */
export class KeyLocks {
  /** The first claim of a key holds its lock. A free key has no entry. */
  readonly #claims = new Map<string, Claim[]>()
  readonly #subject: string
  readonly #options: WaitOptions

  /** `subject` says in errors what the locks protect. */
  constructor(subject: string, options: WaitOptions) {
    this.#subject = subject
    this.#options = options
  }

  /** Waits until `owner` holds the lock. @throws {SqlSessionError} `timed-out` */
  async acquire(key: string, owner: object): Promise<void> {
    const claims = this.#claims.get(key) ?? []
    if (claims[0]?.owner === owner) return
    const claim = { owner, granted: new Cancellation() }
    this.#claims.set(key, claims)
    if (claims.push(claim) === 1) return
    const { timeoutMs = 30_000, clock = systemClock } = this.#options
    await clock.sleep(timeoutMs, { signal: claim.granted }).catch(() => undefined)
    if (claims[0] === claim) return
    claims.splice(claims.indexOf(claim), 1)
    const message = `other sessions have kept ${this.#subject} for ${timeoutMs} ms; commit or close them earlier`
    throw new SqlSessionError('timed-out', message)
  }

  /** Hands the lock to the next owner. Does nothing unless `owner` holds the lock. */
  release(key: string, owner: object): void {
    const claims = this.#claims.get(key)
    if (claims?.[0]?.owner !== owner) return
    claims.shift()
    if (claims.length === 0) this.#claims.delete(key)
    else claims[0].granted.cancel()
  }
}
