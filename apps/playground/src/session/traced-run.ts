import type { TracedRun as Traced } from '@lockstep/patterns/lab'
import { refusal } from '@lockstep/process/internal'
import { verdictOf } from '../traced/verdict.ts'
import type { Run, Send } from './run.ts'

export interface TracedRunOptions {
  /** The id of the experiment. */
  readonly experiment: string
  readonly run: Traced
  readonly request: number
  readonly send: Send
}

/** A traced experiment on the page. It is complete when it is shown, and nothing can change it. */
export class TracedRun implements Run {
  constructor({ experiment, run, request, send }: TracedRunOptions) {
    const { diagram, pictures, lines, boxes, graphs } = run
    send({ type: 'traced', request, experiment, diagram, pictures, lines, boxes, graphs })
    const verdict = verdictOf(run)
    const steps = lines.length
    const judged = { verdict, verdicts: [verdict], traceHash: undefined, steps, end: 0, marks: {} }
    send({ type: 'judged', ...judged })
  }

  async handle(): Promise<void> {
    throw refusal(
      'nothing-open.traced',
      'A traced experiment cannot be changed. Open a simulated one first.',
    )
  }

  async end(): Promise<void> {}
}
