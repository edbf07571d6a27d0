import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import type { LockAnswer, LockClaim, LockStore } from '../core/lock-store.ts'
import type { Holder } from '../core/locks.ts'
import { soundLock } from '../core/rules.ts'

/** One call of `acquire`, as its store has answered it. */
export interface Attempt {
  readonly node: NodeId
  readonly resource: string
  isGranted: boolean
  /** Whether the attempt certainly stands in the queue, at the place that it got first. */
  hasPlace(): boolean
}

interface OpenAttempt extends Attempt {
  /** `undefined` before the first answer. */
  placeUntilMs: Milliseconds | undefined
}

/** Stands between a box office and its store, and notes who waits. The invariants read the notes. */
export class Witness implements LockStore {
  readonly hasSessions: boolean
  readonly #store: LockStore
  readonly #context: Context
  readonly #attempts = new Map<string, OpenAttempt>()

  constructor(store: LockStore, context: Context) {
    this.hasSessions = store.hasSessions ?? false
    this.#store = store
    this.#context = context
  }

  get attempts(): Iterable<Attempt> {
    return this.#attempts.values()
  }

  async ask(claim: LockClaim, waits: boolean): Promise<LockAnswer> {
    const attempt = this.#attempts.get(claim.holder) ?? this.#begin(claim)
    const askedAtMs = this.#context.elapsed()
    const answer = await this.#store.ask(claim, waits)
    attempt.isGranted ||= answer.is === 'granted'
    if (attempt.isGranted || !waits) return answer
    const isFirst = attempt.placeUntilMs === undefined
    if (isFirst) this.#context.mark('waits for the lock', { show: claim.resource })
    if (isFirst || attempt.hasPlace()) {
      attempt.placeUntilMs = soundLock.heldUntil(askedAtMs, this.#context.elapsed(), claim.ttlMs)
    }
    return answer
  }

  async extend(claim: LockClaim): Promise<boolean> {
    const isOurs = await this.#store.extend(claim)
    if (isOurs) this.#context.mark('extended the lock', { show: claim.resource })
    else this.#attempts.delete(claim.holder)
    return isOurs
  }

  leave(claim: LockClaim): Promise<boolean> {
    this.#attempts.delete(claim.holder)
    return this.#store.leave(claim)
  }

  listen(...[client, woken]: Parameters<LockStore['listen']>): Promise<void> {
    return this.#store.listen(client, (holder, handover) => {
      const attempt = this.#attempts.get(holder)
      if (attempt !== undefined && handover !== undefined) attempt.isGranted = true
      woken(holder, handover)
    })
  }

  holderOf(resource: string): Promise<Holder | undefined> {
    return this.#store.holderOf(resource)
  }

  close(): Promise<void> {
    return this.#store.close()
  }

  #begin({ resource, holder }: LockClaim): OpenAttempt {
    const attempt: OpenAttempt = {
      node: this.#context.id,
      resource,
      isGranted: false,
      placeUntilMs: undefined,
      hasPlace: () =>
        this.#attempts.has(holder) &&
        !attempt.isGranted &&
        this.#context.elapsed() < (attempt.placeUntilMs ?? Number.NEGATIVE_INFINITY),
    }
    this.#attempts.set(holder, attempt)
    return attempt
  }
}
