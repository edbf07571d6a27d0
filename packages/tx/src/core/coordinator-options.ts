import type { InterruptibleClock, Milliseconds, Signal } from '@lockstep/process'
import { option, type OptionRules } from '@lockstep/process/async'
import type { Decision, DecisionLog } from './decision-log.ts'
import type { WithLabRules } from './lab-rules.ts'
import type { TxObserver } from './observer.ts'
import { aClock, anyWait, atLeast } from './options.ts'
import type { Recovered } from './recovery.ts'
import type { Mode, Resources } from './resource.ts'
import type { TxRules } from './rules.ts'
import type { Tracer } from './tracing.ts'

/** Says what a coordinator works with. */
export interface CoordinatorOptions<All extends Resources> extends WithLabRules<TxRules> {
  /**
   * The name of this coordinator. It must be the same after a restart. No two running coordinators
   * may share a name.
   */
  readonly name: string
  /** The databases, by names that never change: the log remembers them. */
  readonly resources: All
  readonly log: DecisionLog
  /** The time between two searches for what crashes left behind. Default: 1 s. */
  readonly recoverEveryMs?: Milliseconds
  /**
   * The longest time that `run` waits for participants after the end of a transaction is decided.
   * Default: 5 s.
   */
  readonly patienceMs?: Milliseconds
  /** The most committed transactions that may wait for an absent resource. Default: 10,000. */
  readonly unfinishedMax?: number
  readonly clock?: InterruptibleClock
  readonly observer?: TxObserver
  /** A tracer of OpenTelemetry. Each transaction gets a span, and each of its phases gets a child. */
  readonly tracer?: Tracer
}

export const coordinatorOptionRules: OptionRules<Omit<CoordinatorOptions<Resources>, symbol>> = {
  name: option.required(option.text),
  resources: option.required(option.any),
  log: option.required(option.having('begin')),
  recoverEveryMs: anyWait,
  patienceMs: anyWait,
  unfinishedMax: atLeast(0),
  clock: aClock,
  observer: option.any,
  tracer: option.having('startActiveSpan'),
}

/** Options of one transaction. */
export interface RunOptions<In extends Mode = Mode> {
  /** How the participants take part that have several modes. Default: `xa`. */
  readonly mode?: In
  /** Everything is rolled back if there is no decision after this time. Default: 60 s. */
  readonly timeoutMs?: Milliseconds
  /** Rolls everything back when it is aborted before the decision. `run` rejects with its reason. */
  readonly signal?: Signal
}

/** A transaction that committed. */
export interface Committed<Value> {
  readonly transaction: string
  /** What the work returned. */
  readonly value: Value
  /**
   * False if a participant has not answered yet. The commit is certain, but this participant shows
   * its changes later.
   */
  readonly isComplete: boolean
}

/** What a coordinator is working on. */
export interface CoordinatorStatus {
  readonly active: readonly string[]
  /** Committed transactions in which a participant has not committed yet, or never will. */
  readonly unfinished: readonly Decision[]
}

/** What one search of recovery did, by resource. A resource that did not answer has its error. */
export type RecoveryReport = Readonly<Record<string, Recovered | { readonly error: unknown }>>
