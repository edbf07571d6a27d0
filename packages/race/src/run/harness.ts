import type { InterruptibleClock } from '@lockstep/process'
import type { RaceResponse, Settings } from '../file/settings.ts'
import type { Span, Timing } from './times.ts'
import type { Eligibility } from '../queues/queues.ts'
import type { RaceDoubt } from '../result.ts'
import type { Deployment } from '../service/deployment.ts'
import type { Contents, Snapshot } from '../stores/stores.ts'
import { isInInvariant, isLateWrite, writesSharedData } from './late-writes.ts'
import { absentConsumers, missingListeners, stoppedListeners } from './listeners.ts'
import { Profile } from './profile.ts'
import { Run, type RunOptions } from './run.ts'
import { type RunContext, sendInTime } from './run-state.ts'
import { learnFromStartup } from './startup.ts'
import { TimerWrites } from './timer-writes.ts'

const doubtsPerCodeMax = 3
/** The time for work that follows the responses to setup requests. */
const setupTailMs = 300

/** A deployment whose replicas have started. */
export interface StartedService {
  readonly deployment: Deployment
  readonly signal: AbortSignal
  /** When its start began, on the wall clock. */
  readonly beganAt: number
  /** When the time limit began to run, in elapsed time. */
  readonly limitFrom: number
}

/** Ends the run in which the time limit is reached. */
export class TimeLimitError extends Error {}

/** Gives each run the same data and running replicas, and keeps the doubts that the runs raise. */
export class Harness implements RunContext {
  readonly settings: Settings
  readonly deployment: Deployment
  readonly clock: InterruptibleClock
  readonly signal: AbortSignal
  readonly profile: Profile
  readonly timerWrites: TimerWrites = new TimerWrites()
  /** Whether the replicas restart before each run. */
  isRestarting: boolean
  /** How long the steps of the latest run took. */
  playedMs = 0
  /** A replay has none. */
  hasTimeLimit = true
  /** How often a replica has been started again. */
  restarts = 0
  /** Called before each run, and before each restart. */
  onProgress: () => void = () => undefined
  readonly #doubts: RaceDoubt[] = []
  readonly #endsAt: number
  readonly #searchBeganAt: number
  #setupSpan: Span = { from: 0, to: 0 }
  #runBeganAt = 0
  #beforeSetup: Snapshot | undefined
  #initial: Snapshot | undefined
  /** The processes that got the setup requests. Others do not know their sessions. */
  #setUpPids = ''
  #previous: Run | undefined
  #needsReplica = false

  constructor(settings: Settings, { deployment, signal, beganAt, limitFrom }: StartedService) {
    this.#endsAt = limitFrom + settings.timeLimitMs
    this.#searchBeganAt = beganAt
    this.settings = settings
    this.deployment = deployment
    this.clock = deployment.clock
    this.profile = new Profile(this.clock)
    this.signal = signal
    this.isRestarting = settings.restart
  }

  get isOutOfTime(): boolean {
    return this.hasTimeLimit && this.clock.elapsed() >= this.#endsAt
  }

  /** For the latest run, up to now. */
  get timing(): Timing {
    const run = { from: this.#runBeganAt, to: this.clock.wall() }
    return { searchBeganAt: this.#searchBeganAt, setup: this.#setupSpan, run }
  }

  /** The tables and keys that only a heartbeat writes. A reset would take the service's lease away. */
  get heartbeats(): readonly string[] {
    return [...this.profile.renewed].filter(
      (name) => this.#isKept(name) && !this.settings.keep(name),
    )
  }

  /** Without those about a timer's write that seemed to share its data only while it was mistaken for a step. */
  get doubts(): readonly RaceDoubt[] {
    return this.#doubts.filter(({ code, detail }) => {
      const known = this.profile.background.get(detail)
      if (code !== 'unordered-write' || !known?.refutedPoints.size) return true
      const isOfJob = known.statement.writes.some((name) => this.timerWrites.ofJobs.has(name))
      return isOfJob || writesSharedData(known.statement, this)
    })
  }

  doubt(code: RaceDoubt['code'], detail: string): void {
    const alike = this.#doubts.filter((doubt) => doubt.code === code)
    if (alike.length < doubtsPerCodeMax && alike.every((doubt) => doubt.detail !== detail))
      this.#doubts.push({ code, detail })
  }

  /** Learns the pollers, and saves the data as the service's own migrations left it. */
  async prepare(): Promise<void> {
    await this.#drain()
    await this.watchIdle(this.settings.settleMs)
    await learnFromStartup(this)
    this.#beforeSetup = this.#initial = await this.deployment.stores.snapshot()
  }

  async watchIdle(ms: number): Promise<void> {
    const run = this.#begin({ order: [] })
    try {
      await run.watch(ms)
    } finally {
      await run.close()
    }
  }

  /** Plays a run from the initial data. `inspect` sees the data as the run left it. */
  async run<T>(
    options: RunOptions,
    inspect: (run: Run, hasEnded: boolean) => Promise<T>,
  ): Promise<T> {
    await this.#reset()
    this.#checkTime()
    this.onProgress()
    const run = this.#begin(options)
    try {
      this.#runBeganAt = this.clock.wall()
      const hasEnded = await run.play()
      this.#checkTime()
      this.#needsReplica = run.needsReplica
      this.playedMs = this.clock.wall() - this.#runBeganAt
      return await inspect(run, hasEnded)
    } finally {
      await run.close()
    }
  }

  /** Sends the file's `after` requests. */
  async after(run: Run): Promise<readonly RaceResponse[]> {
    const responses: RaceResponse[] = []
    for (const request of this.settings.after) {
      run.open()
      responses.push(await sendInTime(run.survivor, request, this))
      await this.#drain(run.isServing)
    }
    return responses
  }

  contents(): Promise<Contents> {
    return this.deployment.stores.contents((name) => this.isLeftOut(name))
  }

  /** Whether a table or key is never compared. */
  isLeftOut(name: string): boolean {
    return this.#isKept(name) || this.settings.ignore(name) || this.timerWrites.ofJobs.has(name)
  }

  /** Restarts the replicas before each run from now on, and returns whether this many runs can still end in time. */
  async beginRestarts(runs: number): Promise<boolean> {
    const began = this.clock.elapsed()
    this.isRestarting = true
    await this.#reset()
    const now = this.clock.elapsed()
    return !this.hasTimeLimit || now + runs * (now - began) < this.#endsAt
  }

  /** The next run starts them again. */
  async killReplicas(): Promise<void> {
    await Promise.all(this.deployment.replicas.map((replica) => replica.kill()))
  }

  /** Doubts all traffic that the proxies did not understand. */
  checkTraffic(): void {
    for (const reason of this.deployment.unreadable) this.doubt('unreadable-traffic', reason)
    for (const use of this.deployment.queues.broker?.unordered ?? [])
      this.doubt('unordered-messages', use)
  }

  /** Whether the service has used RabbitMQ in a way that the proxy distorts, so that no run shows anything. */
  get isDistorted(): boolean {
    return (this.deployment.queues.broker?.unordered.size ?? 0) > 0
  }

  /** A shared service may have further replicas. */
  readonly #isOwn: Eligibility = (index) => index < this.deployment.replicas.length

  readonly #isKept = (name: string): boolean =>
    this.settings.keep(name) ||
    (this.profile.renewed.has(name) &&
      !this.profile.isUsed(name) &&
      !this.timerWrites.ofJobs.has(name) &&
      !isInInvariant(name, this.settings))

  #checkTime(): void {
    if (this.isOutOfTime) throw new TimeLimitError()
  }

  #begin(options: RunOptions): Run {
    for (const statement of this.#previous?.takeUnordered() ?? [])
      if (isLateWrite(statement, this)) this.doubt('unordered-write', statement.shape)
    this.deployment.queues.broker?.noteListeners()
    this.#previous = new Run(this, options)
    return this.#previous
  }

  /** Lets the consumers finish what a start, `setup` or `after` has sent them. */
  async #drain(isServing: Eligibility = this.#isOwn): Promise<void> {
    const { deployment, settings, signal } = this
    const isBusy = (): boolean =>
      deployment.replicas.some(
        (replica, index) =>
          isServing(index) &&
          (replica.isComputing() === true ||
            replica.connections.some(
              ({ queue: [head] }) => head !== undefined && !head.isBlocking,
            )),
      )
    const left = await deployment.queues.drain(isServing, isBusy, settings, signal)
    if (left !== undefined) this.doubt('stuck', left)
  }

  /** Kills the replicas whose listeners have stopped. Unless the run has reported that, it is a doubt. */
  async #killStopped(): Promise<void> {
    const isKnown = this.#previous?.queueFailure !== undefined
    for (const { queue, replica } of isKnown
      ? [...missingListeners(this), ...absentConsumers(this)]
      : await stoppedListeners(this)) {
      this.#checkTime()
      if (!isKnown) this.doubt('unordered-messages', `basic.cancel ${queue}`)
      await this.deployment.replicas[replica]?.kill()
    }
  }

  async #reset(): Promise<void> {
    const { deployment, settings, signal } = this
    signal.throwIfAborted()
    this.#checkTime()
    await this.#killStopped()
    const isGrowing = this.#needsReplica
    this.#needsReplica = false
    if (isGrowing) await deployment.addReplica()
    const hasRestart =
      deployment.replicas.map(({ pid, isRunning }) => isRunning && pid).join() !== this.#setUpPids
    if (this.isRestarting || (hasRestart && deployment.stores.hasSetupIds()))
      await this.killReplicas()
    const dead = deployment.replicas.filter(({ isRunning }) => !isRunning)
    // A process may load data as it starts, and may write some.
    if (dead.length > 0) {
      this.#previous = undefined
      await this.#beforeSetup?.restore(this.#isKept)
    }
    for (const replica of dead) {
      this.#checkTime()
      this.restarts += Number(replica.pid !== undefined)
      this.onProgress()
      await replica.start()
    }
    // A process may listen to a queue of its own, whose name ends with it.
    if (dead.length > 0) deployment.queues.broker?.forget(await stoppedListeners(this))
    if (isGrowing) await this.watchIdle(settings.settleMs)
    const pids = deployment.replicas.map(({ pid }) => pid).join()
    const hasSetup = [settings, ...settings.requests, ...settings.after].some(
      ({ setup }) => setup.length > 0,
    )
    if (!hasSetup || pids === this.#setUpPids) return this.#initial?.restore(this.#isKept)
    this.#previous = undefined
    await this.#beforeSetup?.restore(this.#isKept)
    const from = this.clock.wall()
    await deployment.stores.withSameIds(this.#isKept, async () => {
      deployment.queues.deliverFreely(this.#isOwn)
      await deployment.setUp(settings, async () => {
        await this.#drain()
        deployment.queues.deliverFreely(this.#isOwn)
      })
      await this.clock.sleep(Math.min(setupTailMs, settings.settleMs))
      await this.#drain()
    })
    this.#initial = await deployment.stores.snapshot()
    this.profile.keysOfSetup = new Set(await deployment.stores.expiring(settings.expireMs))
    this.#setupSpan = { from, to: this.clock.wall() }
    this.#setUpPids = pids
  }
}
