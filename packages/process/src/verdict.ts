import type { Fact } from './fact.ts'

/**
 * A checker's result. `text` is a one-sentence summary, such as 'Linearizable: 412 operations on 8 keys', and
 * `fact` is its translatable form.
 */
export type Verdict =
  | { readonly is: 'holds'; readonly text: string; readonly fact?: Fact }
  | {
      readonly is: 'violated'
      /** The checker or invariant that failed. */
      readonly by: string
      readonly text: string
      readonly fact?: Fact
      /** The step of the run at which the violation was seen, if there is one. */
      readonly step?: number
      /** The ids of the operations that no order can explain together. */
      readonly operations?: readonly number[]
    }
  | { readonly is: 'unknown'; readonly by: string; readonly text: string; readonly fact?: Fact }
