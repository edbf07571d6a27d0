import type { TraceEvent } from '@lockstep/process'
import { labFor } from '../lab/lab-for.ts'
import type { Lab } from '../lab/lab.ts'
import { run } from '../run.ts'
import type { Scenario } from '../scenario.ts'
import type { Trace } from '../trace.ts'

/** A step of a run, described in English. */
export interface ToldStep {
  /** Milliseconds since the run began. */
  readonly at: number
  readonly text: string
}

/** Runs a scenario, and describes each step in a sentence. */
export async function toldSteps<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: Scenario<Config, Op>,
): Promise<readonly ToldStep[]> {
  const result = await run(lab, scenario, { keeping: { rows: 'all' } })
  const { views } = labFor(lab, result.scenario)
  return stepsOf(result.trace).map((step) => ({
    at: (step[0]?.at ?? 0) / 1000,
    text: views.tell(step),
  }))
}

/** The events of a trace with their data, grouped by step. */
export function stepsOf(trace: Trace): readonly (readonly TraceEvent[])[] {
  const steps: TraceEvent[][] = []
  for (const event of trace.events()) {
    const step = steps.at(-1)
    const isSame = step?.[0]?.step === event.step && step[0].at === event.at
    if (step !== undefined && isSame) step.push(withMessage(trace, event))
    else steps.push([withMessage(trace, event)])
  }
  return steps
}

/** Attaches the message to a delivery event. The trace stores it only with the send. */
function withMessage(trace: Trace, event: TraceEvent): TraceEvent {
  if (event.kind !== 'deliver' || event.cause < 0) return event
  return { ...event, data: trace.event(event.cause).data }
}
