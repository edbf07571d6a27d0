import type { Bounds } from '../../lab/exploring.ts'
import type { InvariantViolation } from '../../lab/invariant-violation.ts'
import type { Batch } from '../held-messages.ts'
import type { Input } from '../inputs.ts'
import type { Stimulus } from '../node-states.ts'
import type { ClusterState, FailingRun, FaultChooser, Round } from '../round.ts'
import { type OnEnd, Rounds } from '../rounds.ts'
import type { Space } from '../space.ts'
import { type StepCache, stepCacheOf } from '../step-caches.ts'
import { type Ranks, ranksOf } from './features.ts'

/** A state that a run has reached, and the way there. */
export interface RunState extends ClusterState {
  readonly parent: RunState | undefined
  readonly round: Round
  /** The number of rounds since the servers started. */
  readonly depth: number
  /** How much of each bound the run has used. */
  readonly used: Uint8Array
  /** The same object as the parent's if no look has changed. */
  readonly ranks: Ranks
}

/**
 * Plays single rounds of one cluster, after any state that it has reached before. It interns nothing: that
 * costs more than the steps, and long runs seldom meet.
 */
export class RunTree {
  readonly cache: StepCache
  readonly rounds: Rounds
  readonly #space: Pick<Space<unknown, unknown>, 'bounds' | 'setup'>

  constructor(space: Space<unknown, unknown>) {
    this.#space = space
    this.cache = stepCacheOf(space, space.bounds, undefined, undefined)
    this.rounds = new Rounds(this.cache, space.bounds)
  }

  /** The state after the start of the servers, and after those events of the setup that can happen. */
  async root(): Promise<RunState | FailingRun> {
    const { rounds, cache } = this
    let reached!: RunState | FailingRun
    const after =
      (parent?: RunState): OnEnd =>
      (result) => {
        reached = this.#ended(parent, result)
        return true
      }
    await cache.context.asyncSteps.complete(() => rounds.first(after(), false))
    for (const event of this.#space.setup ?? []) {
      const from = reached
      if ('violation' in from) break
      await cache.context.asyncSteps.complete(() => {
        this.#restore(from)
        rounds.setUp(event, from.checkerState, after(from))
      })
    }
    return reached
  }

  /** What can begin a round after a state. */
  choicesAfter(state: RunState): readonly (Stimulus | Batch)[] {
    this.rounds.used.set(state.used)
    const choices: (Stimulus | Batch)[] = [...this.cache.context.heldMessages.batchesOf(state.held)]
    for (const { interned } of state.states)
      for (const one of interned?.stimuli ?? []) if (this.rounds.allows(one)) choices.push(one)
    return choices
  }

  /** The room that each bound has left. A level, such as a term, keeps its bound. */
  boundsAfter({ used }: RunState): Bounds {
    const bounds = Object.entries(this.#space.bounds)
    return Object.fromEntries(
      bounds.map(([name, bound], at) => [name, bound - (used[at] as number)]),
    )
  }

  /**
   * The end of one round; `undefined` if nothing happened. A step of an async node restarts the round, so each
   * chooser from `chooserOf` must decide alike.
   */
  async play(
    from: RunState,
    first: Stimulus | Batch,
    chooserOf: () => FaultChooser,
  ): Promise<RunState | FailingRun | undefined> {
    let reached: RunState | FailingRun | undefined
    await this.cache.context.asyncSteps.complete(() => {
      this.#restore(from)
      const result = this.rounds.play(first, from.held, from.checkerState, chooserOf())
      if (result !== undefined) reached = this.#ended(from, result)
    })
    return reached
  }

  #restore({ states, used }: RunState): void {
    this.rounds.states.splice(0, Infinity, ...states)
    this.rounds.used.set(used)
    this.rounds.happened.fill(0)
  }

  #ended(parent: RunState | undefined, result: number | InvariantViolation): RunState | FailingRun {
    const { round, states, held, used } = this.rounds
    if (typeof result !== 'number') return { violation: result, path: [...pathTo(parent), round] }
    const depth = (parent?.depth ?? -1) + 1
    const isUnchanged =
      parent !== undefined && states.every(({ look }, at) => look === parent.states[at]?.look)
    return {
      ranks: isUnchanged ? parent.ranks : ranksOf(states),
      parent,
      round,
      depth,
      states: [...states],
      held,
      checkerState: result,
      used: used.slice(),
    }
  }
}

/** The rounds from the start of the servers to a state. */
export function pathTo(state: RunState | undefined): readonly Round[] {
  const path: Round[] = []
  for (let at = state; at !== undefined; at = at.parent) path.push(at.round)
  return path.toReversed()
}

export function firstInputOf(choice: Stimulus | Batch): Input {
  return 'messages' in choice ? (choice.messages[0] as Input) : choice.input
}
