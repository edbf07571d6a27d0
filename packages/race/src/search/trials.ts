import type { Calibration } from '../oracle/calibration.ts'
import type { Outcome } from '../oracle/outcome.ts'
import type { Harness } from '../run/harness.ts'
import type { Profile } from '../run/profile.ts'
import type { RacePlan } from '../schedule/plan.ts'
import {
  isCrashSpared,
  runTrial,
  type Trial,
  type TrialOptions,
  unexplainedErrorsOf,
} from './trial.ts'

/** How often a plan is run, until a run follows it without having to learn something. */
const attemptsMax = 4

/** Runs the plans of a search, and keeps a fault in one run from distorting the next. */
export class Trials {
  readonly #harness: Harness
  readonly #calibration: Calibration
  readonly #isOutdated: () => boolean
  /** The responses with status 5xx that freshly started replicas give too. */
  readonly #ownErrors = new Set<string>()
  /** A fault may have left a process with a dead connection, or in a state of its own. */
  #mayBeDamaged = false

  constructor(harness: Harness, calibration: Calibration, isOutdated: () => boolean) {
    this.#harness = harness
    this.#calibration = calibration
    this.#isOutdated = isOutdated
  }

  /** Runs a plan until a run counts. What stays odd after an earlier fault is tried again on fresh processes. */
  async follow(plan: RacePlan): Promise<Trial> {
    for (let attempt = 1; ; attempt++) {
      const mayBeDamaged = this.#mayBeDamaged
      let trial = await this.run({ plan, awaitsRepair: false })
      while (trial.needsReplica) trial = await this.run({ plan, awaitsRepair: false })
      const errors = unexplainedErrorsOf(trial)
      if (!mayBeDamaged) for (const error of errors) this.#ownErrors.add(error)
      const isOdd = !trial.hasFollowedPlan || errors.some((error) => !this.#ownErrors.has(error))
      const isStuck = trial.stuck !== undefined
      const counts = isStuck
        ? !mayBeDamaged || isCrashSpared(trial)
        : trial.queueFailure !== undefined || (!isOdd && !trial.isExploratory && !trial.timedOut)
      if (counts || attempt === attemptsMax || this.#isOutdated()) return trial
      if (mayBeDamaged && (isStuck || (isOdd && attempt > 1))) await this.#renewReplicas()
    }
  }

  /** A plan that names no poll may be one of 0.5, and without a delivery one of 0.4. If it does not fail as it is, it runs as it would have then. */
  async followSaved(plan: RacePlan): Promise<Trial> {
    const { profile, deployment } = this.#harness
    const shapes = plan.flatMap(({ after, shape }) => [after?.shape ?? shape, shape])
    const polls = profile.jobs.map(({ statement }) => statement.shape)
    const lacks = (all: readonly string[]): boolean =>
      all.length > 0 && !shapes.some((shape) => all.includes(shape))
    const readings = [
      ...(lacks(polls) ? (['polls'] as const) : []),
      ...(deployment.queues.broker === undefined && lacks([...profile.deliveries])
        ? (['own-number', 'feeders-number'] as const)
        : []),
    ]
    profile.oldWorkers = undefined
    let best = await this.follow(plan)
    for (const reading of readings) {
      const hasFailed = best.problem !== undefined || best.stuck !== undefined
      if ((best.hasFollowedPlan && hasFailed) || this.#isOutdated()) break
      const before: Profile['oldWorkers'] = profile.oldWorkers
      profile.oldWorkers = reading
      const trial = await this.follow(plan)
      if (trial.hasFollowedPlan) best = trial
      else profile.oldWorkers = before
    }
    return best
  }

  async run(options: TrialOptions): Promise<Trial> {
    const trial = await runTrial(this.#harness, this.#calibration.oracle, options)
    const { fault } = trial.taken
    if (fault !== undefined && fault !== 'expire' && fault !== 'retry') this.#mayBeDamaged = true
    return trial
  }

  async recalibrate(): Promise<void> {
    this.#harness.checkTraffic()
    if (this.#mayBeDamaged) await this.follow([])
    await this.#calibration.repeat()
  }

  /** A later pass shows more of what varies by itself, such as a time in seconds. */
  async learnMore({ steps }: Outcome): Promise<void> {
    await this.#harness.watchIdle(1_000)
    await this.recalibrate()
    await this.#calibration.tryExpiry(steps)
  }

  async #renewReplicas(): Promise<void> {
    await this.#harness.killReplicas()
    this.#mayBeDamaged = false
  }
}
