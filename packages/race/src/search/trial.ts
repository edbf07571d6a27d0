import { type Failure, failuresOf, isFailed } from '../oracle/failures.ts'
import { outcomeOf } from '../oracle/observe.ts'
import type { Outcome } from '../oracle/outcome.ts'
import type { SerialOracle } from '../oracle/serial-oracle.ts'
import type { QueueFailure, RaceExcuse, RaceStep } from '../result.ts'
import type { Harness } from '../run/harness.ts'
import { lineOf } from '../file/request-line.ts'
import { isIndeterminate } from '../run/replies.ts'
import type { Run, RunOptions } from '../run/run.ts'
import type { Branch } from '../schedule/scheduler.ts'

/** What is wrong with a run. */
interface Problem {
  /** `wrong` data is the worst. With `failed-request` and `wrong-response` the data is right, and with `unclear` it may be. */
  readonly type: 'wrong' | 'failed-request' | 'wrong-response' | 'unclear'
  readonly outcome: Outcome
}

interface Assessment {
  readonly problem: Problem | undefined
  readonly excused: readonly RaceExcuse[]
}

const faultless: Assessment = { problem: undefined, excused: [] }

/** One run of a plan, with its judgement. */
export interface Trial extends Assessment {
  readonly taken: Branch
  readonly branches: readonly Branch[]
  readonly steps: readonly RaceStep[]
  readonly hasFollowedPlan: boolean
  readonly isExploratory: boolean
  /** It must run again, on one more replica. */
  readonly needsReplica: boolean
  readonly queueFailure: QueueFailure | undefined
  /** The line of a request, or the shape of a delivery, that did not end. */
  readonly stuck: string | undefined
  /** The line of a request that failed after the search had held it beyond its timeout. Such a run is not judged. */
  readonly timedOut: string | undefined
  /** Empty if a fault was injected. */
  readonly failures: readonly Failure[]
  /** The outcome was wrong until background work corrected it. */
  readonly isRepaired: boolean
  /** A restart erased the data with this statement, so that there was nothing to judge. */
  readonly wipedBy: string | undefined
}

export interface TrialOptions extends RunOptions {
  /** Whether a wrong outcome gets `settleMs` to become right. */
  readonly awaitsRepair: boolean
}

export function runTrial(
  harness: Harness,
  oracle: SerialOracle,
  options: TrialOptions,
): Promise<Trial> {
  const { settings } = harness
  return harness.run(options, async (run, hasEnded) => {
    const { scheduler, isExploratory, wipedBy, responses, queueFailure, needsReplica } = run
    const canJudge = hasEnded && queueFailure === undefined
    const steps =
      queueFailure?.type === 'endless-requeue' ? firstRoundsOf(run.steps) : [...run.steps]
    const found =
      canJudge && scheduler.taken.fault === undefined
        ? failuresOf({ steps, timing: harness.timing }, oracle, settings)
        : []
    const timeout = found.find(
      (one) => isFailed(one) && one.step === undefined && run.timedOut.includes(one.actor),
    )
    const timedOut = timeout && settings.requests.map(lineOf)[timeout.actor]
    const failures = timedOut === undefined ? found : []
    const first =
      canJudge && wipedBy === undefined && timedOut === undefined
        ? await assess(harness, oracle, run, failures)
        : faultless
    let last = first
    if (first.problem?.type === 'wrong' && options.awaitsRepair) {
      run.open()
      if ((await run.watch(settings.settleMs)).length > 0)
        last = await assess(harness, oracle, run, failures)
    }
    const unanswered = settings.requests.filter((_, index) => !responses.has(index))
    const unfinished = [...unanswered.map(lineOf), ...run.unfinishedJobs]
    return {
      ...last,
      taken: scheduler.taken,
      branches: scheduler.branches,
      hasFollowedPlan: scheduler.isComplete,
      stuck: hasEnded
        ? undefined
        : (unfinished.length > 0 ? unfinished : settings.requests.map(lineOf)).join(', '),
      isRepaired: first.problem?.type === 'wrong' && last.problem?.type !== 'wrong',
      steps,
      isExploratory,
      needsReplica,
      queueFailure,
      timedOut,
      failures,
      wipedBy,
    }
  })
}

/** The steps before a message's fourth delivery. */
function firstRoundsOf(steps: readonly RaceStep[]): readonly RaceStep[] {
  const texts = steps.map(
    (step) => step.type === 'statement' && step.isDelivery && step.statement.text,
  )
  const last = texts.findLast(Boolean)
  const deliveries = texts.flatMap((text, index) => (text === last ? [index] : []))
  return steps.slice(0, deliveries[3])
}

/** Names each request that failed although no fault struck it, by its status and its last statement. */
export function unexplainedErrorsOf({ steps }: Trial): readonly string[] {
  return steps.flatMap((step, index) => {
    if (step.type !== 'response' || !isIndeterminate(step.response)) return []
    const own = steps.slice(0, index).filter(({ actor }) => actor === step.actor)
    const statements = own.filter((one) => one.type === 'statement')
    const isDelayed = own.some(({ type }) => type === 'pause' || type === 'expire')
    if (
      isDelayed ||
      statements.some(({ fault, reply }) => fault !== undefined || reply.type === 'error')
    )
      return []
    return [`${step.response.status} ${statements.at(-1)?.statement.shape}`]
  })
}

async function assess(
  harness: Harness,
  oracle: SerialOracle,
  run: Run,
  failures: readonly Failure[],
): Promise<Assessment> {
  const { invariant, after: requests, tolerate } = harness.settings
  const after = await harness.after(run)
  const unanswered = requests.find((_, index) => after[index]?.status === 0)
  if (unanswered !== undefined) {
    harness.doubt('stuck', lineOf(unanswered))
    return faultless
  }
  const failsAfterwards = after.some(
    ({ status }, index) =>
      status >= 500 &&
      !tolerate.includes(status) &&
      oracle.outcomes.every((serial) => serial.after[index]?.status !== status),
  )
  const hasFailed =
    failures.some(isFailed) || (failsAfterwards && run.scheduler.taken.fault === undefined)
  const failed = failures.flatMap(({ actor, type, response }) =>
    response && (type === 'failed' || type === 'tolerated') ? [actor] : [],
  )
  const read = async (): Promise<Outcome> => ({
    ...(await outcomeOf(harness, run, after)),
    failed: new Set(failed),
  })
  if (invariant === undefined) {
    const outcome = await read()
    const { isWrong, hasWrongData, unclear, unclearTables, excused } = oracle.judge(outcome)
    const types = [
      hasWrongData && 'wrong',
      isWrong && 'wrong-response',
      hasFailed && 'failed-request',
      unclear.length + unclearTables.length > 0 && 'unclear',
    ] as const
    const type = types.find((one) => one !== false)
    return { problem: type && { type, outcome }, excused: isWrong ? [] : excused }
  }
  const holds = await harness.deployment.stores.holds(
    invariant,
    after.map(({ body }) => body),
  )
  if (holds === undefined) harness.doubt('invariant-unknown', invariant)
  if (holds !== false && !hasFailed) return faultless
  return {
    problem: { type: holds === false ? 'wrong' : 'failed-request', outcome: await read() },
    excused: [],
  }
}

/** Whether its replica only counted as crashed, and was not killed. */
export function isCrashSpared({ taken, steps }: Trial): boolean {
  return taken.fault === 'crash' && steps.every(({ type }) => type !== 'restart')
}
