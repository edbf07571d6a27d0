import {
  type AbortSignal,
  assert,
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
} from '@lockstep/process'
import { onAbort } from './abort-listeners.ts'
import type { Handover } from './lock-store.ts'

/** The callers of a process that wait for locks. */
export class Turns {
  readonly #clock: InterruptibleClock
  readonly #turns = new Map<string, Turn>()

  constructor(clock: InterruptibleClock) {
    this.#clock = clock
  }

  /** Begins to listen for a holder. Nothing that wakes it from now on is missed. */
  expect(holder: string): Turn {
    assert(!this.#turns.has(holder), 'each acquisition has a holder name of its own')
    const turn = new Turn(this.#clock)
    this.#turns.set(holder, turn)
    return turn
  }

  forget(holder: string): void {
    this.#turns.delete(holder)
  }

  wake(holder: string, handover: Handover | undefined): void {
    this.#turns.get(holder)?.wake(handover)
  }

  wakeAll(): void {
    for (const turn of this.#turns.values()) turn.wake(undefined)
  }
}

/** One caller that waits for a lock. */
export class Turn {
  readonly #clock: InterruptibleClock
  /** The last lock that the store has handed to this caller. It can be over. */
  handover: Handover | undefined
  #isWoken = false
  #sleep: Cancellation | undefined

  constructor(clock: InterruptibleClock) {
    this.#clock = clock
  }

  /** Ends the wait, or the next one if there is none now. */
  wake(handover: Handover | undefined): void {
    this.handover = handover ?? this.handover
    this.#isWoken = true
    this.#sleep?.cancel()
  }

  /** Waits until the holder is woken, at the longest for `forMs`. Throws the reason of the signal. */
  async wait(forMs: Milliseconds, signal: AbortSignal | undefined): Promise<void> {
    signal?.throwIfAborted()
    if (!this.#isWoken) {
      const sleep = new Cancellation()
      const leave = (): void => sleep.cancel()
      this.#sleep = sleep
      const unlisten = signal && onAbort(signal, leave)
      // The sleep rejects when it is ended early, which is what a wake does.
      await this.#clock.sleep(forMs, { signal: sleep }).catch(() => undefined)
      unlisten?.()
    }
    this.#isWoken = false
    signal?.throwIfAborted()
  }
}
