import type { Phrases } from '@lockstep/sim'
import { members } from './phrases/members.ts'
import { operations } from './phrases/operations.ts'
import { refusals } from './phrases/refusals.ts'
import { rules } from './phrases/rules.ts'
import { stage } from './phrases/views.ts'
import { verdicts } from './phrases/verdicts.ts'

/** What the code of the lab says in English, with its Chinese. */
export const phrases: Phrases = [
  ...stage,
  ...operations,
  ...verdicts,
  ...rules,
  ...refusals,
  ...members,
]
