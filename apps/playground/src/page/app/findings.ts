import { type Finding, findingsOf } from '../run/findings.ts'
import type { Model } from './model.ts'

/** The current run's violations, earliest first. */
export function findingsIn({ run, recording }: Model): readonly Finding[] {
  const shown = run()
  return shown === undefined ? [] : findingsOf(shown, recording.judged()?.verdicts ?? [])
}
