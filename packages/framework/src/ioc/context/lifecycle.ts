import { attemptAll } from '../attempts.ts'
import { Token } from '../bean-type.ts'

/** Runs while its context runs, such as a server or a consumer of a queue. */
export interface Lifecycle {
  /** Beans with a lower phase start earlier and stop later. 0 by default. Within a phase, dependencies start first. */
  readonly phase?: number
  start(): void | Promise<void>
  stop(): void | Promise<void>
}

/** The token by which a context finds the beans to start and stop. */
export const Lifecycle: Token<Lifecycle> = new Token('Lifecycle')

/** Starts beans by their phases, and stops those that it has started. */
export class LifecycleProcessor {
  readonly #running: Lifecycle[] = []
  #isStopped = false

  /** Starts the beans one after the other, until one fails or `stopAll` is called. */
  async startAll(beans: readonly Lifecycle[]): Promise<void> {
    const byPhase = beans.toSorted((one, other) => (one.phase ?? 0) - (other.phase ?? 0))
    for (const bean of byPhase) {
      if (this.#isStopped) return
      await bean.start()
      // `stopAll` may have run in the meantime.
      if (this.#isStopped) await bean.stop()
      else this.#running.push(bean)
    }
  }

  /** Stops everything that was started, the last one first. Returns the errors. */
  stopAll(): Promise<readonly unknown[]> {
    this.#isStopped = true
    const running = this.#running.splice(0).toReversed()
    return attemptAll(running.map((bean) => () => bean.stop()))
  }
}
