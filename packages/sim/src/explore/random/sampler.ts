import type { Verdict } from '@lockstep/process'
import type { Bounds } from '../../lab/exploring.ts'
import type { InvariantViolation } from '../../lab/invariant-violation.ts'
import type { Counterexample, RandomSummary } from '../exploration.ts'

/** A violation that a search has found. */
export interface Discovery<Config, Op> {
  readonly violation: InvariantViolation
  readonly bounds: Bounds
  readonly config: Partial<Config>
  /** Shrinks the run where that is needed, and replays it. `onWork` is called between the attempts. */
  confirm(onWork: () => void): Promise<{
    readonly counterexample: Counterexample<Config, Op>
    readonly verdict: Verdict
  }>
}

/** A search that samples runs, and never ends by itself. */
export interface Sampler<Config, Op> {
  readonly steps: number
  /** Its steps, weighted so that the searches share the time. */
  readonly work: number
  readonly summary: Omit<RandomSummary, 'end'>
  readonly marks: Iterable<string>
  /** Makes one run, or one short search. */
  advance(): Promise<Discovery<Config, Op> | undefined>
}
