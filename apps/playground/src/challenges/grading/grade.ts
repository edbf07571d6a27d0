import { type Lab, platformTurn, type Run, run, type Scenario, shrink } from '@lockstep/sim'
import { Mistake } from '../answer/mistake.ts'
import { Program } from '../answer/program.ts'
import type { Challenge, Runs, Trial } from '../challenge.ts'
import { type Diagnosis, diagnose, diagnosisOfCall, examine, isFailure, limits } from './examine.ts'
import { record } from './recording.ts'
import type { Progress, Report } from './report.ts'

/** People wait for these runs. */
const shrinkRunsMax = 80
/** How many seeds may turn an unsafe input into a run that can be watched. */
const illustratingSeedsMax = 20

type Outcome = Omit<Report, 'tried'>

/**
 * Grades an answer: stored scenarios first, then the table of inputs, then the seeds from `firstSeed` on. An unsafe
 * answer is reported as that, also if it first failed for being too careful. `onProgress` is called after every run.
 */
export async function grade(
  challenge: Challenge,
  program: Program,
  firstSeed: number,
  onProgress: (progress: Progress) => void = () => {},
): Promise<Report> {
  const grading = new Grading(challenge, program, firstSeed, onProgress)
  let outcome: Outcome = { result: 'error', output: [] }
  try {
    outcome = await grading.outcome()
  } catch (error) {
    program.report(error)
  }
  const { mistake } = program
  if (mistake === undefined) return { ...outcome, tried: grading.tried }
  const { recording, output } = outcome
  const shown = outcome.result === 'error' && recording !== undefined && { recording }
  return { result: 'error', tried: grading.tried, note: mistake, output, ...shown }
}

class Grading {
  readonly tried: { -readonly [Part in keyof Report['tried']]: number }
  readonly #challenge: Challenge
  readonly #program: Program
  readonly #onProgress: (progress: Progress) => void
  readonly #quick = {
    ...limits,
    keeping: { rows: 'none', hash: 'none' },
    turn: platformTurn(),
  } as const

  constructor(
    challenge: Challenge,
    program: Program,
    firstSeed: number,
    onProgress: (progress: Progress) => void,
  ) {
    this.tried = { scenarios: 0, inputs: 0, seeds: 0, firstSeed }
    this.#challenge = challenge
    this.#program = program
    this.#onProgress = onProgress
  }

  async outcome(): Promise<Outcome> {
    const runs = this.#challenge.runsOf(this.#program)
    const stored = await this.#stored(runs)
    if (stored?.isFinal === true) return this.#lesson(stored.trial)
    const input = this.#table()
    if (this.#program.mistake !== undefined) return { result: 'error', output: [] }
    if (input?.result === 'unsafe') {
      const shown = await this.#seeded(runs, Math.min(runs.seeds, illustratingSeedsMax))
      return shown?.result === 'unsafe' ? shown : { ...input, output: [] }
    }
    if (stored !== undefined) return this.#lesson(stored.trial)
    if (input !== undefined) return { ...input, output: [] }
    return (await this.#seeded(runs, runs.seeds)) ?? this.#passed(runs)
  }

  /** The first trial that shows an unsafe answer or a mistake, or else the first one that fails. */
  async #stored({ trials }: Runs): Promise<{ trial: Trial; isFinal: boolean } | undefined> {
    let failed: Trial | undefined
    for (const trial of trials) {
      const examined = await examine(this.#program, this.#lab(trial), trial.scenario)
      this.#onProgress({ stage: 'scenarios', done: ++this.tried.scenarios, of: trials.length })
      const { verdict } = examined.run
      if (this.#program.mistake !== undefined) return { trial, isFinal: true }
      if (!isFailure(verdict)) continue
      const { result } = diagnose(this.#challenge.goals, examined, verdict.by)
      if (result === 'unsafe' || verdict.is === 'unknown') return { trial, isFinal: true }
      failed ??= trial
      // The table tells sooner than further runs whether a rule is also unsafe.
      if (result === 'too-careful') break
    }
    return failed && { trial: failed, isFinal: false }
  }

  #table(): Diagnosis | undefined {
    const calls = this.#challenge.callsOf(this.#program)
    this.tried.inputs = calls.length
    this.#onProgress({ stage: 'inputs', done: calls.length, of: calls.length })
    const wrong = calls
      .filter(({ goal }) => goal !== undefined)
      .map((call) => diagnosisOfCall(this.#challenge.goals, call))
    return wrong.find(({ result }) => result === 'unsafe') ?? wrong[0]
  }

  async #seeded({ seeded }: Runs, count: number): Promise<Outcome | undefined> {
    for (let at = 0; at < count; at++) {
      const seed = (this.tried.firstSeed + at) >>> 0
      const chosen = seeded[seed % seeded.length]
      if (chosen === undefined) return undefined
      const scenario = { ...chosen, seed }
      const { verdict, steps } = await run(this.#lab({ scenario }), scenario, this.#quick)
      this.#onProgress({ stage: 'seeds', done: ++this.tried.seeds, of: count })
      if (!isFailure(verdict) && this.#program.mistake === undefined) continue
      const small = verdict.is === 'violated' ? await this.#shrunk(scenario) : scenario
      return { ...(await this.#lesson({ scenario: small })), found: { seed, steps } }
    }
    return undefined
  }

  async #shrunk(scenario: Scenario): Promise<Scenario> {
    const shrunk = await shrink(this.#lab({ scenario }), scenario, {
      ...this.#quick,
      runsMax: shrinkRunsMax,
      // One node teaches nothing, and with less time to recover every answer fails.
      isAllowed: ({ nodes, quietMs }) => nodes === scenario.nodes && quietMs === scenario.quietMs,
      onRun: (done) => this.#onProgress({ stage: 'shrinking', done, of: shrinkRunsMax }),
    })
    if (shrunk === undefined) return scenario
    const solved = this.#challenge.labOf(new Program(this.#challenge.solution))
    if (solved.name !== scenario.lab) return shrunk.scenario
    const { verdict } = await run(solved, shrunk.scenario, this.#quick)
    return isFailure(verdict) ? scenario : shrunk.scenario
  }

  /** Runs a failing trial again, to find the call that went wrong and to record it. */
  async #lesson(trial: Trial): Promise<Outcome> {
    const examined = await examine(this.#program, this.#lab(trial), trial.scenario)
    const { run: failing, output } = examined
    const { verdict } = failing
    if (this.#program.mistake !== undefined) {
      const shown = verdict.is === 'violated' && (await this.#recorded(trial, failing))
      return { result: 'error', output, ...shown }
    }
    if (!isFailure(verdict)) throw new Mistake({ say: 'not-deterministic' })
    const diagnosis = diagnose(this.#challenge.goals, examined, verdict.by)
    if (verdict.is === 'violated') {
      return { ...diagnosis, verdict, output, ...(await this.#recorded(trial, failing)) }
    }
    const isRestless = failing.steps >= limits.stepsMax || failing.trace.length >= limits.rowsMax
    return isRestless && diagnosis.note === undefined
      ? { ...diagnosis, note: { fact: { say: 'restless', steps: failing.steps } }, output }
      : { ...diagnosis, verdict, output }
  }

  async #passed({ trials, seeded }: Runs): Promise<Outcome> {
    const [trial] = [...trials, ...seeded.map((scenario) => ({ scenario }))]
    if (trial === undefined) return { result: 'passed', output: [] }
    const { run: first, output } = await examine(this.#program, this.#lab(trial), trial.scenario)
    const { run: second } = await examine(this.#program, this.#lab(trial), trial.scenario)
    const said = (one: Run): string => JSON.stringify([one.traceHash, one.history])
    if (said(first) !== said(second)) throw new Mistake({ say: 'not-deterministic' })
    return { result: 'passed', output, ...(await this.#recorded(trial, first)) }
  }

  async #recorded(trial: Trial, { steps }: Run): Promise<Pick<Outcome, 'recording'>> {
    if (steps >= limits.stepsMax) return {}
    const { scenario, cast, windowMs } = trial
    const recording = await record(this.#lab(trial), scenario)
    return { recording: { ...recording, ...(cast && { cast }), ...(windowMs && { windowMs }) } }
  }

  #lab({ demands = [] }: Trial): Lab {
    const lab = this.#challenge.labOf(this.#program)
    return { ...lab, demands: [...(lab.demands ?? []), ...demands] }
  }
}
