/** A failing run as a file. It has only what the page draws, and names no program. */
import * as v from 'valibot'
import type { Recording } from '../grading/recording.ts'
import { recordingSchema, reportSchema } from '../grading/report-schema.ts'
import type { Report } from '../grading/report.ts'

/** A run with what its report says of it. */
export interface SavedRun extends Pick<Report, 'verdict' | 'note' | 'why' | 'output'> {
  readonly title: string
  readonly recording: Recording
  /** Whether the run was too long, so that only the stretches around its evidence have their messages. */
  readonly isExcerpt?: boolean
}

const format = 'lockstep-run-1'
export const savedRunLengthMax: number = 64 << 20

const savedRun = v.object({
  ...v.pick(reportSchema, ['verdict', 'note', 'why', 'output']).entries,
  format: v.literal(format),
  title: v.pipe(v.string(), v.maxLength(200)),
  recording: recordingSchema,
  isExcerpt: v.exactOptional(v.boolean()),
})

/** The text of the file, or `undefined` if the run is larger than the page accepts. */
export function savedRunText(run: SavedRun): string | undefined {
  const text = JSON.stringify({ format, ...run })
  return readSavedRun(text) === undefined ? undefined : text
}

/** Reads a file from anywhere. `undefined` if it is no saved run. */
export function readSavedRun(text: string): SavedRun | undefined {
  if (text.length > savedRunLengthMax) return undefined
  try {
    return v.parse(savedRun, JSON.parse(text), { abortEarly: true }) as SavedRun
  } catch {
    // It is no JSON, breaks the schema, or is too deep for the stack.
    return undefined
  }
}
