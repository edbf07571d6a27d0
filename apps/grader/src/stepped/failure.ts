import type { NodeId } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { clippedToFit } from '@lockstep/process/internal'
import { SubmissionError } from '../answer/submission-error.ts'
import type { Effect } from './protocol.ts'

/** The error that a program reports about itself. */
export function failureOf(node: NodeId, effect: Extract<Effect, { do: 'fail' }>): SubmissionError {
  const { code, handler, line } = effect
  const [text, detail] = [oneLine(effect.text), oneLine(effect.detail ?? '')]
  const problem =
    code === undefined ? { say: 'threw', message: text } : { say: `java-${code}`, text, detail }
  const fact =
    handler === undefined
      ? { say: 'failed-at', problem, node }
      : { say: 'failed-in', problem, node, handler: oneLine(handler) }
  return new SubmissionError(fact, line)
}

/** Applies an effect. If the simulator refuses it, the error names the effect's line. */
export function withLineOf(effect: Effect, apply: () => void): void {
  try {
    apply()
  } catch (error) {
    if (!('line' in effect) || effect.line === undefined) throw error
    throw new SubmissionError({ say: 'threw', message: oneLine(messageOf(error)) }, effect.line)
  }
}

function oneLine(text: string): string {
  return clippedToFit(text, 300).replaceAll(/\p{Cc}/gu, ' ')
}
