import type { SqlClient } from '@lockstep/drivers'
import type { InterruptibleClock, Milliseconds, Signal } from '@lockstep/process'
import { option, type OptionRules } from '@lockstep/process/async'
import { clockRule, anyDuration } from '../core/options.ts'
import type { Tracer } from '../core/tracing.ts'
import type { SagaObserver } from '../saga/observer.ts'
import type { Definition } from './plan.ts'

/** Callbacks for one process's saga events, which name each saga by its id. Their errors are ignored. */
export interface SqlSagaObserver extends SagaObserver {
  /** No running process has the definition with which this saga began, or its processes keep crashing. */
  parked?(saga: string): void
  /** The database failed, or holds a saga that cannot be read. The engine retries. */
  stalled?(error: unknown): void
}

/** Options of a `SqlSagas` engine. */
export interface SqlSagasOptions {
  /** The name of the application. All processes with this name share their sagas. */
  readonly name: string
  /** The sagas that this process can start and run. Two versions may have the same name. */
  readonly sagas: readonly Definition[]
  /** A client of PostgreSQL, MariaDB, MySQL or SQLite, or the path of a SQLite file. Default: `NAME.sagas.db`. */
  readonly database?: SqlClient | string
  /**
   * True refuses a database whose crash could lose a saga's progress, and false accepts it. By default it causes
   * one warning. Only false accepts a single connection that is in a transaction.
   */
  readonly checksServer?: boolean
  /** Others take over the sagas of a process that has been silent for this time. Default: 10 s. */
  readonly leaseMs?: Milliseconds
  /** The polling interval for work, for signals and for results of other processes. Default: 500 ms. */
  readonly pollMs?: Milliseconds
  /**
   * How long an ended saga keeps its id and its result. Default: 7 days. The shortest value of all processes
   * counts.
   */
  readonly keepMs?: Milliseconds
  /**
   * The maximum number of sagas that run in this process. Further ones wait in the database. Default: 1,000. They
   * start in arrival order, and with 0 this process runs none. When it is full, a saga that retries without limit
   * gives up its slot during backoff.
   */
  readonly runningMax?: number
  readonly clock?: InterruptibleClock
  readonly observer?: SqlSagaObserver
  /** An OpenTelemetry tracer. Each execution of a saga in this process gets a span, and each call a child. */
  readonly tracer?: Tracer
}

export const sqlSagasRules: OptionRules<SqlSagasOptions> = {
  name: option.required(option.text),
  sagas: option.required(option.having('find')),
  database: (value) => (value === '' || value === null ? 'a client or a path' : undefined),
  checksServer: option.flag,
  leaseMs: option.duration(),
  pollMs: option.duration(),
  keepMs: anyDuration,
  runningMax: option.number({ min: 0 }),
  clock: clockRule,
  observer: option.any,
  tracer: option.having('startActiveSpan'),
}

/** Options of one saga. */
export interface StartOptions {
  /**
   * Such as `order 17`. A second start with the same id and input joins the first one. Default: a new id. Up to 191
   * ASCII characters; each other character counts as 5.
   */
  readonly id?: string
  /** The saga compensates unless its steps are done after this time, across restarts. Default: no limit. */
  readonly timeoutMs?: Milliseconds
}

/** Options of a wait for a result. */
export interface WaitOptions {
  /** Aborts the wait. The saga continues; `cancel` would stop it. */
  readonly signal?: Signal
}
