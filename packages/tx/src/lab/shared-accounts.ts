/** One mode's view of the other modes that share its accounts. */
export interface OtherModes {
  readonly exist: boolean
  /** The sum of their committed changes of an account. */
  movedIn(account: number): number
  /** Whether they keep this mode from changing an account, by a row lock or a global lock. */
  lock(account: number): boolean
}

/** For a mode with accounts of its own. */
export const noOtherModes: OtherModes = { exist: false, movedIn: () => 0, lock: () => false }
