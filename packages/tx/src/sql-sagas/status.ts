import type { Milliseconds } from '@lockstep/process'
import { parkedDue } from './crashes.ts'
import { hasEnded, type SagaFailure, type SagaRow, type StoredState } from './row.ts'

export type { SagaFailure } from './row.ts'

/**
 * The state of a saga.
 *
 * | state | meaning |
 * |---|---|
 * | `running` | a process runs its steps |
 * | `waiting` | it sleeps, waits for a signal, or waits for a process with capacity |
 * | `compensating` | a process compensates its steps |
 * | `parked` | no running process has the definition with which it began, or five of its processes in a row have crashed |
 * | `done` | all steps are done |
 * | `undone` | all steps that may have begun are compensated |
 */
export type SagaState = StoredState | 'parked'

/** A saga's stored status. */
export interface SagaStatus {
  readonly id: string
  /** The name of its definition. */
  readonly saga: string
  /** The steps of that definition, as they were at the start. */
  readonly steps: readonly string[]
  readonly state: SagaState
  readonly input: unknown
  /** The results of the completed steps. */
  readonly results: Readonly<Record<string, unknown>>
  /** Milliseconds since 1970. */
  readonly startedAt: Milliseconds
  /** The reason for compensating. */
  readonly why?: string
  readonly failure?: SagaFailure
}

/** The filter and page of `SqlSagas.list`. */
export interface ListOptions {
  /** Default: all. */
  readonly state?: SagaState
  /** The last id of the page before. */
  readonly after?: string
  /** At most 1,000. Default: 100. */
  readonly limit?: number
}

/** `plans` are those that any running process has. */
export function statusOf(row: SagaRow, plans: readonly string[]): SagaStatus {
  const { saga, steps, input } = row.origin
  const { results, startedAt, undoing, failure } = row.progress
  const state =
    hasEnded(row) || (plans.includes(row.plan) && row.due !== parkedDue) ? row.state : 'parked'
  return {
    id: row.id,
    saga,
    steps,
    state,
    input,
    results,
    startedAt,
    ...(undoing && { why: undoing.why }),
    ...(failure && { failure }),
  }
}
