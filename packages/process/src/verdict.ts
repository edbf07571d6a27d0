import type { Fact } from './fact.ts'

/**
 * The result of a judge. `text` is one sentence for people that says what the judge examined, such
 * as 'Linearizable: 412 operations on 8 keys'. `fact` says the same as a code with fields, for other languages.
 */
export type Verdict =
  | { readonly is: 'holds'; readonly text: string; readonly fact?: Fact }
  | {
      readonly is: 'violated'
      /** The judge or the invariant that was violated. */
      readonly by: string
      readonly text: string
      readonly fact?: Fact
      /** The step of the run at which the violation was seen, if there is one. */
      readonly step?: number
      /** The ids of the operations that no order can explain together. */
      readonly operations?: readonly number[]
    }
  | { readonly is: 'unknown'; readonly by: string; readonly text: string; readonly fact?: Fact }
