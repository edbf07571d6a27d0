import type { Verdict } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import { execute, type Lab, type Scenario, type Turn } from '@lockstep/sim'

const stepsPerTurn = 2_000
/** Bounds each run, so that a sweep cannot tie up the session. Longer runs count as unknown. */
const stepsMax = 100_000

/** Runs variants of a scenario for their verdicts alone: one for each cell of a knob's strip. */
export class Sweep {
  readonly #turn: Turn
  #isStopped = false

  constructor(turn: Turn) {
    this.#turn = turn
  }

  /** Cancels the sweep at its next yield. */
  stop(): void {
    this.#isStopped = true
  }

  /** Rejects with a `Refusal` if it was stopped. */
  async verdictOf(lab: Lab, scenario: Scenario): Promise<Verdict['is']> {
    const turn = this.#turn
    const execution = execute(lab, scenario, {
      keeping: { rows: 'none', hash: 'none' },
      stepsMax,
      turn,
    })
    for (let hasEnded = false; !hasEnded; ) {
      await turn()
      if (this.#isStopped) throw refusal('overtaken', 'A newer request replaced this one.')
      hasEnded = await execution.advance({ steps: execution.steps + stepsPerTurn })
    }
    return execution.finish().verdict.is
  }
}
