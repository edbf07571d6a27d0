import { setImmediate as nextTurn } from 'node:timers/promises'
import type { LockStore } from '../../src/core/lock-store.ts'
import { forwarding } from '../forwarding.ts'

/** Knows whether the stores of a test are answering somebody. */
export class Calm {
  readonly #open = new Set<Promise<unknown>>()

  /** A store whose questions are counted. */
  watched(store: LockStore): LockStore {
    return {
      ...forwarding(store),
      ask: (claim, waits) => this.counted(store.ask(claim, waits)),
      leave: (claim) => this.counted(store.leave(claim)),
    }
  }

  /** Waits until all callers have their answers. An answer can leave requests to other servers open. */
  async reached(): Promise<void> {
    await nextTurn()
    await Promise.allSettled(this.#open)
    await Promise.allSettled(this.#open)
  }

  counted<Answer>(answer: Promise<Answer>): Promise<Answer> {
    this.#open.add(answer)
    return answer.finally(() => this.#open.delete(answer))
  }
}
