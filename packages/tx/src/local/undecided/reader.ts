import type { AtOptions } from '../lock-wait.ts'

/** Whose statements are checked. */
export interface Reader {
  /** The ID of its branch. */
  readonly id: string | undefined
  /** Set for an AT branch, which repeats a statement after `row-locked`, and holds no lock meanwhile. */
  readonly at?: AtOptions | undefined
}

/** Another mode may use the rows that an AT branch of its own global transaction has changed. */
export function isOwnBranch({ id, at }: Reader, branch: string): boolean {
  if (at !== undefined || id?.includes('/') !== true) return branch === id
  return branch.startsWith(id.replace(/[^/]*$/, ''))
}
