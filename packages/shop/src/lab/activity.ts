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

export interface RefusedOrder {
  readonly buyer: number
  readonly reason: Reason
}

/** The data of the mark `ended a step`. */
export interface EndedStep {
  readonly request: string
  readonly stage: Stage
  readonly tookMs: Milliseconds
  readonly isFailed: boolean
  readonly design: Design
}

interface Tracked {
  readonly request: string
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

  async during({ request, buyer }: Purchase, place: () => Promise<Answer>): Promise<Answer> {
    const tracked: Tracked = { request, order: { buyer, stage: 'nextId', count: null }, sinceMs: 0 }
    this.#orders.add(tracked)
    this.#begun++
    const answer = await place()
    this.#orders.delete(tracked)
    if (answer.is === 'placed') this.#placed++
    this.#refused = answer.is === 'refused' ? { buyer, reason: answer.reason } : null
    return answer
  }

  read({ request }: Purchase, count: number | undefined): void {
    this.#update(request, { count: count ?? null })
  }

  /** Reports each step as a mark. Of the checkout it reports what follows the last step. */
  readonly trace: Trace = ({ request }, step) => {
    const beganMs = this.#context.elapsed()
    if (step === 'run') {
      return (isFailed) => {
        const tracked = this.#find(request)
        // After a timeout the last step may still be running, and its own span covers the time.
        const isEnding = tracked?.order.stage === 'commit' || tracked?.order.stage === 'rollback'
        if (isEnding && this.#design.tx !== 'none')
          this.#report(request, isFailed ? 'rollback' : 'commit', tracked.sinceMs, false)
      }
    }
    this.#update(request, { stage: step })
    return (isFailed) => {
      if (step !== 'lockItem' || this.#design.lock !== 'none')
        this.#report(request, step, beganMs, isFailed)
      if (isFailed) this.#update(request, { stage: 'rollback', count: null })
      else this.#update(request, step === 'record' ? { stage: 'commit' } : {})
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

  #report(request: string, stage: Stage, beganMs: Milliseconds, isFailed: boolean): void {
    const tookMs = this.#context.elapsed() - beganMs
    const step: EndedStep = { request, stage, tookMs, isFailed, design: this.#design }
    this.#context.mark('ended a step', step)
  }

  /** A saga that an earlier incarnation began has no entry. */
  #update(request: string, change: Partial<ActiveOrder>): void {
    const tracked = this.#find(request)
    if (tracked === undefined) return
    tracked.order = { ...tracked.order, ...change }
    tracked.sinceMs = this.#context.elapsed()
  }

  #find(request: string): Tracked | undefined {
    return [...this.#orders].find((one) => one.request === request)
  }
}
