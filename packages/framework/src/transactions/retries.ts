import { systemClock, systemRandomness } from '@lockstep/process'
import { backoffMs, type BackoffOptions, isRetryableConflict } from '@lockstep/process/async'
import { signalFor, type TransactionAttributes } from './attributes.ts'

/** What is known of one attempt at a transaction. */
export interface Attempt {
  /** Whether it has rolled back or failed to commit, and was no part of another transaction. */
  isRepeatable: boolean
}

const backoff: BackoffOptions = { firstMs: 10, longestMs: 1_000 }

/** Runs a transaction again after a conflict. If the retries or the time run out, it rejects with the last one. */
export async function withRetries<R>(
  attributes: TransactionAttributes,
  transact: (attributes: TransactionAttributes, attempt: Attempt) => Promise<R>,
): Promise<R> {
  const { retries = 0, timeoutMs } = attributes
  const signal = signalFor(attributes)
  const dueMs = systemClock.elapsed() + (timeoutMs ?? Number.POSITIVE_INFINITY)
  const leftMs = (): number => Math.ceil(dueMs - systemClock.elapsed())
  for (let pauses = 0; ; pauses++) {
    const attempt: Attempt = { isRepeatable: false }
    const limits = { signal: () => signal, ...(timeoutMs && { timeoutMs: Math.max(1, leftMs()) }) }
    try {
      return await transact({ ...attributes, ...limits }, attempt)
    } catch (error) {
      if (pauses === retries || !attempt.isRepeatable || !isRetryableConflict(error)) throw error
      const pauseMs = backoffMs(backoff, pauses, jitter())
      if (pauseMs >= leftMs()) throw error
      await systemClock.sleep(pauseMs, signal && { signal })
    }
  }
}

function jitter(): number {
  const bytes = new Uint8Array(1)
  systemRandomness.draw(bytes)
  return (bytes[0] ?? 0) / 256
}
