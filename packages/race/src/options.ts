import type { RaceStep } from './result.ts'
import type { RacePlan } from './schedule/plan.ts'

/** How far a search has come. */
export interface RaceProgress {
  readonly phase: 'starting' | 'calibrating' | 'searching' | 'replaying'
  /** True while the file's `build` runs, which is the first part of `starting`. */
  readonly isBuilding?: boolean
  readonly schedules: number
  /** The runs in which the requests came one after the other. */
  readonly serialRuns?: number
  /** How often a replica has been started again between two runs. */
  readonly restarts?: number
  /** The schedules known to be left. Each one that runs can add more. */
  readonly queued: number
}

/** Where a replay waits, so that a debugger can attach. From then on, no request times out. */
export interface RaceBreakpoint {
  /** The replay waits before this step, counted from 1. */
  readonly step: number
  /** Called with the steps so far and the replicas' process ids. The replay goes on when it resolves. */
  wait(steps: readonly RaceStep[], pids: readonly (number | undefined)[]): Promise<void>
}

/** How to run a search. */
export interface RaceOptions {
  /** Ends the search. It cleans up, and rejects with the signal's reason. */
  readonly signal?: AbortSignal
  readonly onProgress?: (progress: RaceProgress) => void
  /** How often a failing schedule is repeated. 5 by default. */
  readonly replays?: number
  /** Runs this plan of a finding, in place of a search. */
  readonly replay?: RacePlan
  readonly breakpoint?: RaceBreakpoint
}
