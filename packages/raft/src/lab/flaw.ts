import type { Rules } from '../core/rules.ts'
import type { StoreOptions } from '../store/config.ts'
import type { StoreContext, StoreNode } from '../store/node.ts'

/**
 * A deliberate mistake, which shows that the judges find such a mistake. A flaw replaces a rule of
 * the paper, or it breaks a promise on which the node relies. It breaks that promise from outside,
 * so no protocol code knows of flaws.
 */
export interface RaftFlaw {
  readonly name: string
  /** One sentence: which rule is broken, and where that rule is written. */
  readonly text: string
  /** Replaces these decisions. All others stay. */
  readonly rules?: Partial<Rules>
  /** Breaks a node that was just built, or the world of that node. */
  readonly spoils?: (node: StoreNode, world: StoreContext) => void
  /** Starts every node with these options. */
  readonly options?: Partial<StoreOptions>
}
