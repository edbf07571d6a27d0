import { type Lab, platformTurn, type Run, run } from '@lockstep/sim'
import { Program } from '../answer/program.ts'
import type { Challenge, Trial } from '../challenge.ts'
import { diagnose, limits } from './examine.ts'
import { Coverage } from './coverage.ts'
import type { Progress } from './report.ts'

/** Beyond this many operations, a right answer may need more than one step's work, or larger messages. */
const smallOperationsMax = 40
const sizeLimits = /endless-|too-much-work|more than \d+ (parts|levels|messages)/

/** Runs the scenarios of an extended search, and counts what happens in them. */
export class Executor {
  readonly challenge: Challenge
  readonly program: Program
  readonly lab: Lab
  readonly coverage: Coverage = new Coverage()
  readonly onProgress: (progress: Progress) => void
  readonly #turn = platformTurn()

  constructor(challenge: Challenge, program: Program, onProgress: (progress: Progress) => void) {
    this.onProgress = onProgress
    this.challenge = challenge
    this.program = program
    this.lab = challenge.labOf(program)
  }

  /** A run whose trace has the data of its messages and writes. */
  async run(trial: Trial): Promise<Run> {
    this.program.reset()
    const ended = await this.#run(this.lab, trial, this.program)
    this.coverage.addRun(ended)
    return ended
  }

  /** How the last run failed, if it did. A checker that gave up, or a run that was cut short, shows nothing. */
  resultOf(ended: Run): string | undefined {
    const { mistake } = this.program
    if (mistake !== undefined) {
      const isLarge = ended.operations > smallOperationsMax
      return isLarge && sizeLimits.test(JSON.stringify(mistake.fact)) ? undefined : 'error'
    }
    if (ended.verdict.is !== 'violated') return undefined
    const result = diagnose(this.challenge.goals, { run: ended, calls: [], output: [] })?.result
    const isCutShort = ended.steps >= limits.stepsMax || ended.trace.length >= limits.rowsMax
    return isCutShort && result !== 'unsafe' ? undefined : result
  }

  /** Whether the solution fails too, so that the trial is outside of the challenge's fault model. */
  async failsSolution(trial: Trial): Promise<boolean> {
    const { challenge } = this
    const solution = new Program(challenge.solution)
    const lab = challenge.labOf(solution)
    if (lab.name !== trial.scenario.lab) return false
    const { verdict } = await this.#run(lab, trial, solution)
    return solution.mistake !== undefined || verdict.is === 'violated'
  }

  #run(lab: Lab, { scenario, demands = [] }: Trial, program: Program): Promise<Run> {
    return run({ ...lab, demands: [...(lab.demands ?? []), ...demands] }, scenario, {
      ...limits,
      keeping: { rows: 'all', hash: 'none' },
      turn: this.#turn,
      onStep: () => program.stepped(),
    })
  }
}
