import type { Fact } from '@lockstep/process'
import { Speaker } from '@lockstep/sim'
import { sentences } from './words/en/sentences.ts'

const english = new Speaker({ sentences })

/** A fact with its English sentence, as verdicts and violations carry it. */
export function stated(fact: Fact): { readonly text: string; readonly fact: Fact } {
  return english.stated(fact)
}
