import type { Scenario } from '@lockstep/sim'
import { Mistake } from '../answer/mistake.ts'
import type { Program } from '../answer/program.ts'
import type { Challenge, Runs, Trial } from '../challenge.ts'
import { type Diagnosis, diagnose, diagnosisOfCall, isFailure, limits } from './examine.ts'
import type { Progress, Report } from './report.ts'
import { type Outcome, Runner } from './runner.ts'

/** How many fixed seeds may turn a wrong input into a run that can be watched. */
const illustratingSeeds = 12
/** Once an answer has stalled, further runs only look for a violation of safety, which shows early. */
const stepsAfterStallMax = 4_000

/**
 * Grades an answer: the table of inputs, the stored scenarios, a bounded search, and then the seeds from `firstSeed`
 * on. Only the last stage depends on the seed. An unsafe answer is reported as that, also if it first failed for
 * being too careful. `onProgress` is called after every run, and now and then during a long one.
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

/** The scenario whose turn it is under a seed. */
function under(seed: number, seeded: readonly Scenario[]): Scenario | undefined {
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
    this.#runner = new Runner(challenge, program, (progress) => this.#tell(progress))
    program.onWork = () => onProgress(this.#progress)
  }

  async outcome(): Promise<Outcome> {
    const runs = this.#challenge.runsOf(this.#program)
    const input = this.#table()
    if (this.#program.mistake !== undefined) return { result: 'error', output: [] }
    if (input !== undefined) return this.#illustrated(runs, input)
    const stored = await this.#stored(runs)
    if (stored?.isFinal === true) return this.#runner.lesson(stored.trial)
    const searched = await this.#searched(runs)
    if (searched !== undefined) return searched
    if (stored !== undefined) return this.#runner.lesson(stored.trial)
    return (await this.#seeded(runs)) ?? this.#passed(runs)
  }

  #table(): Diagnosis | undefined {
    const calls = this.#challenge.callsOf(this.#program)
    this.tried.inputs = calls.length
    this.#tell({ stage: 'inputs', done: calls.length, of: calls.length })
    const wrong = calls
      .filter(({ goal }) => goal !== undefined)
      .map((call) => diagnosisOfCall(this.#challenge.goals, call))
    return wrong.find(({ result }) => result === 'unsafe') ?? wrong[0]
  }

  /** Shows a wrong rule in a run that it breaks, or else in one that makes a wrong call, or else by its input. */
  async #illustrated({ trials, seeded }: Runs, input: Diagnosis): Promise<Outcome> {
    const drawn = Array.from(
      { length: illustratingSeeds },
      (_, seed) => under(seed, seeded) ?? [],
    ).flat()
    const all: readonly Trial[] = [...trials, ...drawn.map((scenario) => ({ scenario }))]
    let calling: Trial | undefined
    let stepsMax: number = limits.stepsMax
    for (const trial of all) {
      const examined = await this.#runner.examine(trial, stepsMax)
      this.#tell({ stage: 'scenarios', done: ++this.tried.scenarios, of: all.length })
      if (this.#program.mistake !== undefined) return this.#runner.lesson(trial)
      const { verdict } = examined.run
      if (verdict.is === 'unknown') stepsMax = stepsAfterStallMax
      const diagnosis = diagnose(this.#challenge.goals, examined)
      if (diagnosis?.result !== input.result || diagnosis.note === undefined) continue
      calling ??= trial
      if (verdict.is !== 'violated') continue
      const isStored = trials.includes(trial)
      return this.#runner.lesson(
        isStored ? trial : { scenario: await this.#runner.shrunk(trial.scenario) },
      )
    }
    return calling === undefined ? { ...input, output: [] } : this.#runner.lesson(calling)
  }

  /** The first trial that shows an unsafe answer or a mistake, or else the first one that fails. */
  async #stored({ trials }: Runs): Promise<{ trial: Trial; isFinal: boolean } | undefined> {
    let failed: Trial | undefined
    for (const trial of trials) {
      const examined = await this.#runner.examine(trial, failed && stepsAfterStallMax)
      this.#tell({ stage: 'scenarios', done: ++this.tried.scenarios, of: trials.length })
      if (this.#program.mistake !== undefined) return { trial, isFinal: true }
      const diagnosis = diagnose(this.#challenge.goals, examined)
      if (diagnosis?.result === 'unsafe') return { trial, isFinal: true }
      if (diagnosis !== undefined) failed ??= trial
    }
    return failed && { trial: failed, isFinal: false }
  }

  async #searched({ searchRounds }: Runs): Promise<Outcome | undefined> {
    if (searchRounds === undefined || !this.#program.isSearchable) return undefined
    const { states, scenario } = await this.#runner.search(searchRounds)
    this.tried.states = states
    return scenario && { ...(await this.#runner.lesson({ scenario })), isFoundBySearch: true }
  }

  async #seeded({ seeded, seeds }: Runs): Promise<Outcome | undefined> {
    for (let at = 0; at < seeds; at++) {
      const seed = (this.tried.firstSeed + at) >>> 0
      const scenario = under(seed, seeded)
      if (scenario === undefined) return undefined
      const { verdict, steps } = await this.#runner.run(scenario)
      this.#tell({ stage: 'seeds', done: ++this.tried.seeds, of: seeds })
      if (!isFailure(verdict) && this.#program.mistake === undefined) continue
      const small = verdict.is === 'violated' ? await this.#runner.shrunk(scenario) : scenario
      return { ...(await this.#runner.lesson({ scenario: small })), found: { seed, steps } }
    }
    return undefined
  }

  async #passed({ trials, seeded }: Runs): Promise<Outcome> {
    const [trial] = [...trials, ...seeded.map((scenario) => ({ scenario }))]
    const outcome = trial && (await this.#runner.passed(trial))
    if (this.tried.inputs === 0 && !this.#runner.hasJudged)
      throw new Mistake({ say: 'nothing-tried' })
    return outcome ?? { result: 'passed', output: [] }
  }

  #tell(progress: Progress): void {
    this.#progress = progress
    this.#onProgress(progress)
  }
}
