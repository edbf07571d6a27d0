import type { Words } from '@lockstep/sim'
import { en } from './words/en.ts'
import { zh } from './words/zh.ts'

/** What the lab says to people. */
export const words: Words = { en, zh }
