import {
  ExploreError,
  explore,
  type Lab,
  platformTurn,
  type Run,
  run,
  type Scenario,
  shrink,
} from '@lockstep/sim'
import { SubmissionError } from '../answer/submission-error.ts'
import { Program } from '../answer/program.ts'
import type { Challenge, Trial } from '../challenge.ts'
import { sayNote } from '../sentences.ts'
import { diagnose, type ObservedRun, examine, limits, stallOf } from './examine.ts'
import { causeOf } from './cause.ts'
import { clusterStateOf } from './cluster-state.ts'
import { withoutNeedless } from './reduction.ts'
import { record } from './recording.ts'
import type { Progress, Report } from './report.ts'

/** Kept low, because the user waits for these runs. */
const shrinkRunsMax = 80
const reductionRunsMax = 120
const briefTimeoutMs = 300
const briefQuietMs = 700
const idleRunMs = 20
const briefStepsMax = 10_000

export type Outcome = Omit<Report, 'tried'>

/** Runs a submission in its challenge's lab, and turns runs into report outcomes. */
export class Runner {
  /** Whether any run gave a checker or an invariant something to check. */
  hasChecked = false
  readonly #challenge: Challenge
  readonly #program: Program
  readonly #onProgress: (progress: Progress) => void
  readonly #verdictOnly = {
    ...limits,
    keeping: { rows: 'none', hash: 'none' },
    turn: platformTurn(),
    onStep: () => this.#program.stepped(),
  } as const

  constructor(challenge: Challenge, program: Program, onProgress: (progress: Progress) => void) {
    this.#challenge = challenge
    this.#program = program
    this.#onProgress = onProgress
  }

  /** A run that keeps only its verdict. */
  async run(scenario: Scenario): Promise<Run> {
    return this.#trackChecked(await run(this.#lab({ scenario }), scenario, this.#verdictOnly))
  }

  /** A run that keeps its trace. Most of a long quiet period is left out if the run holds without it. */
  async screened(scenario: Scenario, stepsMax: number = limits.stepsMax): Promise<Run> {
    const options = { ...this.#verdictOnly, stepsMax, keeping: { hash: 'none' } } as const
    const lab = this.#lab({ scenario })
    const brief =
      scenario.quietMs > 3 * briefQuietMs &&
      (await run(lab, { ...scenario, quietMs: briefQuietMs }, options))
    const isEnough =
      brief !== false && (brief.verdict.is === 'holds' || this.#program.mistake !== undefined)
    return this.#trackChecked(
      isEnough ? brief : await run(this.#lab({ scenario }), scenario, options),
    )
  }

  async examine(trial: Trial, stepsMax: number = limits.stepsMax): Promise<ObservedRun> {
    const examined = await examine(this.#program, this.#lab(trial), trial.scenario, stepsMax)
    this.#trackChecked(examined.run)
    return examined
  }

  /** Searches breadth first. The bound is in rounds, not time, so every machine gets the same result. */
  async search(roundsMax: number): Promise<{ states: number; scenario: Scenario | undefined }> {
    this.#onProgress({ stage: 'search', done: 0, of: 1 })
    try {
      const { states, counterexample } = await explore(this.#challenge.labOf(this.#program), {
        roundsMax,
        timeoutMs: Number.POSITIVE_INFINITY,
        memoryBytesMax: Number.MAX_SAFE_INTEGER,
        onProgress: () => this.#onProgress({ stage: 'search', done: 0, of: 1 }),
      })
      return { states, scenario: counterexample?.scenario }
    } catch (error) {
      // Nodes that never stop sending cannot be searched in rounds. The report then counts no states.
      if (error instanceof ExploreError && error.code === 'bad-search') {
        return { states: 0, scenario: undefined }
      }
      throw error
    }
  }

  async shrunk(scenario: Scenario): Promise<Scenario> {
    this.#onProgress({ stage: 'shrinking', done: 0, of: shrinkRunsMax })
    const shrunk = await shrink(this.#lab({ scenario }), scenario, {
      ...this.#verdictOnly,
      runsMax: shrinkRunsMax,
      // A single-node counterexample is not instructive, and with less time to recover every submission
      // fails.
      isAllowed: ({ nodes, quietMs }) => nodes === scenario.nodes && quietMs === scenario.quietMs,
      onRun: (done) => this.#onProgress({ stage: 'shrinking', done, of: shrinkRunsMax }),
    })
    if (shrunk === undefined) return scenario
    return (await this.failsSolution(shrunk.scenario)) ? scenario : shrunk.scenario
  }

  /** Leaves out the operations and faults of a trial that its violation of safety does not need. */
  async reduced(trial: Trial): Promise<Trial> {
    const examined = await this.examine(trial)
    const { verdict } = examined.run
    if (verdict.is !== 'violated' || diagnose(this.#challenge.goals, examined)?.result !== 'unsafe')
      return trial
    let done = 0
    const small = await withoutNeedless(trial.scenario, reductionRunsMax, async (scenario) => {
      this.#onProgress({ stage: 'shrinking', done: ++done, of: reductionRunsMax })
      const other = await this.#verdictOf({ ...trial, scenario })
      return other.is === 'violated' && other.by === verdict.by
    })
    return (await this.failsSolution(small)) ? trial : { ...trial, scenario: small }
  }

  async failsSolution(scenario: Scenario): Promise<boolean> {
    const solution = new Program(this.#challenge.solution)
    const lab = this.#challenge.labOf(solution)
    if (lab.name !== scenario.lab) return false
    const { verdict } = await run(lab, scenario, this.#verdictOnly)
    return verdict.is !== 'holds' || solution.mistake !== undefined
  }

  /** Runs a failing trial again, to find the call that went wrong and to record it. */
  async explainFailure(trial: Trial): Promise<Outcome> {
    const examined = await this.examine(trial)
    const { run: failing, output } = examined
    const { verdict } = failing
    if (this.#program.mistake !== undefined) {
      const shown = verdict.is === 'violated' && (await this.#record(trial, failing))
      return { result: 'error', output, ...shown }
    }
    const diagnosis = diagnose(this.#challenge.goals, examined)
    if (diagnosis === undefined) throw new SubmissionError({ say: 'not-deterministic' })
    const stall = diagnosis.result === 'no-progress' ? stallOf(failing) : undefined
    const hasCause = diagnosis.result === 'unsafe' && this.#challenge.isProtocol === true
    const passes = async (scenario: Scenario): Promise<boolean> =>
      (await this.#verdictOf({ ...trial, scenario })).is === 'holds'
    const cause = hasCause ? await causeOf(examined, passes) : undefined
    const { faults } = failing.scenario
    const isStoryTrue =
      trial.why !== undefined &&
      diagnosis.result === 'unsafe' &&
      diagnosis.why === undefined &&
      (faults.length === 0 || (await passes({ ...failing.scenario, faults: [] })))
    return {
      ...diagnosis,
      ...cause,
      ...(hasCause && { state: clusterStateOf(failing, diagnosis.note) }),
      ...(isStoryTrue && { why: trial.why }),
      ...(stall && { note: { fact: stall } }),
      ...(verdict.is === 'violated' && { verdict: withoutAssertion(verdict) }),
      ...(verdict.is === 'unknown' && stall === undefined && { verdict }),
      ...(await (stall === undefined && verdict.is !== 'unknown'
        ? this.#record(trial, failing)
        : this.#recordPrefix(trial))),
      output,
    }
  }

  /** The outcome for a passing submission, with a recording of this trial. */
  async passed(trial: Trial): Promise<Outcome> {
    const { run: first, output } = await this.examine(trial)
    const { run: second } = await this.examine(trial)
    const fingerprintOf = (one: Run): string => JSON.stringify([one.traceHash, one.history])
    if (fingerprintOf(first) !== fingerprintOf(second))
      throw new SubmissionError({ say: 'not-deterministic' })
    return { result: 'passed', output, ...(await this.#record(trial, first)) }
  }

  /** Records the start of an endless run, with shorter client timeouts or else without operations. */
  async #recordPrefix(trial: Trial): Promise<Pick<Outcome, 'recording'>> {
    const { scenario } = trial
    const work = { ...scenario.work, timeoutMs: Math.min(scenario.work.timeoutMs, briefTimeoutMs) }
    const idle = { work: { script: [], timeoutMs: idleRunMs }, faults: [], healMs: idleRunMs }
    for (const shorter of [{ work }, idle]) {
      const brief = { ...trial, scenario: { ...scenario, ...shorter, quietMs: 0 } }
      const { run: first } = await this.examine(brief, briefStepsMax)
      if (first.steps < briefStepsMax) return this.#record(brief, first)
    }
    return {}
  }

  async #record(trial: Trial, { steps }: Run): Promise<Pick<Outcome, 'recording'>> {
    if (steps >= limits.stepsMax) return {}
    const { scenario, cast, windowMs } = trial
    const recording = await record(this.#lab(trial), scenario)
    return { recording: { ...recording, ...(cast && { cast }), ...(windowMs && { windowMs }) } }
  }

  /** The verdict of a run that only helps to explain a failure. An error in it must not replace that failure. */
  async #verdictOf(trial: Trial): Promise<Run['verdict']> {
    const { verdict } = await run(this.#lab(trial), trial.scenario, this.#verdictOnly)
    if (this.#program.mistake === undefined) return verdict
    this.#program.mistake = undefined
    return { is: 'unknown', by: 'error', text: 'The code threw' }
  }

  #trackChecked(ended: Run): Run {
    this.hasChecked ||= !ended.verdicts.some(({ fact }) => fact?.say === 'nothing-judged')
    return ended
  }

  #lab({ demands = [] }: Trial): Lab {
    const lab = this.#challenge.labOf(this.#program)
    return { ...lab, demands: [...(lab.demands ?? []), ...demands] }
  }
}

/** Hides a library assertion, which would mean nothing to the rule's author. */
function withoutAssertion(verdict: Run['verdict'] & { is: 'violated' }): Run['verdict'] {
  if (verdict.by !== 'no process throws') return verdict
  const fact = { say: 'node-stopped' }
  return { ...verdict, fact, text: sayNote(fact, 'en') }
}
