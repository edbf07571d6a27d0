import type { Fact, Verdict } from '@lockstep/process'
import { clippedToFit } from '@lockstep/process/internal'
import { type ExecutionOptions, execute, type Lab, type Run, type Scenario } from '@lockstep/sim'
import { SubmissionError } from '../answer/submission-error.ts'
import type { Call, Program } from '../answer/program.ts'
import type { Goal } from '../card.ts'
import type { Report } from './report.ts'

/** A correct submission needs a few thousand steps. A run that hits these limits never quiesces. */
export const limits = { stepsMax: 40_000, rowsMax: 200_000 } as const satisfies ExecutionOptions

/** Stuck nodes only resend messages, whereas duelling proposers also keep writing. */
const livelockWritesMin = 100

/** A call with its step in a run. */
type CallAtStep = Call & { readonly step: number }

/** A run, with the submission's calls and log output. */
export interface ObservedRun {
  readonly run: Run
  readonly calls: readonly CallAtStep[]
  readonly output: readonly string[]
}

export async function examine(
  program: Program,
  lab: Lab,
  scenario: Scenario,
  stepsMax: number,
): Promise<ObservedRun> {
  const calls: CallAtStep[] = []
  const output: string[] = []
  const execution = execute(lab, scenario, {
    ...limits,
    stepsMax,
    keeping: { rows: 'all' },
    onStep: () => program.stepped(),
  })
  program.observer = {
    output,
    called: (call) => calls.push({ ...call, step: execution.steps }),
    nowMs: () => execution.now / 1_000,
  }
  try {
    await execution.advance()
  } finally {
    program.observer = undefined
  }
  return { run: execution.finish(), calls, output }
}

/** Whether a verdict fails the submission. Throws a `SubmissionError` if a checker gave up, which is not a pass either. */
export function isFailure(verdict: Verdict): verdict is Verdict & { readonly by: string } {
  if (verdict.is === 'unknown' && verdict.by !== 'liveness') {
    throw new SubmissionError({ say: 'undecided', text: clippedToFit(verdict.text, 500) })
  }
  return verdict.is !== 'holds'
}

export type Diagnosis = Pick<Report, 'result' | 'goal' | 'note' | 'why'>

/** Turns a call that misses a goal into a diagnosis. */
export function diagnosisOfCall(goals: readonly Goal[], call: Call): Diagnosis {
  const { goal, why, client: _client, ...note } = call
  const isSafety = goals.find(({ id }) => id === goal)?.is === 'safety'
  return {
    result: isSafety ? 'unsafe' : 'too-careful',
    ...(goal && { goal }),
    ...(why && { why }),
    note,
  }
}

/** Which goal a run misses, and which call is to blame. `undefined` if the run holds and no call is wrong. */
export function diagnose(
  goals: readonly Goal[],
  { run, calls }: ObservedRun,
): Diagnosis | undefined {
  const { verdict } = run
  const until = (verdict.is === 'violated' ? verdict.step : undefined) ?? run.steps
  const wrong = calls.filter(({ goal, step }) => goal !== undefined && step <= until)
  const diagnoses = wrong.map((call) => diagnosisOfCall(goals, call))
  const blamed = diagnoses.findLast(({ result }) => result === 'unsafe') ?? diagnoses[0]
  if (blamed !== undefined || !isFailure(verdict)) return blamed
  const { by } = verdict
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

/** Why a run made no progress, if its nodes kept working after the heal. */
export function stallOf({ trace, scenario, steps, verdict }: Run): Fact | undefined {
  let writes = 0
  let messages = 0
  for (let row = trace.length - 1; row >= 0; row--) {
    const { kind, at } = trace.event(row)
    if (at < scenario.healMs * 1_000) break
    if (kind === 'append') writes++
    if (kind === 'send') messages++
  }
  const hasHitLimit = steps >= limits.stepsMax || trace.length >= limits.rowsMax
  const isWaiting = verdict.is !== 'holds' && ['progress', 'liveness'].includes(verdict.by)
  if (isWaiting && scenario.nodes > 1 && writes >= livelockWritesMin)
    return { say: 'livelock', messages, writes }
  return hasHitLimit ? { say: 'restless', steps } : undefined
}

/** The reply that completed the contradiction which the checker found. */
function lastReply({ verdict, trace }: Run, calls: readonly CallAtStep[]): CallAtStep | undefined {
  if (verdict.is !== 'violated') return undefined
  const { operations: culprits = [], step: seenAt } = verdict
  // A systematic search reports the step of the reply.
  if (seenAt !== undefined)
    return calls.findLast(({ client, step }) => client !== undefined && step <= seenAt)
  for (let row = trace.length - 1; row >= 0; row--) {
    const { kind, value, node, cause } = trace.event(row)
    if (kind !== 'ok' || !culprits.includes(value) || cause < 0) continue
    const sendRow = trace.event(cause).cause
    const { step } = trace.event(sendRow < 0 ? cause : sendRow)
    return calls.findLast((call) => call.client === node && call.step <= step)
  }
  return undefined
}
