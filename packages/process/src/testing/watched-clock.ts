import { setImmediate } from 'node:timers/promises'
import {
  type InterruptibleClock,
  type Milliseconds,
  setAlarm,
  type SleepOptions,
  systemClock,
  throwIfAborted,
} from '@lockstep/process'

interface Sleeper {
  readonly dueMs: Milliseconds
  readonly wake: () => void
}

/** A real-time clock that can jump ahead, and tracks its pending sleeps. */
export class WatchedClock implements InterruptibleClock {
  readonly #sleepers = new Set<Sleeper>()
  #aheadMs = 0

  /** The number of sleeps that have not ended. */
  get sleeping(): number {
    return this.#sleepers.size
  }

  wall(): Milliseconds {
    return systemClock.wall() + Math.ceil(this.#aheadMs)
  }

  elapsed(): Milliseconds {
    return systemClock.elapsed() + this.#aheadMs
  }

  sleep(after: Milliseconds, { signal, background = false }: SleepOptions = {}): Promise<void> {
    return new Promise((resolve, reject) => {
      throwIfAborted(signal)
      const end = (): void => {
        clear()
        this.#sleepers.delete(sleeper)
        signal?.removeEventListener('abort', onAbort)
      }
      const onAbort = (): void => {
        end()
        reject(signal?.reason)
      }
      const wake = (): void => {
        end()
        resolve()
      }
      const sleeper = { dueMs: this.elapsed() + after, wake }
      const clear = setAlarm(systemClock, after, wake, { background })
      this.#sleepers.add(sleeper)
      signal?.addEventListener('abort', onAbort)
    })
  }

  /** Jumps to the end of the next sleep, `sleeps` times, and lets the woken code run. */
  async skip(sleeps: number): Promise<void> {
    for (let left = sleeps; left > 0; left--) {
      await setImmediate()
      const [next] = [...this.#sleepers].toSorted((a, b) => a.dueMs - b.dueMs)
      if (next === undefined) continue
      this.#aheadMs += Math.max(0, next.dueMs - this.elapsed())
      next.wake()
    }
    await setImmediate()
  }
}
