import { refusal } from '@lockstep/process/internal'
import { type Lab, type Scenario, shrink, swarm, swarmScenario, type Turn } from '@lockstep/sim'
import type { Send } from './run.ts'

/** How many seeds are tried. Every flaw of our labs shows within 300. */
const runsMax = 600
/** The shrinking budget, kept low because the user waits. */
const shrinkRunsMax = 120
const progressEvery = 10

export interface FlawSearchOptions {
  readonly lab: Lab
  readonly flaw: string
  readonly request: number
  readonly send: Send
  readonly turn: Turn
}

/** Searches seeds for a run that exposes a flaw, and shrinks it. */
export class FlawSearch {
  readonly #options: FlawSearchOptions
  #isStopped = false

  constructor(options: FlawSearchOptions) {
    this.#options = options
  }

  /** Cancels the search at its next yield, which refuses its request. */
  stop(): void {
    this.#isStopped = true
  }

  /** Responds with the scenario. Rejects with a `Refusal` if there is none, or if it was stopped. */
  async run(): Promise<void> {
    const { lab, flaw, request, send } = this.#options
    const turn = (): Promise<void> => this.#turn()
    const scenario = swarmScenario(lab, [flaw])
    const { violation } = await swarm(lab, scenario, {
      firstSeed: 0,
      runs: runsMax,
      turn,
      onRun: ({ runs }) => this.#reportProgress('search', runs, runsMax),
    })
    if (violation === undefined) {
      throw refusal('not-found.harm', "{n} runs held, although '{rule}' is broken.", {
        n: runsMax,
        rule: flaw,
      })
    }
    const shrunk = await shrink(
      lab,
      { ...scenario, seed: violation.seed },
      {
        runsMax: shrinkRunsMax,
        turn,
        onRun: (runs) => this.#reportProgress('shrink', runs, shrinkRunsMax),
      },
    )
    const found: Scenario = shrunk?.scenario ?? { ...scenario, seed: violation.seed }
    send({ type: 'found', request, scenario: found, seed: violation.seed })
  }

  #reportProgress(phase: 'search' | 'shrink', runs: number, of: number): undefined {
    if (runs % progressEvery === 0) this.#options.send({ type: 'searching', phase, runs, of })
  }

  async #turn(): Promise<void> {
    if (this.#isStopped) throw refusal('stopped.search', 'The search was stopped.')
    await this.#options.turn()
  }
}
