/**
 * The exports of sub-paths that are no longer entry points. `package.json` maps those here, or to
 * `lab/deprecated.ts`.
 *
 * Deprecated aliases of a current sub-path are at the end of its own module instead, to avoid an import
 * cycle.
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
