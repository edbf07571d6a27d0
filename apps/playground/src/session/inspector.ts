import { CommandQueue } from '@lockstep/patterns/behavioral/command-queue'
import {
  type Execution,
  execute,
  type Lab,
  type NodeState,
  type Scenario,
  type Turn,
} from '@lockstep/sim'
import type { NodeView } from './protocol.ts'

/** Inspects the nodes at any step by re-executing the run. Moving forward costs only the steps in between. */
export class Inspector {
  readonly #lab: Lab
  readonly #scenario: Scenario
  readonly #turn: Turn
  #execution: Execution<Lab['config'], unknown, unknown> | undefined
  /** Requests are serialized, because they share one execution. */
  readonly #requests = new CommandQueue()
  #newest = 0

  constructor(lab: Lab, scenario: Scenario, turn: Turn) {
    this.#lab = lab
    this.#scenario = scenario
    this.#turn = turn
  }

  /** The nodes after a step, or `undefined` if a newer request came meanwhile. */
  viewsAt(step: number): Promise<readonly NodeView[] | undefined> {
    const generation = ++this.#newest
    const isStale = (): boolean => generation !== this.#newest
    return this.#requests.run(() => (isStale() ? undefined : this.#replayTo(step, isStale)))
  }

  async #replayTo(step: number, isStale: () => boolean): Promise<readonly NodeView[] | undefined> {
    if (this.#execution === undefined || this.#execution.steps > step) {
      this.#execution = execute(this.#lab, this.#scenario, {
        keeping: { rows: 'none', hash: 'none' },
        invariants: false,
        turn: this.#turn,
      })
    }
    const execution = this.#execution
    let ended = false
    while (!ended && execution.steps < step) {
      ended = await execution.advance({ steps: Math.min(step, execution.steps + 2_000) })
      await this.#turn()
      if (isStale()) return undefined
    }
    return execution.states().map((state) => this.#viewOf(state))
  }

  #viewOf(state: NodeState): NodeView {
    const { id, incarnation, clockOffsetMs, timers, unsynced } = state
    const view = state.process?.view()
    const log = view === undefined ? [] : (this.#lab.views.log?.(view) ?? [])
    const followers = view === undefined ? [] : (this.#lab.views.followers?.(view) ?? [])
    const { state: status } = state
    return { id, state: status, incarnation, clockOffsetMs, timers, unsynced, log, followers, view }
  }
}
