import type { Verdict } from '@lockstep/process'
import type { Bounds } from '../lab/exploring.ts'
import type { Scenario } from '../scenario.ts'

/** The progress of a search. */
export interface ExploreProgress {
  /** Every state within this many rounds after the setup has been checked. */
  readonly depth: number
  /** The number of distinct cluster states. */
  readonly states: number
  /** The steps of real process code, replays included. */
  readonly steps: number
  /** The runs of the swarm, if it takes part. They count towards neither `states` nor `steps`. */
  readonly runs?: number
}

/** A violating run: one with the fewest rounds within the bounds of the search that found it, or a shrunk one of the swarm. */
export interface Counterexample<Config = object, Op = unknown> {
  /** Its `schedule` has the events, unless the swarm found it. The simulator has replayed it. */
  readonly scenario: Scenario<Config, Op>
  /** One line for each round of the schedule. */
  readonly rounds: readonly string[]
}

/** How far one search of several got. */
export interface SearchSummary<Config = object> extends ExploreProgress {
  readonly name: string
  readonly end: 'counterexample' | 'exhausted' | 'complete'
  readonly bounds: Bounds
  /** How much of each of these bounds some run has used. */
  readonly reached: Bounds
  /** How often each kind of event had an effect, by the name of its bound. */
  readonly happened?: Readonly<Record<string, number>>
  readonly config: Partial<Config>
}

/** What the swarm beside the searches has tried. */
export interface SwarmSummary {
  readonly firstSeed: number
  readonly failingSeed: number | undefined
  readonly runs: number
  /** The simulator's steps, and 100 for each run. As `stepsMax`, they repeat this swarm. */
  readonly steps: number
  readonly operations: number
  /** The runs that decided nothing, with the first reason. */
  readonly unknown: { readonly runs: number; readonly text: string } | undefined
  /** The runs in which no operation succeeded. */
  readonly runsWithoutSuccess: number
  /** The faults that were injected and not skipped, by kind. */
  readonly happened: Readonly<Record<string, number>>
}

/**
 * The result of all searches together. `bounds` and `config` are those of the search that found the
 * counterexample, or else of the first one.
 */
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
  /** The behaviours that a search of this lab never covers. */
  readonly leavesOut: readonly string[]
  /** Values that cannot be fingerprinted. States that contain them are distinguished by their inputs. */
  readonly hidden: readonly string[]
  /** The marks that were reached. */
  readonly marks: readonly string[]
  readonly searches?: readonly SearchSummary<Config>[]
  readonly swarm?: SwarmSummary
}
