/** What a transaction finds at the fence of a resource. */
export type FenceState =
  /** It has the fence's row lock. `highest` includes its own token. */
  | { readonly type: 'locked'; readonly highest: number }
  /** Its reads would miss what the last holder has committed. */
  | { readonly type: 'old-snapshot'; readonly isLost: boolean }
  /** It is an AT branch in PostgreSQL, and could not undo its change of the fence. */
  | { readonly type: 'not-enabled' }
