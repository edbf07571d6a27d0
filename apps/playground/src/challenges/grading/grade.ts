import type { Scenario } from '@lockstep/sim'
import { SubmissionError } from '../answer/submission-error.ts'
import type { Program } from '../answer/program.ts'
import type { Challenge, Runs, Trial } from '../challenge.ts'
import { type Diagnosis, diagnose, diagnosisOfCall, isFailure, limits } from './examine.ts'
import type { Progress, Report } from './report.ts'
import { type Outcome, Runner } from './runner.ts'

/** The number of fixed seeds tried to find a run that illustrates a wrong result. */
const illustratingSeeds = 12
/** After a stall, further runs only look for safety violations, which show early. */
const stepsAfterStallMax = 4_000

/**
 * Grades a submission: the table of inputs, the stored scenarios, a bounded search, and then the seeds from
 * `firstSeed` on. Only the last stage depends on the seed. A safety violation takes precedence over an
 * earlier failure of progress. `onProgress` is called after every run, and periodically during a long one.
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

/** Picks the scenario for a seed, round-robin. */
function scenarioFor(seed: number, seeded: readonly Scenario[]): Scenario | undefined {
  const chosen = seeded[seed % seeded.length]
  return chosen && { ...chosen, seed }
}

class Grading {
  readonly tried: { -readonly [Part in keyof Report['tried']]: number }
  readonly #challenge: Challenge
  readonly #program: Program
  readonly #runner: Runner
  readonly #onProgress: (progress: Progress) => void
  #progress: Progress = { stage: 'scenarios', done: 0, of: 0 }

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
    this.#runner = new Runner(challenge, program, (progress) => this.#reportProgress(progress))
    program.onWork = () => onProgress(this.#progress)
  }

  async outcome(): Promise<Outcome> {
    const runs = this.#challenge.runsOf(this.#program)
    const input = this.#checkInputs()
    if (this.#program.mistake !== undefined) return { result: 'error', output: [] }
    if (input !== undefined) return this.#illustrate(runs, input)
    const stored = await this.#runTrials(runs)
    if (stored?.isFinal === true) return this.#runner.explainFailure(stored.trial)
    const searched = await this.#runSearch(runs)
    if (searched !== undefined) return searched
    if (stored !== undefined) return this.#runner.explainFailure(stored.trial)
    return (await this.#runSeeds(runs)) ?? this.#passed(runs)
  }

  #checkInputs(): Diagnosis | undefined {
    const calls = this.#challenge.callsOf(this.#program)
    this.tried.inputs = calls.length
    this.#reportProgress({ stage: 'inputs', done: calls.length, of: calls.length })
    const wrong = calls
      .filter(({ goal }) => goal !== undefined)
      .map((call) => diagnosisOfCall(this.#challenge.goals, call))
    return wrong.find(({ result }) => result === 'unsafe') ?? wrong[0]
  }

  /** Finds evidence of a wrong rule: a failing run, else a run with a wrong call, else just the input. */
  async #illustrate({ trials, seeded }: Runs, input: Diagnosis): Promise<Outcome> {
    const randomScenarios = Array.from(
      { length: illustratingSeeds },
      (_, seed) => scenarioFor(seed, seeded) ?? [],
    ).flat()
    const all: readonly Trial[] = [...trials, ...randomScenarios.map((scenario) => ({ scenario }))]
    let trialWithWrongCall: Trial | undefined
    let stepsMax: number = limits.stepsMax
    for (const trial of all) {
      const examined = await this.#runner.examine(trial, stepsMax)
      this.#reportProgress({ stage: 'scenarios', done: ++this.tried.scenarios, of: all.length })
      if (this.#program.mistake !== undefined) return this.#runner.explainFailure(trial)
      const { verdict } = examined.run
      if (verdict.is === 'unknown') stepsMax = stepsAfterStallMax
      const diagnosis = diagnose(this.#challenge.goals, examined)
      if (diagnosis?.result !== input.result || diagnosis.note === undefined) continue
      trialWithWrongCall ??= trial
      if (verdict.is !== 'violated') continue
      const isStored = trials.includes(trial)
      return this.#runner.explainFailure(
        isStored ? trial : { scenario: await this.#runner.shrunk(trial.scenario) },
      )
    }
    return trialWithWrongCall === undefined
      ? { ...input, output: [] }
      : this.#runner.explainFailure(trialWithWrongCall)
  }

  /** The first trial with a safety violation or an error, or else the first that fails. */
  async #runTrials({ trials }: Runs): Promise<{ trial: Trial; isFinal: boolean } | undefined> {
    let failed: Trial | undefined
    for (const trial of trials) {
      const examined = await this.#runner.examine(trial, failed && stepsAfterStallMax)
      this.#reportProgress({ stage: 'scenarios', done: ++this.tried.scenarios, of: trials.length })
      if (this.#program.mistake !== undefined) return { trial, isFinal: true }
      const diagnosis = diagnose(this.#challenge.goals, examined)
      if (diagnosis?.result === 'unsafe') return { trial, isFinal: true }
      if (diagnosis !== undefined) failed ??= trial
    }
    return failed && { trial: failed, isFinal: false }
  }

  async #runSearch({ searchRounds }: Runs): Promise<Outcome | undefined> {
    if (searchRounds === undefined || !this.#program.isSearchable) return undefined
    const { states, scenario } = await this.#runner.search(searchRounds)
    this.tried.states = states
    return (
      scenario && { ...(await this.#runner.explainFailure({ scenario })), isFoundBySearch: true }
    )
  }

  async #runSeeds({ seeded, seeds }: Runs): Promise<Outcome | undefined> {
    for (let at = 0; at < seeds; at++) {
      const seed = (this.tried.firstSeed + at) >>> 0
      const scenario = scenarioFor(seed, seeded)
      if (scenario === undefined) return undefined
      const { verdict, steps } = await this.#runner.run(scenario)
      this.#reportProgress({ stage: 'seeds', done: ++this.tried.seeds, of: seeds })
      if (!isFailure(verdict) && this.#program.mistake === undefined) continue
      const small = verdict.is === 'violated' ? await this.#runner.shrunk(scenario) : scenario
      return { ...(await this.#runner.explainFailure({ scenario: small })), found: { seed, steps } }
    }
    return undefined
  }

  async #passed({ trials, seeded }: Runs): Promise<Outcome> {
    const [trial] = [...trials, ...seeded.map((scenario) => ({ scenario }))]
    const outcome = trial && (await this.#runner.passed(trial))
    if (this.tried.inputs === 0 && !this.#runner.hasChecked)
      throw new SubmissionError({ say: 'nothing-tried' })
    return outcome ?? { result: 'passed', output: [] }
  }

  #reportProgress(progress: Progress): void {
    this.#progress = progress
    this.#onProgress(progress)
  }
}
