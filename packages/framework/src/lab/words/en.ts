import type { LessonWords } from '@lockstep/patterns/lab'
import { advice } from './en/advice.ts'
import { caches } from './en/caches.ts'
import { container } from './en/container.ts'
import { dispatch } from './en/dispatch.ts'
import { patterns } from './en/patterns.ts'

/** The English words of all experiments. */
export const en: LessonWords = { ...container, ...advice, ...dispatch, ...caches, ...patterns }
