import type { Milliseconds } from '@lockstep/process'
import { option, type OptionRules } from '@lockstep/process/async'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import type { ExploreProgress } from './exploration.ts'
import type { Choice } from './space.ts'

/**
 * The searches and limits of `explore`. Bounds and settings replace those of the lab, and unless `searches` are
 * named, one search with them replaces the lab's `searches`. The limits apply to all searches together.
 */
export interface ExploreOptions<Config = object> extends Choice<Config> {
  /**
   * Adds the search `random`, and `swarm` if the lab includes it and no bound is given, as the command does by
   * default. They go beyond the lab's bounds, and last until `timeoutMs` or `stepsMax`.
   */
  readonly withRandomRuns?: boolean
  /** Decides the random runs. 1 by default. */
  readonly seed?: number
  /** The random runs end with the one that reaches this many steps. Unlike a timeout, that is deterministic. */
  readonly stepsMax?: number
  /** The maximum number of rounds in a run, after its setup. By default only random runs have one, of 100. */
  readonly depthMax?: number
  /** The limit on the total number of rounds that the exhaustive searches try. It is deterministic too. */
  readonly roundsMax?: number
  /**
   * By default the exhaustive searches have 60,000, or 180,000 if they are several of a lab's own `searches`.
   * Random runs without `stepsMax` have another 60,000.
   */
  readonly timeoutMs?: Milliseconds
  /** The limit on the whole process's resident memory. 2 GiB by default. */
  readonly memoryBytesMax?: number
  /** Called about ten times a second. */
  readonly onProgress?: (progress: ExploreProgress) => void
  /** Called as soon as a violation is found, before its run is shrunk and replayed. */
  readonly onViolation?: (violation: InvariantViolation) => void
}

export const exploreRules: OptionRules<ExploreOptions> = {
  bounds: option.any,
  config: option.any,
  flaws: option.any,
  searches: option.any,
  withRandomRuns: option.flag,
  seed: option.count({ min: 0, max: 2 ** 32 - 1 }),
  stepsMax: option.number({ min: 1 }),
  depthMax: option.number({ min: 1 }),
  roundsMax: option.number({ min: 1 }),
  timeoutMs: option.duration({ min: 1, max: Number.POSITIVE_INFINITY }),
  memoryBytesMax: option.number({ min: 1 }),
  onProgress: option.callback,
  onViolation: option.callback,
}
