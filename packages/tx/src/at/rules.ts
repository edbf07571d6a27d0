import type { Image, RowChange } from './row-change.ts'

/** The decisions on which the isolation of undone changes rests. A flaw of the lab replaces one. */
export interface AtRules {
  /**
   * What a rollback does with a row whose current image is `now`.
   *
   * `refuse`: another writer has changed the same data since, without a global lock. This is a dirty write.
   * To restore the old image would destroy it.
   */
  undo(change: RowChange, now: Image): 'restore' | 'keep' | 'refuse'
}

/** The correct rules. */
export const soundAtRules: AtRules = {
  undo: ({ before, after, isInexact = false }, now) => {
    if (isInexact && now === after) return 'restore'
    if (before === after || now === before) return 'keep'
    return now === after ? 'restore' : 'refuse'
  },
}

/** The rules after an operator has decided what happens to the rows with a dirty write. */
export function resolvingRules(dirtyRows: 'keep' | 'restore'): AtRules {
  return {
    undo: (change, now) => {
      const action = soundAtRules.undo(change, now)
      return action === 'refuse' ? dirtyRows : action
    },
  }
}
