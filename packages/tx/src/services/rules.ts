/** The outcome of one call, as its caller sees it. */
interface CallOutcome {
  /** Whether the service responded with success. */
  readonly isOk: boolean
  /** `missing` unless the response has a vote that was signed for this call. */
  readonly vote: 'yes' | 'failed' | 'missing'
}

/** The decisions on which a transaction across services rests. A flaw of the lab replaces one of them. */
export interface ServiceRules {
  /**
   * What becomes of the branches of a call.
   *
   * - `accept`: they share the transaction's outcome.
   * - `discard`: they are rolled back, and the transaction may continue, because the application sees the
   *   failure.
   * - `rollback-only`: the transaction can no longer commit. Without a vote nobody knows what the service has
   *   done, and branches that no vote has named never commit. A success whose work has failed would look like
   *   a whole commit to the application.
   */
  afterCall(end: CallOutcome): 'accept' | 'discard' | 'rollback-only'
  /**
   * Whether a service forwards a recovery scan to a service that it calls. The coordinator knows only its own
   * resources, so nobody else would find the branches there. `via` are the services that have it already.
   */
  forwardsScan(next: string, via: readonly string[]): boolean
}

/** The correct rules. */
export const soundServiceRules: ServiceRules = {
  afterCall: ({ isOk, vote }) => {
    if (isOk) return vote === 'yes' ? 'accept' : 'rollback-only'
    return vote === 'missing' ? 'rollback-only' : 'discard'
  },
  forwardsScan: (next, via) => !via.includes(next),
}
