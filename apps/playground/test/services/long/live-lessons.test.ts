import { liveLessonCases, rest } from '../live-lesson-cases.ts'

liveLessonCases(rest)
