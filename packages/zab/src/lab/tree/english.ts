import { Speaker } from '@lockstep/sim'
import { sentences } from './words/en/sentences.ts'

/** Puts the lab's facts into English. */
export const english: Speaker = new Speaker({ sentences })
