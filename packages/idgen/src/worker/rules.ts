import type { Milliseconds } from '@lockstep/process'

/** The lease decisions that a flaw can replace. */
export interface LeaseRules {
  /** Returns the end of a lease of `forMs`, in `elapsed` time of the holder's own clock. */
  heldUntil(sentAtMs: Milliseconds, receivedAtMs: Milliseconds, forMs: Milliseconds): Milliseconds
  /** Returns the new expiry of a lease when the store reports that the id belongs to another holder. */
  heldAfterLoss(heldUntilMs: Milliseconds): Milliseconds
}

/** The assumed bound on the relative drift of two clocks. */
const driftShare = 0.1

/** The correct rules. */
export const soundLease: LeaseRules = {
  // The store counts from the grant, which follows the request, so the lease expires later there.
  heldUntil: (sentAtMs, _receivedAtMs, forMs) => sentAtMs + forMs * (1 - driftShare),
  heldAfterLoss: () => Number.NEGATIVE_INFINITY,
}

/** A named, deliberate bug in one lease rule. */
export interface LeaseFlaw {
  readonly name: string
  /** One sentence that says what is wrong. */
  readonly text: string
  readonly breaks: Partial<LeaseRules>
}

/** One flaw for each rule. They prove that the checkers and the properties can fail. */
export const leaseFlaws: readonly LeaseFlaw[] = [
  {
    name: 'lease-from-answer',
    text: 'Counts a lease from the arrival of the response, although the lease store has counted since the request.',
    breaks: { heldUntil: (_sentAtMs, receivedAtMs, forMs) => receivedAtMs + forMs },
  },
  {
    name: 'lease-loss-ignored',
    text: 'Keeps its worker id although the lease store says that it belongs to another holder.',
    breaks: { heldAfterLoss: () => Number.POSITIVE_INFINITY },
  },
]
