import type { RaceFault } from '../file/settings.ts'
import type { RaceOptions, RaceProgress } from '../options.ts'
import { Calibration } from '../oracle/calibration.ts'
import { failuresOf, isFailed } from '../oracle/failures.ts'
import { hasProc } from '../processes/process-tree.ts'
import { RaceError } from '../race-error.ts'
import { isMessageExpiry, type Outcome } from '../oracle/outcome.ts'
import type { RaceCoverage, RaceDoubt, RaceFinding, RaceResult } from '../result.ts'
import { type Harness, TimeLimitError } from '../run/harness.ts'
import { pauseMsOf } from '../run/injector.ts'
import type { RunOptions } from '../run/run.ts'
import { lineOf } from '../file/request-line.ts'
import { Frontier } from './frontier.ts'
import { HiddenSteps } from './hidden-steps.ts'
import { Notes, shownMax } from './notes.ts'
import { PrefetchCheck } from './prefetch.ts'
import { Pruning } from './pruning.ts'
import type { RacePlan } from '../schedule/plan.ts'
import { isCrashSpared, type Trial } from './trial.ts'
import { Trials } from './trials.ts'
import { unreachedOf } from './unreached.ts'
import { verdictOf } from './verdict.ts'

/** Each stuck schedule costs a timeout and a restart. */
const stuckMax = 3
/** Each doubted key costs a pass of serial runs. */
const unclearMax = 3

/** A calibration and a search, under one revision of what is known about the service. */
export class Search {
  readonly #harness: Harness
  readonly #options: RaceOptions
  readonly #calibration: Calibration
  readonly #trials: Trials
  readonly #frontier: Frontier
  readonly #hiddenSteps: HiddenSteps
  readonly #revision: number
  readonly #faults = new Map<RaceFault, number>()
  readonly #doubts: RaceDoubt[] = []
  readonly #notes: Notes
  /** The keys and tables that are doubted already. */
  readonly #unclear = new Set<string>()
  readonly #counts = { schedules: 0, leftPlan: 0, stuck: 0, repaired: 0 }
  #phase: RaceProgress['phase'] = 'calibrating'
  /** 1 while a schedule runs. */
  #running = 0
  #searchMs = 0
  /** Confirmed wrong data, which ends the search. */
  #violation: RaceFinding | undefined
  /** A confirmed failure of a request, or a wrong response. The search goes on, since wrong data would be worse. */
  #badResponse: RaceFinding | undefined
  /** The first schedule behind a doubt. */
  #suspect: RaceFinding | undefined

  constructor(harness: Harness, options: RaceOptions) {
    this.#harness = harness
    this.#options = options
    this.#notes = new Notes(harness)
    this.#calibration = new Calibration(harness)
    this.#trials = new Trials(harness, this.#calibration, () => this.isOutdated)
    this.#frontier = new Frontier((shape) => harness.profile.isContended(shape))
    this.#hiddenSteps = new HiddenSteps(harness.deployment.stores.footprint)
    this.#revision = harness.profile.revision
    harness.profile.unfinished.clear()
  }

  /** Whether it stopped because the service turned out to work differently than its plans assume. */
  get isOutdated(): boolean {
    return this.#violation === undefined && this.#harness.profile.revision !== this.#revision
  }

  get #finding(): RaceFinding | undefined {
    return this.#violation ?? this.#badResponse ?? this.#suspect
  }

  /** Whether the invariant fails without any race, while a job has yet to do its part. */
  get #mayNeedLeftWork(): boolean {
    return this.#calibration.failsSerially && this.#harness.profile.unfinished.size > 0
  }

  /** Whether an actor has written after the end of its run. Then a difference from the serial runs may be only that. */
  get #comparesUnfinishedRuns(): boolean {
    const { settings, doubts, profile } = this.#harness
    const isActors = (shape: string): boolean =>
      profile.wasStep(shape) && !profile.background.has(shape)
    return (
      settings.invariant === undefined &&
      doubts.some(({ code, detail }) => code === 'unordered-write' && isActors(detail))
    )
  }

  get serialRuns(): Calibration['firstPass'] {
    return this.#calibration.firstPass
  }

  async run(): Promise<RaceResult> {
    const { replay } = this.#options
    this.#harness.onProgress = () => this.#report()
    try {
      if (await this.#calibration.calibrate())
        await (replay === undefined ? this.#explore() : this.#replay(replay))
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error
      this.#doubts.push({ code: 'time-limit', detail: `${this.#frontier.size + this.#running}` })
    }
    const order = this.#calibration.failingOrder
    if (order !== undefined && this.#violation === undefined)
      await this.#replaying(() => this.#confirmQueueFailure({ order }))
    await this.#checkFootprint()
    this.#harness.checkTraffic()
    if (this.#harness.isDistorted) this.#violation = this.#badResponse = this.#suspect = undefined
    return this.#result()
  }

  /** If a table has changed unnoticed, the runs began with different data, so not even a finding stands. */
  async #checkFootprint(): Promise<void> {
    const harness = this.#harness
    if (await harness.deployment.stores.findMissedWrites()) {
      this.#violation = this.#badResponse = this.#suspect = undefined
      harness.profile.revise()
      // The write may be the setup's, which runs again after a restart.
      await harness.killReplicas()
    }
    for (const shape of this.#hiddenSteps.doubted) harness.doubt('procedure', shape)
  }

  async #explore(): Promise<void> {
    const harness = this.#harness
    const { settings, deployment } = harness
    const expiring = await deployment.stores.expiring(settings.expireMs + 2 * pauseMsOf(settings))
    const pruning = new Pruning(this.#frontier, deployment.stores.footprint, settings, expiring)
    const prefetchCheck = new PrefetchCheck(harness)
    const began = this.#harness.clock.elapsed()
    while (this.#counts.stuck < stuckMax) {
      const plan = this.#frontier.take()
      if (plan === undefined) break
      this.#phase = 'searching'
      this.#running = 1
      const trial = await this.#trials.follow(plan)
      this.#running = 0
      this.#searchMs = harness.clock.elapsed() - began
      await this.#assess(trial)
      if (this.#violation !== undefined || this.isOutdated || harness.isDistorted) return
      if (this.#calibration.keepsState || this.#mayNeedLeftWork) return
      prefetchCheck.record(trial)
      await pruning.add(trial.hasFollowedPlan ? trial.branches : [], trial.steps)
    }
    this.#report()
    // Work and state that only a concurrent run causes show here at the latest.
    await harness.watchIdle(harness.settings.settleMs / 2)
    await this.#trials.recalibrate()
    await prefetchCheck.run()
    if (this.#counts.stuck < stuckMax)
      this.#doubts.push(...(await unreachedOf(harness, this.#counts.schedules)))
  }

  async #replay(plan: RacePlan): Promise<void> {
    const { breakpoint } = this.#options
    const began = this.#harness.clock.elapsed()
    const trial = await this.#trials.followSaved(plan)
    this.#searchMs = this.#harness.clock.elapsed() - began
    await this.#assess(trial)
    if (breakpoint === undefined || this.isOutdated) return
    const { length } = (this.#finding ?? trial).steps
    if (breakpoint.step > length)
      throw new RaceError(
        'bad-file',
        `The schedule has ${length} steps, so it cannot wait at step ${breakpoint.step}`,
      )
    await this.#trials.run({ plan, breakpoint, isCrashReal: true, awaitsRepair: false })
  }

  async #assess(trial: Trial): Promise<void> {
    const counts = this.#counts
    counts.schedules++
    if (!trial.hasFollowedPlan) counts.leftPlan++
    const hasRetry = trial.steps.some(({ type }) => type === 'retry')
    const hasExpiry = trial.steps.some(isMessageExpiry)
    const applied = [trial.taken.fault, hasRetry && 'retry', hasExpiry && 'expire'] as const
    for (const fault of new Set(applied))
      if (fault) this.#faults.set(fault, (this.#faults.get(fault) ?? 0) + 1)
    this.#notes.add(trial)
    this.#hiddenSteps.record(trial.steps)
    if (trial.wipedBy !== undefined) this.#harness.doubt('unordered-write', trial.wipedBy)
    if (trial.timedOut !== undefined) this.#harness.doubt('client-timeout', trial.timedOut)
    if (this.isOutdated || this.#harness.isDistorted) return
    if (trial.queueFailure !== undefined)
      return this.#replaying(() => this.#confirmQueueFailure({ plan: trial.taken.plan }, trial))
    if (
      trial.problem?.type === 'wrong' &&
      (this.#mayNeedLeftWork || this.#comparesUnfinishedRuns)
    ) {
      this.#suspect ??= this.#findingOf(trial, 0, 0)
      return
    }
    if (trial.problem?.type === 'wrong') await this.#replaying(() => this.#confirm(trial))
    if (this.#violation !== undefined || this.isOutdated) return
    if (trial.problem?.type === 'wrong-response' || hasFailedRequest(trial))
      return this.#badResponse ? undefined : this.#replaying(() => this.#confirmResponse(trial))
    if (trial.problem !== undefined) return this.#doubtUnclear(trial, trial.problem.outcome)
    if (trial.stuck === undefined) return
    // The others may wait for what only a restart releases, such as a prepared branch.
    if (isCrashSpared(trial)) return this.#replaying(() => this.#confirm(trial))
    this.#recordStuck(trial)
  }

  /** A failure that was found in time is replayed to the end. */
  async #replaying(confirm: () => Promise<void>): Promise<void> {
    const { hasTimeLimit } = this.#harness
    this.#phase = 'replaying'
    this.#harness.hasTimeLimit = false
    await confirm()
    this.#harness.hasTimeLimit = hasTimeLimit
  }

  #recordStuck(trial: Trial): void {
    if (this.#counts.stuck++ === 0) this.#doubts.push({ code: 'stuck', detail: trial.stuck ?? '' })
    this.#suspect ??= this.#findingOf(trial, 0, 0)
  }

  async #doubtUnclear(trial: Trial, outcome: Outcome): Promise<void> {
    if (this.#harness.settings.invariant !== undefined) return
    const newDoubts = (): readonly RaceDoubt[] => {
      const { isWrong, unclear, unclearTables } = this.#calibration.oracle.judge(outcome)
      return [
        ...unclear.map((detail) => ({ code: 'unclear-key', detail }) as const),
        ...[...new Set(unclearTables)].map(
          (detail) => ({ code: 'unclear-outbox', detail }) as const,
        ),
      ].filter(({ detail }) => !isWrong && !this.#unclear.has(detail))
    }
    if (newDoubts().length === 0 || this.#unclear.size >= unclearMax) return
    await this.#trials.learnMore(outcome)
    for (const doubt of newDoubts()) {
      this.#unclear.add(doubt.detail)
      this.#doubts.push(doubt)
      this.#suspect ??= this.#findingOf(trial, 0, 0)
    }
  }

  async #confirmResponse(found: Trial): Promise<void> {
    const { replays = 5 } = this.#options
    if (found.problem !== undefined) await this.#trials.learnMore(found.problem.outcome)
    const { oracle } = this.#calibration
    const failures = found.problem
      ? failuresOf(found.problem.outcome, oracle, this.#harness.settings)
      : []
    const type = found.problem?.type === 'wrong-response' ? 'wrong-response' : 'failed-request'
    const isExplained =
      found.problem?.type === 'wrong-response'
        ? !oracle.judge(found.problem.outcome).isWrong
        : found.failures.some(isFailed) && !failures.some(isFailed)
    if (this.isOutdated || this.#calibration.keepsState || isExplained) return
    const failed: Trial[] = []
    for (let count = 0; count < replays; count++) {
      const trial = await this.#trials.run({ plan: found.taken.plan, awaitsRepair: true })
      if (trial.problem?.type === type) failed.push(trial)
    }
    this.#badResponse = this.#conclude(found, failed, replays / 2)
  }

  /** A queue's failure counts if it comes again. */
  async #confirmQueueFailure(options: RunOptions, found?: Trial): Promise<void> {
    const { replays = 5 } = this.#options
    const trials: Trial[] = []
    for (let count = 0; count < replays; count++)
      trials.push(await this.#trials.run({ ...options, isCrashReal: true, awaitsRepair: false }))
    const failed = trials.filter(({ queueFailure }) => queueFailure !== undefined)
    const [first = found] = trials
    this.#counts.schedules ||= 1
    if (first !== undefined) this.#violation = this.#conclude(found ?? first, failed, 0)
  }

  /** Wrong data counts if it comes again, with a real crash, and with time for the service to repair it. */
  async #confirm(found: Trial): Promise<void> {
    const { plan } = found.taken
    const { replays = 5 } = this.#options
    if (this.#harness.settings.invariant === undefined && found.problem !== undefined) {
      await this.#trials.learnMore(found.problem.outcome)
      const { isWrong, hasWrongData } = this.#calibration.oracle.judge(found.problem.outcome)
      if (this.isOutdated || this.#calibration.keepsState || !isWrong) return
      const problem = { ...found.problem, type: 'wrong-response' } as const
      if (!hasWrongData)
        return this.#badResponse ? undefined : this.#confirmResponse({ ...found, problem })
    }
    const failed: Trial[] = []
    let isCrashReal = true
    for (let count = 0; count < replays; count++) {
      const isFirst = failed.length === 0
      let trial = await this.#trials.run({
        plan,
        isCrashReal: isCrashReal && isFirst,
        awaitsRepair: isFirst,
      })
      if (trial.wipedBy !== undefined) {
        isCrashReal = false
        trial = await this.#trials.run({ plan, awaitsRepair: true })
      }
      if (trial.problem?.type === 'wrong') failed.push(trial)
      else if (isFirst && trial.stuck !== undefined) return this.#recordStuck(trial)
      else if (
        isFirst &&
        trial.hasFollowedPlan &&
        (trial.isRepaired || (isCrashReal && isCrashSpared(found)))
      ) {
        this.#counts.repaired++
        return
      }
    }
    // Without an invariant, a rare random outcome also differs from the serial runs. A job can carry data across a reset.
    const { settings, timerWrites } = this.#harness
    const mayBeChance = settings.invariant === undefined || timerWrites.ofJobs.size > 0
    if (!this.isOutdated || !mayBeChance)
      this.#violation = this.#conclude(found, failed, mayBeChance ? replays / 2 : 0)
  }

  /** The finding, if more replays failed than chance explains. */
  #conclude(found: Trial, failed: readonly Trial[], byChance: number): RaceFinding | undefined {
    const { replays = 5 } = this.#options
    if (failed[0] !== undefined && failed.length > byChance)
      return this.#findingOf(failed[0], replays, failed.length)
    if (this.#suspect === undefined)
      this.#doubts.push({ code: 'not-replayed', detail: `${this.#counts.schedules}` })
    this.#suspect ??= this.#findingOf(found, replays, failed.length)
    return undefined
  }

  #report(): void {
    this.#options.onProgress?.({
      phase: this.#phase,
      serialRuns: this.#calibration.runs,
      restarts: this.#harness.restarts,
      schedules: this.#counts.schedules,
      queued: this.#frontier.size,
    })
  }

  #findingOf(
    { taken, steps, problem, failures, queueFailure }: Trial,
    replays: number,
    replaysFailed: number,
  ): RaceFinding {
    const { oracle, failsSerially } = this.#calibration
    const wrong = this.#harness.settings.invariant === undefined ? 'not-serial' : 'invariant'
    const failed = failures.find(isFailed)
    const isDataRight = problem?.type === 'failed-request'
    const differences = problem === undefined ? [] : oracle.differences(problem.outcome)
    return {
      type: problem === undefined ? 'stuck' : isDataRight ? 'failed-request' : wrong,
      ...queueFailure,
      ...(failed && { failed: { actor: failed.actor, step: failed.step } }),
      schedule: this.#counts.schedules,
      plan: taken.plan,
      preemptions: taken.preemptions,
      fault: taken.fault,
      differences: isDataRight && failed ? [] : differences,
      steps,
      failsSerially,
      replays,
      replaysFailed,
    }
  }

  #result(): RaceResult {
    const { settings } = this.#harness
    const doubts = [...this.#harness.doubts, ...this.#doubts]
    const leftPlan = this.#counts.leftPlan + Number(this.isOutdated)
    if (settings.invariant === undefined && this.#violation === undefined)
      for (const detail of this.#calibration.oracle.doubtful.slice(0, shownMax))
        doubts.push({ code: 'uncompared', detail })
    for (const detail of [...this.#harness.profile.unfinished].slice(0, unclearMax))
      doubts.push({ code: 'pending-work', detail })
    if (leftPlan > 0) doubts.push({ code: 'left-plan', detail: `${leftPlan}` })
    return {
      verdict: verdictOf((this.#violation ?? this.#badResponse) !== undefined, doubts),
      isReplay: this.#options.replay !== undefined,
      requests: settings.requests.map(lineOf),
      invariant: settings.invariant,
      hasRefusal: settings.refusal !== undefined,
      finding: this.#finding,
      doubts,
      coverage: this.coverage(),
    }
  }

  coverage(): RaceCoverage {
    const { settings, deployment, profile } = this.#harness
    const { bound, expireMs, settleMs, invariant } = settings
    return {
      replicas: deployment.replicas.length,
      bound,
      expireMs,
      settleMs,
      pauseMs: pauseMsOf(settings),
      schedules: this.#counts.schedules,
      repaired: this.#counts.repaired,
      ...this.#notes.coverage,
      serialRuns: this.#calibration.runs,
      faults: Object.fromEntries(
        settings.faults.map((fault) => [fault, this.#faults.get(fault) ?? 0]),
      ),
      background: [
        ...new Set([
          ...profile.background.keys(),
          ...[...profile.irregular].filter((shape) => profile.isIncidental(shape)),
        ]),
      ]
        .filter((shape) => !profile.deliveries.has(shape))
        .slice(0, shownMax),
      uncompared: invariant === undefined ? this.#calibration.oracle.uncompared : [],
      seesOtherPeers: hasProc,
      hasRunningBroker: deployment.queues.broker?.topology.isShared === true,
      unconsumedQueues: [...profile.unconsumed].slice(0, shownMax),
      servers: Object.values(deployment.stores.versions),
      searchMs: Math.round(this.#searchMs),
    }
  }
}

function hasFailedRequest({ problem, failures }: Trial): boolean {
  return problem?.type === 'failed-request' || failures.some(isFailed)
}
