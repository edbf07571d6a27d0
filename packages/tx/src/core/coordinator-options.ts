import type { InterruptibleClock, Milliseconds, Signal } from '@lockstep/process'
import { option, type OptionRules } from '@lockstep/process/async'
import { lenient, tracerRule } from '@lockstep/process/internal'
import type { Decision, DecisionLog } from './decision-log.ts'
import type { WithLabRules } from './lab-rules.ts'
import type { TxObserver } from './observer.ts'
import { clockRule, anyDuration } from './options.ts'
import type { Recovered } from './recovery.ts'
import type { Mode, Resources } from './resource.ts'
import type { TxRules } from './rules.ts'
import type { Tracer } from './tracing.ts'

/** Options of a `Coordinator`. */
export interface CoordinatorOptions<All extends Resources> extends WithLabRules<TxRules> {
  /** The coordinator's name. It must be stable across restarts, and unique among running coordinators. */
  readonly name: string
  /** The databases, by names that never change, because the log stores them. */
  readonly resources: All
  readonly log: DecisionLog
  /** The interval between recovery scans. Default: 1 s. */
  readonly recoverEveryMs?: Milliseconds
  /** The phase-two timeout: how long `run` waits for participants after the decision. Default: 5 s. */
  readonly patienceMs?: Milliseconds
  /** The maximum number of committed transactions that may wait for an unavailable resource. Default: 10,000. */
  readonly unfinishedMax?: number
  readonly clock?: InterruptibleClock
  /** An `Observer` such as `logObserver()`, or callbacks. */
  readonly observer?: TxObserver
  /** An OpenTelemetry tracer. Each transaction gets a span, and each of its phases gets a child. */
  readonly tracer?: Tracer
}

export const coordinatorOptionRules: OptionRules<Omit<CoordinatorOptions<Resources>, symbol>> = {
  name: option.required(option.text),
  resources: option.required(option.any),
  log: option.required(option.having('begin')),
  recoverEveryMs: anyDuration,
  patienceMs: anyDuration,
  unfinishedMax: option.number({ min: 0 }),
  clock: clockRule,
  observer: option.any,
  tracer: tracerRule,
}

/** Options of one transaction. */
export interface RunOptions<In extends Mode = Mode> {
  /** The mode for participants that support several. Default: `xa`. */
  readonly mode?: In
  /** Everything is rolled back if there is no decision after this time. Default: 60 s. */
  readonly timeoutMs?: Milliseconds
  /** Rolls everything back when it is aborted before the decision. `run` rejects with its reason. */
  readonly signal?: Signal
  /** Declares that the work only reads. A resource that may have been written to causes one warning, and commits. */
  readonly isReadOnly?: boolean
  /**
   * Rolls everything back if read-only work writes, also in a service, like Spring's `enforceReadOnly`. A last
   * resource cannot tell, and causes a warning. Default: false.
   */
  readonly enforcesReadOnly?: boolean
}

const signalRule = option.having('addEventListener')

/** The timeout has a check of its own, and a resource with several modes refuses an unknown one. */
export const runOptionRules: OptionRules<RunOptions> = {
  mode: lenient(option.oneOf('xa', 'at', 'tcc', 'saga')),
  timeoutMs: lenient(option.any),
  signal: (signal) => signalRule(signal ?? undefined),
  isReadOnly: lenient(option.flag),
  enforcesReadOnly: lenient(option.flag),
}

/** A transaction that committed. */
export interface Committed<Value> {
  readonly transaction: string
  /** The work's return value. */
  readonly value: Value
  /** False if a participant has not acknowledged yet. The commit is certain, but its changes appear later. */
  readonly isComplete: boolean
}

/** A coordinator's active and unfinished transactions. */
export interface CoordinatorStatus {
  readonly active: readonly string[]
  /** Committed transactions in which a participant has not committed yet, or never will. */
  readonly unfinished: readonly Decision[]
}

/** The result of one recovery scan, by resource. An unreachable resource has its error. */
export type RecoveryReport = Readonly<Record<string, Recovered | { readonly error: unknown }>>
