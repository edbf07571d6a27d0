/**
 * Shares the connections of a pool among the branches of transactions, so that they cannot deadlock on them.
 *
 * One connection is spare. It serves the log, recovery, and phase two:
 *
 * 1. A branch is prepared, and keeps the lock of a row.
 * 2. Other branches take all connections, and wait for this row.
 * 3. Without the spare one, the decision finds no connection.
 *
 * Transactions that enlist two pools in opposite orders can still fill both, and wait for each other. Then
 * the oldest one borrows a spare connection. If there is none, the youngest one fails immediately.
 */
import type { SqlDriver } from '@lockstep/drivers'
import { isNestedWork } from '@lockstep/drivers/internal'
import { type Signal, throwIfAborted } from '@lockstep/process'
import { TxError } from '../core/tx-error.ts'

/** The right to take one connection. */
export interface Permit {
  /** Whether the pool has another connection for the log while this one waits for the decision. */
  readonly leavesSpare: boolean
  /** Releases the permit. It is idempotent. */
  release(): void
}

/** A transaction, as all pools see it. */
interface Claimant {
  /** An older transaction has a lower ticket, and is served first. */
  readonly ticket: number
  readonly waits: Set<Waiter>
  hasHeld: boolean
}

interface Waiter {
  readonly claimant: Claimant
  readonly permits: BranchPermits
  readonly grant: (permit: Permit) => void
  readonly refuse: (error: unknown) => void
}

const permitsByDriver = new WeakMap<object, BranchPermits>()
const claimants = new WeakMap<object, Claimant>()
let tickets = 0

/**
 * Waits for a permit of a database. All branches of one `transaction` pass the same object.
 *
 * @throws {TxError} `overloaded` to break a deadlock.
 * @throws the reason of the signal.
 */
export async function permitFor(
  driver: Pick<SqlDriver, 'connectionsMax'>,
  transaction: object,
  signal: Signal,
): Promise<Permit> {
  throwIfAborted(signal)
  // The callers of nested work may hold all permits. If it takes the spare connection, it does not keep that.
  if (driver.connectionsMax === undefined || isNestedWork(driver))
    return { leavesSpare: false, release: () => undefined }
  const permits = permitsByDriver.get(driver) ?? new BranchPermits(driver.connectionsMax)
  permitsByDriver.set(driver, permits)
  const claimant = claimants.get(transaction) ?? {
    ticket: tickets++,
    waits: new Set(),
    hasHeld: false,
  }
  claimants.set(transaction, claimant)
  return await permits.acquire(claimant, signal)
}

class BranchPermits {
  readonly #size: number
  /** The size without the spare connection. A pool of two has none. */
  readonly #regular: number
  readonly #holders = new Map<Permit, Claimant>()
  /** In the order of their tickets. */
  readonly #newcomers = new Set<Waiter>()
  /** Waiters that already have a connection, so there are few of them. */
  readonly #returning = new Set<Waiter>()

  constructor(size: number) {
    this.#size = size
    this.#regular = size < 3 ? size : size - 1
  }

  acquire(claimant: Claimant, signal: Signal): Promise<Permit> {
    return new Promise((resolve, reject) => {
      const queue = claimant.hasHeld ? this.#returning : this.#newcomers
      const leaving =
        <Value>(settle: (value: Value) => void) =>
        (value: Value): void => {
          signal.removeEventListener('abort', abort)
          queue.delete(waiter)
          claimant.waits.delete(waiter)
          settle(value)
        }
      const waiter: Waiter = {
        claimant,
        permits: this,
        grant: leaving(resolve),
        refuse: leaving(reject),
      }
      const abort = (): void => waiter.refuse(signal.reason)
      signal.addEventListener('abort', abort)
      queue.add(waiter)
      claimant.waits.add(waiter)
      this.#serve()
    })
  }

  #serve(): void {
    while (this.#holders.size < this.#regular) {
      const [newcomer] = this.#newcomers
      const [oldest] = byAge([...this.#returning, ...(newcomer === undefined ? [] : [newcomer])])
      if (oldest === undefined) return
      this.#grant(oldest)
    }
    this.#breakDeadlock()
  }

  #grant({ claimant, grant }: Waiter): void {
    const permit: Permit = {
      leavesSpare: this.#regular < this.#size && this.#holders.size < this.#regular,
      release: () => {
        if (this.#holders.delete(permit)) this.#serve()
      },
    }
    this.#holders.set(permit, claimant)
    claimant.hasHeld = true
    grant(permit)
  }

  #breakDeadlock(): void {
    const stuck = byAge(this.#stuckWaiters())
    const borrower = stuck.find(({ permits }) => permits.#holders.size < permits.#size)
    if (borrower !== undefined) {
      borrower.permits.#grant(borrower)
      // It may be waiting for a third pool too.
      return this.#breakDeadlock()
    }
    const text =
      'transactions have taken all connections, and each waits for one more. Run it again, and enlist the participants in the same order everywhere, or enlarge the pools'
    stuck.at(-1)?.refuse(new TxError('overloaded', text))
  }

  /** The waiters that this pool transitively waits for, if all holders are blocked. Otherwise none. */
  #stuckWaiters(): readonly Waiter[] {
    const pools = new Set<BranchPermits>([this])
    const stuck = new Set<Waiter>()
    for (const pool of pools) {
      for (const { waits } of pool.#holders.values()) {
        if (waits.size === 0) return []
        for (const waiter of waits) {
          stuck.add(waiter)
          pools.add(waiter.permits)
        }
      }
    }
    // A holder that nobody waits for is not part of the cycle.
    const wanted = new Set(Array.from(stuck, ({ permits }) => permits))
    const needed = new Set([...wanted].flatMap((pool) => [...pool.#holders.values()]))
    return [...stuck].filter(({ claimant }) => needed.has(claimant))
  }
}

function byAge(waiters: readonly Waiter[]): readonly Waiter[] {
  return waiters.toSorted((one, other) => one.claimant.ticket - other.claimant.ticket)
}
