import { factOf, type InterruptibleClock, type Randomness, withFact } from '@lockstep/process'
import { backoffMs, type BackoffOptions } from '@lockstep/process/async'
import { IdError, storeFailure } from '../id-error.ts'

const pauses: BackoffOptions = { firstMs: 10, longestMs: 1_000 }

/** Fails fast for a while after a failure, with exponential backoff and jitter. */
export class FailureBackoff {
  readonly #clock: Pick<InterruptibleClock, 'elapsed'>
  readonly #randomness: Randomness
  #failures = 0
  #retryAtMs = 0
  #last: IdError | undefined

  constructor(clock: Pick<InterruptibleClock, 'elapsed'>, randomness: Randomness) {
    this.#clock = clock
    this.#randomness = randomness
  }

  /** Returns the last error during the backoff, and `undefined` afterwards. */
  failure(): IdError | undefined {
    const retryAfterMs = this.#retryAtMs - this.#clock.elapsed()
    if (this.#last === undefined || retryAfterMs <= 0) return undefined
    return withRetry(this.#last, retryAfterMs)
  }

  /** Notes that an attempt succeeded. */
  succeeded(): void {
    this.#failures = 0
    this.#last = undefined
  }

  /** Notes that an attempt failed. Returns the error for the callers. */
  failed(error: unknown, what: string): IdError {
    const byte = new Uint8Array(1)
    this.#randomness.draw(byte)
    const delayMs = backoffMs(pauses, this.#failures++, (byte[0] as number) / 256)
    this.#retryAtMs = this.#clock.elapsed() + delayMs
    this.#last = withRetry(storeFailure(`${what} could not be loaded`, error), delayMs)
    return this.#last
  }
}

function withRetry(error: IdError, retryAfterMs: number): IdError {
  const { code, message, kind, cause } = error
  return withFact(new IdError(code, message, { kind, cause, retryAfterMs }), factOf(error))
}
