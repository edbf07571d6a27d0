import { judgeHistory, type Lab, worstOf } from '@lockstep/sim'
import type { LiveHistory } from '@lockstep/cluster'
import { historyCards } from './history-cards.ts'
import type { FromSession } from './protocol.ts'

const everyMs = 1_000
/** The maximum fraction of time spent checking. */
const share = 0.1
/** The page shows the newest operations. The checkers see all of them. */
const cardsMax = 400

/** Periodically checks a live cluster's growing client history. */
export class LiveChecker {
  readonly #lab: Lab
  readonly #history: LiveHistory
  readonly #send: (message: FromSession) => void
  /** The number of events already checked. */
  #checkedCount = 0
  #nextMs = 0

  constructor(lab: Lab, history: LiveHistory, send: (message: FromSession) => void) {
    this.#lab = lab
    this.#history = history
    this.#send = send
  }

  /** Runs the checkers if they are due and there are new events. `end` is in microseconds of the run. */
  tick(end: number, steps: number, marks: ReadonlyMap<string, number>): void {
    const began = performance.now()
    const { events } = this.#history
    if (began < this.#nextMs || events.length === this.#checkedCount) return
    this.#checkedCount = events.length
    const verdicts = judgeHistory(this.#lab, events)
    const cards = historyCards(events, this.#lab.views).slice(-cardsMax)
    this.#send({ type: 'history', operations: cards })
    this.#send({
      type: 'judged',
      verdict: worstOf(verdicts),
      verdicts,
      traceHash: undefined,
      steps,
      end,
      marks: Object.fromEntries(marks),
    })
    const took = performance.now() - began
    this.#nextMs = performance.now() + Math.max(everyMs, took / share)
  }
}
