import type { Verdict } from '@lockstep/process'
import { type ExecutionOptions, execute, type Lab, type Run, type Scenario } from '@lockstep/sim'
import { Mistake } from '../answer/mistake.ts'
import type { Call, Program } from '../answer/program.ts'
import { clipped } from '../answer/shown.ts'
import type { Goal } from '../card.ts'
import type { Report } from './report.ts'

/** A right answer needs a few thousand steps. A run that reaches these limits does not come to rest. */
export const limits = { stepsMax: 40_000, rowsMax: 200_000 } as const satisfies ExecutionOptions

/** A call with its step in a run. */
type Placed = Call & { readonly step: number }

/** A run, with all that the answer did in it. */
export interface Examined {
  readonly run: Run
  readonly calls: readonly Placed[]
  readonly output: readonly string[]
}

export async function examine(program: Program, lab: Lab, scenario: Scenario): Promise<Examined> {
  const calls: Placed[] = []
  const output: string[] = []
  const execution = execute(lab, scenario, limits)
  program.observer = { output, called: (call) => calls.push({ ...call, step: execution.steps }) }
  try {
    await execution.advance()
  } finally {
    program.observer = undefined
  }
  return { run: execution.finish(), calls, output }
}

/** Whether a run counts against an answer. Throws a `Mistake` if a checker gave up: that is no pass either. */
export function isFailure(verdict: Verdict): verdict is Verdict & { readonly by: string } {
  if (verdict.is === 'unknown' && verdict.by !== 'liveness') {
    throw new Mistake({ say: 'undecided', text: clipped(verdict.text, 500) })
  }
  return verdict.is !== 'holds'
}

export type Diagnosis = Pick<Report, 'result' | 'goal' | 'note'>

/** What a call that misses a goal says about the answer. */
export function diagnosisOfCall(goals: readonly Goal[], call: Call): Diagnosis {
  const { goal, client: _client, ...note } = call
  const isSafety = goals.find(({ id }) => id === goal)?.is === 'safety'
  return { result: isSafety ? 'unsafe' : 'too-careful', ...(goal && { goal }), note }
}

/** Which goal a failing run misses, and which call is to blame. */
export function diagnose(goals: readonly Goal[], { run, calls }: Examined, by: string): Diagnosis {
  const { verdict } = run
  const until = (verdict.is === 'violated' ? verdict.step : undefined) ?? run.steps
  const wrong = calls.filter(({ goal, step }) => goal !== undefined && step <= until)
  const diagnoses = wrong.map((call) => diagnosisOfCall(goals, call))
  const blamed = diagnoses.findLast(({ result }) => result === 'unsafe') ?? diagnoses[0]
  if (blamed !== undefined) return blamed
  const isProgress = ['liveness', 'progress', 'availability', 'budget'].includes(by)
  const goal =
    goals.find((one) => one.by?.includes(by)) ??
    goals.find(({ is }) => is === (isProgress ? 'progress' : 'safety'))
  const { client: _client, ...note } = (isProgress ? undefined : lastReply(run, calls)) ?? {}
  return {
    result: (goal === undefined ? isProgress : goal.is === 'progress') ? 'no-progress' : 'unsafe',
    ...(goal && { goal: goal.id }),
    ...('fact' in note && { note }),
  }
}

/** The reply that completed the contradiction which the checker found. */
function lastReply({ verdict, trace }: Run, calls: readonly Placed[]): Placed | undefined {
  const culprits = (verdict.is === 'violated' ? verdict.operations : undefined) ?? []
  for (let row = trace.length - 1; row >= 0; row--) {
    const { kind, value, node, cause } = trace.event(row)
    if (kind !== 'ok' || !culprits.includes(value) || cause < 0) continue
    const sending = trace.event(cause).cause
    const { step } = trace.event(sending < 0 ? cause : sending)
    return calls.findLast((call) => call.client === node && call.step <= step)
  }
  return undefined
}
