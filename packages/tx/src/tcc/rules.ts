import type { Fence } from './fence.ts'

/**
 * What a participant does with a request:
 *
 * - `run`: run the business code;
 * - `repeat`: give the same response as before, and run nothing;
 * - `refuse`: run nothing, and say so.
 */
type Handling = 'run' | 'repeat' | 'refuse'

/**
 * The decisions on which try, confirm and cancel rest. Messages can be duplicated, delayed and reordered. A
 * flaw of the lab replaces one of these functions.
 *
 * A cancel can overtake its own try. Nothing would release what such a late try reserves (suspension), so the
 * cancel leaves a fence that refuses the try.
 */
export interface TccRules {
  /** `number` counts the tries of this branch from 1. */
  onTry(fence: Fence, number: number): Handling
  /** A confirm never follows a cancel, and never comes without a try. */
  onConfirm(fence: Fence): Handling
  /** A cancel without a try (an empty rollback) runs too: it has no calls to undo, and leaves the fence. */
  onCancel(fence: Fence): Handling
}

/** The correct rules. */
export const soundTccRules: TccRules = {
  onTry: ({ state, calls }, number) => {
    if (state !== 'trying' || number > calls.length + 1) return 'refuse'
    return number === calls.length + 1 ? 'run' : 'repeat'
  },
  onConfirm: ({ state, calls }) => {
    if (state === 'confirmed') return 'repeat'
    return state === 'trying' && calls.length > 0 ? 'run' : 'refuse'
  },
  onCancel: ({ state }) => {
    if (state === 'cancelled') return 'repeat'
    return state === 'trying' ? 'run' : 'refuse'
  },
}
