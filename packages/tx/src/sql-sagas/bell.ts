import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
  throwIfAborted,
} from '@lockstep/process'

/** Ends sleeps early. */
export class Bell {
  readonly #clock: InterruptibleClock
  readonly #sleeps = new Set<Cancellation>()

  constructor(clock: InterruptibleClock) {
    this.#clock = clock
  }

  ring(): void {
    for (const sleep of this.#sleeps) sleep.cancel()
  }

  /**
   * Resolves after the time, or when the bell rings.
   *
   * @throws the reason of a signal.
   */
  async sleep(ms: Milliseconds, ...signals: readonly (Signal | undefined)[]): Promise<void> {
    for (const signal of signals) throwIfAborted(signal)
    const sleep = new Cancellation()
    const end = (): void => sleep.cancel()
    this.#sleeps.add(sleep)
    for (const signal of signals) signal?.addEventListener('abort', end)
    await this.#clock.sleep(ms, { signal: sleep }).catch(() => undefined)
    this.#sleeps.delete(sleep)
    for (const signal of signals) signal?.removeEventListener('abort', end)
    for (const signal of signals) throwIfAborted(signal)
  }
}
