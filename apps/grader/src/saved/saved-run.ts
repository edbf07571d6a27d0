/** A failing run as a file. It has only what the page draws, and names no program. */
import * as v from 'valibot'
import type { Recording } from '../grading/recording.ts'
import { recordingSchema, reportSchema } from '../grading/report-schema.ts'
import type { Report } from '../grading/report.ts'

/** A recorded run with its diagnosis. */
export interface SavedRun extends Pick<Report, 'verdict' | 'note' | 'why' | 'state' | 'output'> {
  readonly title: string
  readonly recording: Recording
  /** Whether the run was too long, so that only the messages near its evidence were kept. */
  readonly isExcerpt?: boolean
}

const format = 'lockstep-run-1'
export const savedRunLengthMax: number = 64 << 20

const savedRun = v.object({
  ...v.pick(reportSchema, ['verdict', 'note', 'why', 'state', 'output']).entries,
  format: v.literal(format),
  title: v.pipe(v.string(), v.maxLength(200)),
  recording: recordingSchema,
  isExcerpt: v.exactOptional(v.boolean()),
})

/** Serializes a run. Returns `undefined` if it exceeds the page's limits. */
export function savedRunText(run: SavedRun): string | undefined {
  const text = JSON.stringify({ format, ...run })
  return readSavedRun(text) === undefined ? undefined : text
}

/** Parses and validates an untrusted file. Returns `undefined` if it is not a saved run. */
export function readSavedRun(text: string): SavedRun | undefined {
  if (text.length > savedRunLengthMax) return undefined
  try {
    return v.parse(savedRun, JSON.parse(text), { abortEarly: true }) as SavedRun
  } catch {
    // Invalid JSON, a schema violation, or a stack overflow.
    return undefined
  }
}
