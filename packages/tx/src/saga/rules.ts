import type { BackoffOptions } from '@lockstep/process/async'
import type { PlannedStep } from './planned-step.ts'

type Ordered = Pick<PlannedStep, 'name' | 'after'>

/**
 * The decisions on which a saga rests. A flaw of the lab replaces one of them.
 *
 * Source: Garcia-Molina and Salem, 'Sagas', 1987. Sections are those of the paper.
 */
export interface SagaRules {
  /** The steps that may begin: all steps before them are done (section 8, parallel sagas). */
  ready(steps: readonly Ordered[], done: ReadonlySet<string>): readonly string[]
  /**
   * The steps that must be compensated. If the response of a step is missing, it may have had an effect. So
   * every step that may have begun is compensated, and not only those that are done (section 5).
   */
  toUndo(begun: ReadonlySet<string>, done: ReadonlySet<string>): ReadonlySet<string>
  /** The steps that may be compensated now: every step after them is compensated (section 2). */
  undoable(steps: readonly Ordered[], left: ReadonlySet<string>): readonly string[]
  /**
   * When compensation may begin: once the log holds the decision. Otherwise a crash could lose the decision,
   * and the saga would continue without the compensated steps.
   */
  whenToUndo(): 'stored' | 'now'
  /** The pauses between attempts, for a lab whose runs last only seconds. */
  readonly backoff?: BackoffOptions
}

/** The correct rules. */
export const soundSagaRules: SagaRules = {
  ready: (steps, done) =>
    steps.flatMap(({ name, after }) =>
      !done.has(name) && after.every((one) => done.has(one)) ? [name] : [],
    ),
  toUndo: (begun, done) => new Set([...begun, ...done]),
  undoable: (steps, left) => {
    const waiting = steps.filter(({ name }) => left.has(name))
    return waiting.flatMap(({ name }) =>
      waiting.some(({ after }) => after.includes(name)) ? [] : [name],
    )
  },
  whenToUndo: () => 'stored',
}
