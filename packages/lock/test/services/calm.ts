import { systemClock } from '@lockstep/process'
import type { LockStore } from '../../src/lock-store.ts'
import { forwarding } from '../forwarding.ts'

/** Knows whether the stores of a test are answering somebody. */
export class Calm {
  readonly #open = new Set<Promise<unknown>>()

  /** A store whose questions are counted. */
  watched(store: LockStore): LockStore {
    return {
      ...forwarding(store),
      ask: (claim, waits) => this.#counted(store.ask(claim, waits)),
      leave: (claim) => this.#counted(store.leave(claim)),
    }
  }

  /** Lets time pass, and then waits until all callers have their answers: a busy server is slow. */
  async after(ms: number): Promise<void> {
    await systemClock.sleep(ms)
    await Promise.allSettled(this.#open)
  }

  #counted<Answer>(answer: Promise<Answer>): Promise<Answer> {
    this.#open.add(answer)
    return answer.finally(() => this.#open.delete(answer))
  }
}
