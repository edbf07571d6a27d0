/**
 * Locks over any store.
 *
 * The store grants a lock for a time, and gives each grant a higher token. The client does the rest: it waits
 * for its turn, renews the lock while the holder works, and tells the holder of a loss.
 *
 * The guarantee: at every moment at most one holder sees `isHeld()` return true, or as many as all of them
 * allow. This needs a store that loses no lock, and clocks whose rates differ by less than 1 %. A holder that
 * was paused can still send a write after expiry. Only the token stops that write, at the resource
 * (Kleppmann, 'How to do distributed locking', 2016).
 */
import {
  type InterruptibleClock,
  type Milliseconds,
  type Randomness,
  systemClock,
  systemRandomness,
} from '@lockstep/process'
import { option } from '@lockstep/process/async'
import {
  KeyedSemaphore,
  observerRule,
  Outage,
  reportTo,
  tracerRule,
  warn,
  warnOfMisspelling,
} from '@lockstep/process/internal'
import type { Observer, Tracer } from '@lockstep/process/observe'
import { Acquisition, type ClientContext } from './acquisition.ts'
import { checkedClient, checkedHoldersMax, checkedResource, checkedTtl } from './claim.ts'
import { type HeldLock, LockHandle } from './held-lock.ts'
import { Subscription } from './subscription.ts'
import { closedError } from './lock-error.ts'
import { LockEvents } from './lock-events.ts'
import type { LockClaim, LockStore } from './lock-store.ts'
import type { AcquireOptions, Holder, Lock, LockOptions, Locks } from './locks.ts'
import { anyDuration, checkLockOptions } from './options.ts'
import { type LockRules, soundLock } from './rules.ts'
import { StoreRequests } from './store-requests.ts'
import { Waiters } from './waiters.ts'

/** The options that locks of every store have. */
export interface ClientOptions {
  /** The timeout of each store request. 2 s by default. */
  readonly answerMs?: Milliseconds
  /** Default: the system clock. */
  readonly clock?: InterruptibleClock
  /**
   * The name by which `holderOf` and elections show this client. It is only a label: clients with the
   * same name still exclude each other. Default: a random UUID.
   */
  readonly client?: string
  /** The source of this client's unique ID. Default: the platform's secure source. Simulations pass their own. */
  readonly randomness?: Randomness
  /** Receives the events of these locks, such as a lost lock or an outage of the store. */
  readonly observer?: Observer
  /** An OpenTelemetry tracer. Each acquisition and each hold gets a span. The work of `using` runs in the latter. */
  readonly tracer?: Tracer
}

/** The options of `storedLocks`. */
export interface StoredLocksOptions extends ClientOptions {
  readonly store: LockStore
}

const defaultTtlMs: Milliseconds = 10_000
const defaultRequestTimeoutMs: Milliseconds = 2_000
const defaultWaitersMax = 32

/** The size of the random instance ID, which only has to distinguish clients with the same name. */
const instanceBytes = 8

type Work<Result> = (lock: Lock) => Promise<Result>

/** Creates locks on a custom store. */
export function storedLocks(options: StoredLocksOptions): Locks & AsyncDisposable {
  return new StoredLocks(options)
}

/** Locks that are kept in a `LockStore`. */
export class StoredLocks implements Locks {
  readonly #store: LockStore
  readonly #rules: LockRules
  readonly #name: string
  /** A random ID that is unique to this object, also across restarts. */
  readonly #instance: string
  readonly #client: ClientContext
  readonly #events: LockEvents | undefined
  /** The acquisitions in flight, each until it has its lock or has left the store. */
  readonly #open = new Map<Acquisition, Promise<unknown>>()
  #holders = 0
  /** An observer gets each loss as an event. Without one, only the first causes a warning. */
  #warnsOfLoss: boolean

  constructor(options: StoredLocksOptions, rules: LockRules = soundLock) {
    checkLockOptions(options, {
      store: option.required(option.having('ask')),
      answerMs: anyDuration,
      clock: option.having('elapsed', 'sleep'),
      client: option.text,
      randomness: option.having('draw'),
      observer: observerRule,
      tracer: tracerRule,
    })
    const {
      store,
      clock = systemClock,
      answerMs = defaultRequestTimeoutMs,
      randomness = systemRandomness,
      tracer,
    } = options
    this.#store = store
    this.#rules = rules
    this.#name = checkedClient(options.client ?? drawUuid(randomness))
    this.#instance = drawDigits(randomness, instanceBytes)
    const report = reportTo(options.observer, 'lock')
    this.#warnsOfLoss = report === undefined
    const outage = report && new Outage(report, 'store', clock)
    this.#events = (report ?? tracer) && new LockEvents(report, tracer, clock)
    const waiters = new Waiters(clock)
    this.#client = {
      requests: new StoreRequests(store, clock, answerMs, rules, outage),
      localQueues: new KeyedSemaphore(store.waitersMax ?? defaultWaitersMax),
      waiters,
      subscription: new Subscription(store, this.#name, waiters, clock),
    }
  }

  acquire(resource: string, options: AcquireOptions = {}): Promise<Lock> {
    return this.#acquire(resource, options, (lock) => lock)
  }

  async tryAcquire(resource: string, options: LockOptions = {}): Promise<Lock | undefined> {
    warnOfMisspelling(options, ['ttlMs', 'holdersMax', 'signal'])
    const held = await this.#run(resource, options, (call) => call.try())
    return held && this.#hold(held, (lock) => lock)
  }

  using<Result>(
    resource: string,
    ...rest: [Work<Result>] | [AcquireOptions, Work<Result>]
  ): Promise<Result> {
    const [options = {}, work] = rest.length === 1 ? [undefined, ...rest] : rest
    return this.#acquire(resource, options, async (lock) => {
      try {
        const result = await work(lock)
        if (lock.isLost) this.#warnOfLoss(resource)
        return result
      } finally {
        await lock.release()
      }
    })
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    return this.#client.requests.holderOf(checkedResource(resource))
  }

  async close(): Promise<void> {
    const { requests, subscription, waiters } = this.#client
    requests.closed.cancel(closedError())
    subscription.end()
    waiters.wakeAll()
    // The application may close its connection next. Without a session, its queue entries would remain.
    const open = this.#store.hasSessions === true ? [] : [...this.#open.values()]
    await Promise.all([this.#store.close(), ...open])
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #acquire<Result>(
    resource: string,
    options: AcquireOptions,
    use: (lock: LockHandle) => Result | Promise<Result>,
  ): Promise<Result> {
    warnOfMisspelling(options, ['ttlMs', 'holdersMax', 'signal', 'waitMs', 'within'])
    const { within } = options
    if (within instanceof LockHandle && within.resource === resource) {
      options.signal?.throwIfAborted()
      return use(within.held.reenter(checkedHoldersMax(options.holdersMax ?? 1)))
    }
    return this.#hold(await this.#run(resource, options, (call) => call.wait(options.waitMs)), use)
  }

  #warnOfLoss(resource: string): void {
    if (!this.#warnsOfLoss) return
    this.#warnsOfLoss = false
    warn(
      `the lock of '${resource}' was lost before the work of using ended, so another holder may have overlapped it. Let the resource check lock.token, or raise ttlMs`,
    )
  }

  #hold<Result>(held: HeldLock, use: (lock: LockHandle) => Result): Result {
    if (this.#events === undefined) return use(held.enter())
    return this.#events.holding(held, () => use(held.enter()))
  }

  #claim(resource: string, { ttlMs = defaultTtlMs, holdersMax = 1 }: LockOptions): LockClaim {
    return {
      resource: checkedResource(resource),
      holder: this.#rules.holderName(this.#name, this.#instance, ++this.#holders),
      ttlMs: checkedTtl(ttlMs),
      holdersMax: checkedHoldersMax(holdersMax),
    }
  }

  #run<Result extends HeldLock | undefined>(
    resource: string,
    options: LockOptions,
    work: (call: Acquisition) => Promise<Result>,
  ): Promise<Result> {
    const call = new Acquisition(this.#client, () => this.#claim(resource, options), options.signal)
    const working = this.#events?.acquiring(resource, () => work(call)) ?? work(call)
    const forget = (): boolean => this.#open.delete(call)
    this.#open.set(call, working.catch(() => call.leaving).then(forget))
    return working
  }
}

/** A UUID of version 4. */
function drawUuid(randomness: Randomness): string {
  return drawDigits(randomness, 15).replace(/(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-8$4-')
}

function drawDigits(randomness: Randomness, byteCount: number): string {
  const bytes = new Uint8Array(byteCount)
  randomness.draw(bytes)
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
}
