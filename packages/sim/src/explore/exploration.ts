import type { Verdict } from '@lockstep/process'
import type { Bounds } from '../lab/exploring.ts'
import type { Scenario } from '../scenario.ts'

/** How far a search has come. */
export interface ExploreProgress {
  /** Every state within so many rounds has been judged. */
  readonly depth: number
  /** The different states of the cluster. */
  readonly states: number
  /** The steps of real process code, replays included. */
  readonly steps: number
}

/** A run that violates, with as few rounds as there can be within the bounds. */
export interface Counterexample<Config = object, Op = unknown> {
  /** Its `schedule` has the events. The simulator has replayed it. */
  readonly scenario: Scenario<Config, Op>
  /** One line for each round. */
  readonly rounds: readonly string[]
}

/** The result of a search. */
export interface Exploration<Config = object, Op = unknown> extends ExploreProgress {
  /** `exhausted` if no state within the bounds is left, and `complete` if a limit ended it after `depth`. */
  readonly end: 'counterexample' | 'exhausted' | 'complete'
  readonly limit: 'depth' | 'rounds' | 'time' | 'memory' | undefined
  /** `holds` only if the search was exhausted, and reached every bound and every mark of the lab. */
  readonly verdict: Verdict
  readonly counterexample: Counterexample<Config, Op> | undefined
  /** The bounds and marks that the search never reached, in words. Absent if there is a counterexample. */
  readonly unreached?: readonly string[]
  readonly bounds: Bounds
  /** The settings that differ from the lab's defaults. */
  readonly config: Partial<Config>
  /** What no search of this lab tries. */
  readonly leavesOut: readonly string[]
  /** What fingerprints could not see. States that hold it are told apart by their inputs. */
  readonly hidden: readonly string[]
  /** The marks that were reached. */
  readonly marks: readonly string[]
}
