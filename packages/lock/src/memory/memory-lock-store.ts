import { assert, type InterruptibleClock, type Milliseconds, systemClock } from '@lockstep/process'
import { clientOf, type LockAnswer, type LockClaim, type LockStore } from '../core/lock-store.ts'
import type { Holder } from '../core/locks.ts'

/** A queued waiter, which expires at a time of the store's clock. */
interface Waiter {
  readonly holder: string
  untilMs: Milliseconds
}

/** The state of a lock that is held or awaited. */
interface Entry {
  /** The expiry of each holder. */
  readonly holders: Map<string, Milliseconds>
  /** The smallest `holdersMax` among the holders since the lock was last free. */
  capacity: number
  token: number
  /** In the order of their arrival. */
  readonly queue: Waiter[]
}

/** Keeps locks in the memory of this process. */
export class MemoryLockStore implements LockStore {
  readonly #clock: InterruptibleClock
  readonly #entries = new Map<string, Entry>()
  readonly #listeners = new Map<string, (holder: string) => void>()
  #lastToken = 0

  constructor(clock: InterruptibleClock = systemClock) {
    this.#clock = clock
  }

  /** The number of locks that are held or waited for. */
  get size(): number {
    return this.#entries.size
  }

  async ask(claim: LockClaim, waits: boolean): Promise<LockAnswer> {
    const entry = this.#current(claim.resource)
    if (entry.holders.has(claim.holder) || this.#hasCapacity(entry, claim)) {
      this.#grant(entry, claim)
      return { is: 'granted', token: entry.token }
    }
    const nowMs = this.#clock.elapsed()
    const untilMs = nowMs + claim.ttlMs
    const own = entry.queue.find(({ holder }) => holder === claim.holder)
    if (own !== undefined) own.untilMs = untilMs
    else if (waits) entry.queue.push({ holder: claim.holder, untilMs })
    const before = entry.holders.size > 0 ? [...entry.holders.values()] : [untilMs]
    return { is: 'taken', againMs: Math.max(1, Math.min(...before) - nowMs) }
  }

  async extend({ resource, holder, ttlMs }: LockClaim): Promise<boolean> {
    const { holders } = this.#current(resource)
    const isOurs = holders.has(holder)
    if (isOurs) holders.set(holder, this.#clock.elapsed() + ttlMs)
    this.#deleteIfUnused(resource)
    return isOurs
  }

  async leave({ resource, holder }: LockClaim): Promise<boolean> {
    const entry = this.#current(resource)
    const wasOurs = entry.holders.delete(holder)
    const position = entry.queue.findIndex((one) => one.holder === holder)
    if (position >= 0) entry.queue.splice(position, 1)
    this.#wakeNext(entry)
    this.#deleteIfUnused(resource)
    return wasOurs
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    const { holders, token } = this.#current(resource)
    const [holder] = holders.keys()
    this.#deleteIfUnused(resource)
    return holder === undefined ? undefined : { client: clientOf(holder), token }
  }

  async listen(client: string, onWake: (holder: string) => void): Promise<void> {
    this.#listeners.set(client, onWake)
  }

  async close(): Promise<void> {
    this.#listeners.clear()
  }

  /** Whether it is this holder's turn, and all holders together allow one more. */
  #hasCapacity({ holders, capacity, queue }: Entry, { holder, holdersMax }: LockClaim): boolean {
    const [first] = queue
    if (first !== undefined && first.holder !== holder) return false
    return holders.size === 0 || holders.size < Math.min(capacity, holdersMax)
  }

  #grant(entry: Entry, { holder, holdersMax, ttlMs }: LockClaim): void {
    if (entry.holders.size === 0) {
      entry.capacity = holdersMax
      entry.token = ++this.#lastToken
    }
    entry.capacity = Math.min(entry.capacity, holdersMax)
    assert(
      entry.holders.has(holder) || entry.holders.size < entry.capacity,
      'a new holder finds room',
    )
    entry.holders.set(holder, this.#clock.elapsed() + ttlMs)
    if (entry.queue[0]?.holder === holder) entry.queue.shift()
    this.#wakeNext(entry)
  }

  /** Wakes the first waiter if the lock has spare capacity. */
  #wakeNext({ holders, capacity, queue }: Entry): void {
    const [next] = queue
    if (next === undefined || holders.size >= capacity) return
    this.#listeners.get(clientOf(next.holder))?.(next.holder)
  }

  /** The entry of a resource, with expired holders and waiters dropped. */
  #current(resource: string): Entry {
    const entry = this.#entries.get(resource) ?? {
      holders: new Map<string, Milliseconds>(),
      capacity: 1,
      token: 0,
      queue: [],
    }
    this.#entries.set(resource, entry)
    const nowMs = this.#clock.elapsed()
    for (const [holder, untilMs] of entry.holders) {
      if (untilMs <= nowMs) entry.holders.delete(holder)
    }
    while (entry.queue[0] !== undefined && entry.queue[0].untilMs <= nowMs) entry.queue.shift()
    return entry
  }

  #deleteIfUnused(resource: string): void {
    const entry = this.#entries.get(resource)
    if (entry?.holders.size === 0 && entry.queue.length === 0) this.#entries.delete(resource)
  }
}
