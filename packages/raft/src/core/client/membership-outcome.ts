import type { Milliseconds } from '@lockstep/process'
import type { ChangeRefusalCode, Configuration } from '../configuration.ts'
import { type Answer, type FailureCode, failureOf, type Outcome } from './outcome.ts'

/** How a change of the membership ended. The value is the committed configuration. */
export type MembershipOutcome = Outcome<Configuration, FailureCode | ChangeRefusalCode>

/** How a change ended, by the cluster's answer. */
export function membershipOutcome(answer: Answer): MembershipOutcome {
  const { result, maybe } = answer
  if (result?.type === 'changed') return { type: 'ok', value: result.configuration }
  if (maybe) {
    const text =
      'no answer says whether the members changed, or may still: ask who they are before it is asked again'
    return { type: 'unknown', code: 'timeout', text }
  }
  if (result?.type === 'change-refused') {
    return { type: 'failed', code: result.code, text: `nothing was done: ${result.text}` }
  }
  return failureOf(answer)
}

/**
 * The longest time after which a refusal passes by itself; 0 if it does not. A living voter is
 * heard within an election timeout once there is a link to it.
 */
export function passesIn(code: string): Milliseconds {
  if (code === 'unreachable-quorum') return 5_000
  const isPassing = ['change-under-way', 'own-term-not-committed', 'not-caught-up'].includes(code)
  return isPassing ? Number.POSITIVE_INFINITY : 0
}
