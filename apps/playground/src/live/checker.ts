import { refusal } from '@lockstep/process/internal'
import { judgeHistory, worstOf } from '@lockstep/sim'
import type { LiveVerdictRequest } from '../session/live-verdict-protocol.ts'
import type { FromSession, ToSession } from '../session/protocol.ts'
import type { LiveDriver } from './driver.ts'
import type { LiveWorld } from './world.ts'

const everyMs = 1_000
/** The maximum fraction of time spent checking. */
const share = 0.1

/** The requests that the checker answers. */
export type CheckerRequest = LiveVerdictRequest | Extract<ToSession, { readonly type: 'figures' }>

/** Periodically checks a live cluster's growing client history. */
export class LiveChecker {
  readonly #world: LiveWorld
  readonly #driver: LiveDriver
  /** The number of events already checked. */
  #checkedCount = 0
  #nextMs = 0

  constructor(world: LiveWorld, driver: LiveDriver) {
    this.#world = world
    this.#driver = driver
  }

  /** Resolves with the response. Throws a `Refusal`. */
  async handle(_request: CheckerRequest): Promise<FromSession> {
    throw refusal('not-live.edit', 'A live cluster has no scenario to edit. Simulate it first.')
  }

  /** Called before a person's fault, operation or membership change. Throws a `Refusal` if it must not happen now. */
  beforeAction(): void {
    this.#driver.start()
  }

  /** Runs the checkers if they are due and there are new events. */
  tick(): void {
    const { lab, feed, clients } = this.#world
    const began = performance.now()
    const { events } = clients.history
    if (began < this.#nextMs || events.length === this.#checkedCount) return
    this.#checkedCount = events.length
    const verdicts = judgeHistory(lab, events)
    feed.send({
      type: 'judged',
      verdict: worstOf(verdicts),
      verdicts,
      traceHash: undefined,
      steps: feed.length,
      end: feed.now(),
      marks: Object.fromEntries(feed.marks),
    })
    const took = performance.now() - began
    this.#nextMs = performance.now() + Math.max(everyMs, took / share)
  }
}
