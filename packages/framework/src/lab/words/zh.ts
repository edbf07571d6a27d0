import type { LessonWords } from '@lockstep/patterns/lab'
import { advice } from './zh/advice.ts'
import { caches } from './zh/caches.ts'
import { container } from './zh/container.ts'
import { dispatch } from './zh/dispatch.ts'
import { patterns } from './zh/patterns.ts'

/** The Chinese words of all experiments. */
export const zh: LessonWords = { ...container, ...advice, ...dispatch, ...caches, ...patterns }
