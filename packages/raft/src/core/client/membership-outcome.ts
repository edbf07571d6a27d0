import type { Milliseconds } from '@lockstep/process'
import type { ChangeRefusalCode, Configuration } from '../configuration.ts'
import { type CallResult, type FailureCode, failureOf, type Outcome } from './outcome.ts'

/** The outcome of a membership change. The value is the committed configuration. */
export type MembershipOutcome = Outcome<Configuration, FailureCode | ChangeRefusalCode>

/** Converts the cluster's response to an outcome. */
export function membershipOutcome(response: CallResult): MembershipOutcome {
  const { result, maybeProposed } = response
  if (result?.type === 'changed') return { type: 'ok', value: result.configuration }
  if (maybeProposed) {
    const text =
      'the membership may have changed, or may still change: list the members before you retry'
    return { type: 'unknown', code: 'timeout', text }
  }
  if (result?.type === 'change-refused') {
    return { type: 'failed', code: result.code, text: `nothing was done: ${result.text}` }
  }
  return failureOf(response)
}

/**
 * How long a rejection is worth retrying; 0 if it is permanent. A live voter responds within an election
 * timeout once it is connected.
 */
export function retryWindowOf(code: string): Milliseconds {
  if (code === 'unreachable-quorum') return 5_000
  const isTransient = ['change-under-way', 'own-term-not-committed', 'not-caught-up'].includes(code)
  return isTransient ? Number.POSITIVE_INFINITY : 0
}
