/**
 * What the sub-paths exported that are no longer entry points. `package.json` leads all of them here.
 *
 * An old name of an open sub-path stands at the end of its own module instead, because the module and
 * this file would otherwise import each other.
 */
import { Budget } from './behavioral/interpreter/budget.ts'
import {
  evaluateTree as evaluate,
  type Scope as BudgetedScope,
} from './behavioral/interpreter/evaluator.ts'
import type { Tree } from './behavioral/interpreter/tree.ts'

export {
  /** @deprecated This is an inner part without a stable interface. */
  type Access,
  /** @deprecated This is an inner part without a stable interface. */
  AccessError,
  /** @deprecated This is an inner part without a stable interface. */
  call,
  /** @deprecated This is an inner part without a stable interface. */
  callMethod,
  /** @deprecated This is an inner part without a stable interface. */
  elementsOf,
  /** @deprecated This is an inner part without a stable interface. */
  readIndex,
  /** @deprecated This is an inner part without a stable interface. */
  readProperty,
} from './behavioral/interpreter/access.ts'
export {
  /** @deprecated This is an inner part without a stable interface. */
  isPlain,
} from './behavioral/interpreter/evaluator.ts'
export {
  /** @deprecated This is an inner part without a stable interface. */
  isReserved,
  /** @deprecated This is an inner part without a stable interface. */
  type Token,
  /** @deprecated This is an inner part without a stable interface. */
  tokenize,
} from './behavioral/interpreter/tokens.ts'
export {
  /** @deprecated Make a `Machine` of your own. */
  orderLifecycle,
} from './behavioral/order.ts'
export {
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type Activation,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type Answer,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type ClassPicture,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  classPictureOf,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type Difference,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  experiments,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  lineOf,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type Moment,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type PicturedType,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type Relation,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type SequenceDiagram,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  sequenceOf,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type Step,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  trace,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type TracedExperiment,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type TracedRun,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  Tracer,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type TypeKind,
  /** @deprecated Import it from `@lockstep/patterns/lab`. */
  type TypeSpec,
} from './lab.ts'
export {
  /** @deprecated Filter `experiments` of `@lockstep/patterns/lab`. */
  creational,
} from './lab/experiments/creational.ts'
export {
  /** @deprecated Filter `experiments` of `@lockstep/patterns/lab`. */
  principles,
} from './lab/experiments/principles.ts'
export {
  /** @deprecated Filter `experiments` of `@lockstep/patterns/lab`. */
  procedures,
} from './lab/experiments/procedures.ts'
export {
  /** @deprecated Filter `experiments` of `@lockstep/patterns/lab`. */
  sharing,
} from './lab/experiments/sharing.ts'
export {
  /** @deprecated Filter `experiments` of `@lockstep/patterns/lab`. */
  states,
} from './lab/experiments/states.ts'
export {
  /** @deprecated Filter `experiments` of `@lockstep/patterns/lab`. */
  talking,
} from './lab/experiments/talking.ts'
export {
  /** @deprecated Filter `experiments` of `@lockstep/patterns/lab`. */
  wrapping,
} from './lab/experiments/wrapping.ts'
export {
  /** @deprecated This is an inner part without a stable interface. */
  refused,
  /** @deprecated This is an inner part without a stable interface. */
  rejected,
} from './lab/experiments/refused.ts'
export {
  /** @deprecated This is an inner part without a stable interface. */
  textOf,
} from './lab/text-of.ts'

/** @deprecated Use the options of `Expression`. */
export interface Scope {
  readonly root: BudgetedScope['root']
  readonly variables: BudgetedScope['variables']
  readonly access: BudgetedScope['access']
  readonly lenient: BudgetedScope['lenient']
  readonly budget?: Budget
}

/** @deprecated Use `Expression`. */
export function evaluateTree(tree: Tree, text: string, scope: Scope): unknown {
  return evaluate(tree, text, { ...scope, budget: scope.budget ?? new Budget() })
}
