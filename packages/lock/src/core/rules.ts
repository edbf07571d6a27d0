import type { Milliseconds } from '@lockstep/process'

/** The decisions on which the safety of a lock rests. */
export interface LockRules {
  /**
   * Until when a holder may believe that it has the lock, by its own clock. `sentAtMs` is the time before
   * the request was sent.
   *
   * The store begins to count when the request arrives, which is later. So the holder stops first, unless the
   * two clocks run at rates that differ by more than 1 %.
   */
  heldUntil(sentAtMs: Milliseconds, receivedAtMs: Milliseconds, ttlMs: Milliseconds): Milliseconds
  /**
   * The holder ID by which a store knows one acquisition. No other acquisition may ever have it.
   *
   * The name of the client and a counter would not do:
   *
   * 1. `web/1` has the lock, and its process crashes.
   * 2. The process restarts under the same name, and requests it as `web/1`. The store says that it has the
   *    lock.
   * 3. The old session ends, and the store gives the lock to the next waiter too.
   */
  holderName(client: string, instance: string, number: number): string
}

/** Clocks count whole milliseconds, and the two readings can be truncated differently. */
const roundingMs: Milliseconds = 2

/** The maximum clock drift, as a fraction of the TTL. */
const driftMax = 0.01

/** The correct rules, which the lab's flaws replace. */
export const soundLock: LockRules = {
  heldUntil: (sentAtMs, _receivedAtMs, ttlMs) => sentAtMs + ttlMs * (1 - driftMax) - roundingMs,
  holderName: (client, instance, number) => `${client}/${instance}-${number}`,
}

/**
 * Whether a protected resource admits a holder. `highest` is the highest fencing token that the resource has
 * seen, in reads as well as in writes.
 *
 * If only writes counted, an old holder could still write between the read and the write of a new one. The
 * new holder would then overwrite a value that it has never read.
 */
export function mayPass(highest: number, token: number): boolean {
  return token >= highest
}
