/** What a caller knows of one call when it has ended. */
interface CallEnd {
  /** Whether the service answered with success. */
  readonly isOk: boolean
  /** `missing` unless the answer has a vote that was signed for this call. */
  readonly vote: 'yes' | 'failed' | 'missing'
}

/** The decisions on which a transaction across services rests. A flaw of the lab replaces one of them. */
export interface ServiceRules {
  /**
   * What becomes of the parts of a call.
   *
   * - `count`: they end as the transaction does.
   * - `discard`: they are rolled back, and the transaction may go on, because the program sees the failure.
   * - `doom`: the whole transaction rolls back. Without a vote nobody knows what the service has done, and
   *   parts that no vote has named never commit. A success whose work has failed would look like a whole
   *   commit to the program.
   */
  afterCall(end: CallEnd): 'count' | 'discard' | 'doom'
  /**
   * Whether a service passes a scan of recovery on to a service that it calls. The coordinator knows only its
   * own resources, so nobody else would find the parts there. `via` are the services that have it already.
   */
  passesOn(next: string, via: readonly string[]): boolean
}

/** The correct rules. */
export const soundServiceRules: ServiceRules = {
  afterCall: ({ isOk, vote }) => {
    if (isOk) return vote === 'yes' ? 'count' : 'doom'
    return vote === 'missing' ? 'doom' : 'discard'
  },
  passesOn: (next, via) => !via.includes(next),
}
