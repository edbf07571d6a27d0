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
  /** The random runs, if any were asked for. They count towards neither `states` nor `steps`. */
  readonly runs?: number
}

/** A violating run. That of an exhaustive search has the fewest rounds within its bounds, and a random one is shrunk. */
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

/** What the random runs over rounds, or the runs of the lab's swarm, have tried. */
export interface RandomSummary {
  readonly name: 'random' | 'swarm'
  readonly end: 'counterexample' | 'complete'
  readonly runs: number
  /** Their sum, as `stepsMax`, repeats these searches. */
  readonly steps: number
  /** The short exhaustive searches that began in a state of these runs. */
  readonly starts: number
  /** The runs that decided nothing, because they did not end or a checker gave up. */
  readonly undecided: number
  /** The highest amount of each bound in one run. A swarm has none. */
  readonly reached: Bounds
  /** How often each kind of event had an effect, by the name of its bound or fault. */
  readonly happened: Readonly<Record<string, number>>
}

/**
 * The result of all searches together. `bounds` and `config` are those of the search that found the
 * counterexample, or else of the first one.
 */
export interface Exploration<Config = object, Op = unknown> extends ExploreProgress {
  /** `exhausted` if no state within the bounds is left, and `complete` if a limit ended it after `depth`. */
  readonly end: 'counterexample' | 'exhausted' | 'complete'
  readonly limit: 'depth' | 'rounds' | 'steps' | 'time' | 'memory' | undefined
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
  /** The exhaustive searches. */
  readonly searches?: readonly SearchSummary<Config>[]
  /** Absent unless random runs were asked for. */
  readonly random?: readonly RandomSummary[]
}
