/** What an order service is doing, for the pictures, the roles and the audit. */
import type { Lock, Locks } from '@lockstep/lock'
import type { Context, Milliseconds } from '@lockstep/process'
import type { Answer, Purchase, Reason } from '../order.ts'
import type { ItemLocks } from '../order-steps.ts'
import type { Step, Trace } from '../shop-context.ts'
import type { Design, ShopConfig } from './design.ts'

/** A step of an order, or the end of its transaction after the last step. */
export type Stage = Exclude<Step, 'run'> | 'commit' | 'rollback'

/** An order that has no answer yet. */
export interface ActiveOrder {
  readonly buyer: number
  readonly stage: Stage
  /** The count that it has read, until it writes. */
  readonly count: number | null
}

export interface RefusedOrder extends Purchase {
  readonly reason: Reason
}

/** The data of the mark `ended a step`. */
export interface EndedStep {
  readonly buyer: number
  readonly stage: Stage
  readonly tookMs: Milliseconds
  readonly isFailed: boolean
  readonly design: Design
}

interface Tracked {
  order: ActiveOrder
  sinceMs: Milliseconds
}

export class Activity {
  readonly #context: Context
  readonly #design: Design
  readonly #orders = new Set<Tracked>()
  readonly #locks = new Set<Lock>()
  #begun = 0
  #placed = 0
  #refused: RefusedOrder | null = null

  constructor(context: Context, config: ShopConfig) {
    this.#context = context
    const { ids, stock, lock, fence, tx, log } = config
    this.#design = { ids, stock, lock, fence, tx, log }
  }

  get orders(): readonly ActiveOrder[] {
    return Array.from(this.#orders, ({ order }) => order)
  }

  /** The locks that were acquired and not released. An order goes on after the loss of its lock. */
  get locks(): readonly Lock[] {
    return [...this.#locks]
  }

  get begun(): number {
    return this.#begun
  }

  get placed(): number {
    return this.#placed
  }

  /** The order that ended last, if it was refused. */
  get refused(): RefusedOrder | null {
    return this.#refused
  }

  async during({ buyer }: Purchase, place: () => Promise<Answer>): Promise<Answer> {
    const tracked: Tracked = { order: { buyer, stage: 'nextId', count: null }, sinceMs: 0 }
    this.#orders.add(tracked)
    this.#begun++
    const answer = await place()
    this.#orders.delete(tracked)
    if (answer.is === 'placed') this.#placed++
    this.#refused = answer.is === 'refused' ? { buyer, reason: answer.reason } : null
    return answer
  }

  read({ buyer }: Purchase, count: number | undefined): void {
    this.#update(buyer, { count: count ?? null })
  }

  /** Reports each step as a mark. Of the checkout it reports what follows the last step. */
  readonly trace: Trace = ({ buyer }, step) => {
    const beganMs = this.#context.elapsed()
    if (step === 'run') {
      return (isFailed) => {
        const tracked = this.#find(buyer)
        if (tracked !== undefined && this.#design.tx !== 'none')
          this.#report(buyer, isFailed ? 'rollback' : 'commit', tracked.sinceMs, false)
      }
    }
    this.#update(buyer, { stage: step })
    return (isFailed) => {
      if (step !== 'lockItem' || this.#design.lock !== 'none')
        this.#report(buyer, step, beganMs, isFailed)
      if (isFailed) this.#update(buyer, { stage: 'rollback', count: null })
      else this.#update(buyer, step === 'record' ? { stage: 'commit' } : {})
    }
  }

  /** The same locks, with marks. */
  observed(locks: Locks): ItemLocks {
    return {
      acquire: async (resource, options) => {
        const lock = await locks.acquire(resource, options)
        const about = { token: lock.token }
        this.#locks.add(lock)
        this.#context.mark('has the lock', about)
        lock.signal.addEventListener('abort', () => this.#context.mark('lost the lock', about))
        const release = (): Promise<boolean> => {
          this.#locks.delete(lock)
          return lock.release()
        }
        return { token: lock.token, release }
      },
    }
  }

  #report(buyer: number, stage: Stage, beganMs: Milliseconds, isFailed: boolean): void {
    const tookMs = this.#context.elapsed() - beganMs
    const step: EndedStep = { buyer, stage, tookMs, isFailed, design: this.#design }
    this.#context.mark('ended a step', step)
  }

  /** A saga that an earlier incarnation began has no entry. */
  #update(buyer: number, change: Partial<ActiveOrder>): void {
    const tracked = this.#find(buyer)
    if (tracked === undefined) return
    tracked.order = { ...tracked.order, ...change }
    tracked.sinceMs = this.#context.elapsed()
  }

  #find(buyer: number): Tracked | undefined {
    return [...this.#orders].find(({ order }) => order.buyer === buyer)
  }
}
