import {
  type AbortSignal,
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
  systemClock,
} from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { type CallOptions, countdown } from '../../core/client/call-options.ts'
import { orThrow, RaftError } from '../../core/client/raft-error.ts'
import type { Grant, GrantOptions, TryStoreClient } from './try-client.ts'

/** Options of a lease with automatic keep-alive. The signal and the timeout apply only to the grant. */
export interface LeaseOptions extends GrantOptions {
  /** The system clock by default. */
  readonly clock?: InterruptibleClock
}

type Leases = Pick<TryStoreClient, 'grant' | 'keepAlive' | 'revoke'>

/**
 * A lease that renews itself every third of its TTL, until it is revoked or lost. It does not keep the
 * process alive.
 *
 * The holder counts the TTL from when it sent the request, and the store from a later moment. So the holder
 * gives the lease up first, if both clocks run equally fast.
 */
export class KeptLease {
  /** The id for the option `lease` of a put. */
  readonly id: number
  /** The granted TTL. */
  readonly ttlMs: Milliseconds
  readonly #store: Leases
  readonly #clock: InterruptibleClock
  readonly #lost = new Cancellation()
  readonly #revoked = new Cancellation()
  /** When the last confirmed request was sent. */
  #renewedAt: Milliseconds

  /** Grants a lease and begins to renew it. */
  static async grant(
    store: Leases,
    ttlMs: Milliseconds,
    options: LeaseOptions,
  ): Promise<KeptLease> {
    warnOfMisspelling(options, ['clock'])
    const { clock = systemClock } = options
    const left = countdown(options, clock)
    let sentAt = clock.elapsed()
    const grant = orThrow(await store.grant(ttlMs, options))
    // A grant that waited for an election would leave its holder little time, or none.
    if (clock.elapsed() - sentAt > grant.ttlMs / 3) {
      sentAt = clock.elapsed()
      if (orThrow(await store.keepAlive(grant.lease, left())) === 0)
        throw leaseLostError(grant.lease, endedByStore)
    }
    return new KeptLease(store, clock, grant, sentAt)
  }

  private constructor(
    store: Leases,
    clock: InterruptibleClock,
    grant: Grant,
    sentAt: Milliseconds,
  ) {
    this.id = grant.lease
    this.ttlMs = grant.ttlMs
    this.#store = store
    this.#clock = clock
    this.#renewedAt = sentAt
    this.#keepAliveLoop().catch((error: unknown) => {
      if (!this.#revoked.aborted) this.#lost.cancel(error)
    })
  }

  /** Aborted with a `RaftError` of the code `lease-lost` when the lease is lost. `revoke` does not abort it. */
  get signal(): AbortSignal & Signal {
    return this.#lost.signal
  }

  /** Whether the lease is still valid, by the local clock. The result may be stale immediately. */
  isHeld(): boolean {
    return !this.#revoked.aborted && !this.#lost.aborted && this.#leftMs > 0
  }

  /** Revokes the lease and deletes its keys. If this rejects, the lease still expires after its TTL. */
  async revoke(options?: CallOptions): Promise<void> {
    this.#revoked.cancel()
    const outcome = await this.#store.revoke(this.id, options)
    if (outcome.type !== 'ok' && outcome.code !== 'lease-not-found') throw new RaftError(outcome)
  }

  /** Revokes the lease, and never rejects: a lease that cannot be revoked expires after its TTL. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#revoked.aborted) await this.revoke().catch(() => undefined)
  }

  get #leftMs(): Milliseconds {
    return this.#renewedAt + this.ttlMs - this.#clock.elapsed()
  }

  /** Rejects when the lease is lost or revoked. */
  async #keepAliveLoop(): Promise<never> {
    const signal = this.#revoked
    let why = 'this process was paused for too long'
    for (;;) {
      const pauseMs = Math.max(this.#leftMs - (2 * this.ttlMs) / 3, this.ttlMs / 20)
      await this.#clock.sleep(Math.max(0, Math.min(pauseMs, this.#leftMs)), {
        signal,
        background: true,
      })
      if (this.#leftMs <= 0) throw leaseLostError(this.id, why)
      const sentAt = this.#clock.elapsed()
      // An unresponsive node must not use up the whole TTL: the next call tries another one.
      const timeoutMs = Math.min(this.#leftMs, this.ttlMs / 3)
      const outcome = await this.#store.keepAlive(this.id, { signal, timeoutMs })
      if (outcome.type !== 'ok') why = `a renewal failed (${outcome.text})`
      else if (outcome.value === 0) throw leaseLostError(this.id, endedByStore)
      else if (this.#leftMs > 0) this.#renewedAt = sentAt
    }
  }
}

const endedByStore = 'the store has ended it'

function leaseLostError(lease: number, why: string): RaftError {
  const text = `lease ${lease} is lost, because ${why}: take a new lease, and write its keys again`
  return new RaftError({ type: 'failed', code: 'lease-lost', text })
}
