// Over 450 lines: every rule on what happens next in a run, in the order in which `#takeSteps` asks them.
import type { Clock } from '@lockstep/process'
import type { RaceFault, RaceResponse } from '../file/settings.ts'
import type { RaceBreakpoint } from '../options.ts'
import type { Command } from '../proxy/connection.ts'
import type { QueueFailure, RaceStep } from '../result.ts'
import type { RacePlan } from '../schedule/plan.ts'
import { Scheduler } from '../schedule/scheduler.ts'
import type { Replica } from '../service/deployment.ts'
import type { Statement } from '../statement.ts'
import { Actor } from './actor.ts'
import { Deliveries, type Expiries } from './deliveries.ts'
import { Gate } from './gate.ts'
import { Injector, pauseMsOf } from './injector.ts'
import { stoppedConsumer, stoppedListeners } from './listeners.ts'
import { type ActorMove, movesNearBroker, movesOf } from './moves.ts'
import { Quiescence } from './quiescence.ts'
import { lineOf } from '../file/request-line.ts'
import { isIndeterminate, noResponse } from './replies.ts'
import { isOverdue, recordGap, type RunContext, type RunState } from './run-state.ts'
import { StepLog } from './step-log.ts'
import { Wakeup } from './wakeup.ts'

const stepsMax = 10_000
/** How long a request is held to make its watchdog show. If some step is irregular, it is held for `settleMs`. */
const probeMs = 400
/** The time between two attempts when only time can help. */
const idleMs = 10

/** Looks into the service between the steps of a run. Its time does not count towards `requestTimeoutMs`. */
export interface Inspector {
  /** Whether keys expire only where the plan says so. */
  readonly suspendsExpiry: boolean
  /** `command` is still held. Without one, the actor is about to start. */
  beforeStep(actor: Actor, command: Command | undefined, steps: readonly RaceStep[]): Promise<void>
}

export interface RunOptions {
  /** Makes the run serial: only these requests are sent, one after the other. */
  readonly order?: readonly number[]
  /** The numbers of steps after which a serial run stops, to find watchdogs. */
  readonly probes?: readonly number[]
  readonly expiries?: Expiries
  readonly plan?: RacePlan
  /** A queue whose messages pile up. */
  readonly withheld?: string
  /** Whether a crash kills and restarts the process even where that could be spared. */
  readonly isCrashReal?: boolean
  readonly breakpoint?: RaceBreakpoint | undefined
  readonly inspector?: Inspector
}

/** One run of the requests, in which one statement at a time reaches the servers. */
export class Run {
  readonly scheduler: Scheduler
  /** The requests that were sent twice. */
  readonly retried: Set<number> = new Set()
  /** Why it ended early, if a queue is to blame. */
  queueFailure: QueueFailure | undefined
  readonly #options: RunOptions
  readonly #clock: Clock
  readonly #state: RunState
  readonly #requests: readonly Actor[]
  readonly #gates: readonly Gate[]
  readonly #quiescence: Quiescence
  readonly #injector: Injector
  readonly #deliveries: Deliveries
  readonly #abort = new AbortController()
  /** The HTTP requests without a response, also those of a replica that counts as crashed. */
  readonly #pending = new Set<{ readonly replica: Replica }>()
  #last: ActorMove | undefined
  #probedAt = -1
  /** Who is paused, and until when the others may wait for it. */
  #pause: { readonly actor: Actor; endsAt?: number } | undefined

  constructor(context: RunContext, options: RunOptions) {
    const { settings, deployment, clock } = context
    const all = settings.requests.flatMap((request, index) => {
      const replica = deployment.replicas[index % settings.replicas]
      return replica ? [new Actor('request', index, replica, lineOf(request), clock)] : []
    })
    this.#options = options
    this.#clock = clock
    this.#requests = options.order?.flatMap((index) => all[index] ?? []) ?? all
    this.#state = {
      context,
      isSerial: options.order !== undefined,
      withheld: options.withheld,
      jobs: context.profile.jobs,
      actors: [...this.#requests],
      log: new StepLog(),
      wakeup: new Wakeup(context),
      progressAt: this.#clock.elapsed(),
      isDebugging: false,
      isExploratory: false,
      needsReplica: false,
    }
    this.scheduler = new Scheduler(options.plan ?? [], options.order ? 0 : settings.bound)
    this.#gates = deployment.replicas.map((replica) => new Gate(this.#state, replica))
    for (const gate of this.#gates) gate.replica.listener = gate
    this.#quiescence = new Quiescence(this.#state, this.#gates, () => this.#findMessages())
    this.#injector = new Injector(this.#state)
    this.#deliveries = new Deliveries(
      this.#state,
      this.#gates,
      this.#injector,
      options.expiries?.messages,
    )
  }

  get steps(): readonly RaceStep[] {
    return this.#state.log.steps
  }

  /** By the index of each request that has ended. */
  get responses(): ReadonlyMap<number, RaceResponse> {
    return new Map(
      this.#requests.flatMap(({ index, response }) => (response ? [[index, response]] : [])),
    )
  }

  get isExploratory(): boolean {
    return this.#state.isExploratory
  }

  get needsReplica(): boolean {
    return this.#state.needsReplica
  }

  /** The deliveries whose workers have not finished. */
  get unfinishedJobs(): readonly string[] {
    return this.#state.actors.flatMap((one) =>
      one.job && one.owesResponse ? [one.job.statement.shape] : [],
    )
  }

  /** The indexes of the requests that stopped waiting for a statement while the search held it. */
  get timedOut(): readonly number[] {
    return this.#requests.flatMap(({ index, hasTimedOut }) => (hasTimedOut ? [index] : []))
  }

  get wipedBy(): string | undefined {
    return this.#injector.wipedBy
  }

  /** A replica that has not crashed. */
  get survivor(): Replica | undefined {
    return this.#gates.find(({ mode, replica }) => mode !== 'crashed' && replica.isRunning)?.replica
  }

  /** Takes steps until all is over. Returns false if the service got stuck. */
  async play(): Promise<boolean> {
    const hasEnded = await this.#takeSteps()
    const stopped = this.queueFailure
      ? undefined
      : await stoppedConsumer(this.#state, this.isServing)
    if (stopped !== undefined)
      this.queueFailure = { type: 'stopped-listener', queue: stopped.queue }
    return hasEnded || stopped !== undefined
  }

  async #takeSteps(): Promise<boolean> {
    while (this.steps.length < stepsMax && (await this.#quiescence.reach())) {
      if (!(await this.#awaitListeners())) return true
      await this.#findMessages()
      await this.#stopIfAsked()
      if (await this.#deliveries.takeAtOnce(this.#last?.by)) continue
      const moves = await this.#moves()
      if (await this.#prolongPause(moves)) continue
      if (moves.some(({ isSpinning }) => !isSpinning)) await this.#decide(moves)
      else if (await this.#endFault()) continue
      else if (this.#state.actors.some(({ state }) => state === 'active'))
        await this.#passTime(moves)
      else if (await this.#retry()) continue
      else if (!(await this.#deliveries.jobs.noteLeftWork())) {
        this.#checkQueues()
        return true
      }
    }
    return false
  }

  /** Whether the replica with this index may get messages. */
  readonly isServing = (index: number): boolean => {
    const gate = this.#gates[index]
    return gate !== undefined && gate.mode !== 'crashed'
  }

  /** Lets the statements and the messages of all replicas pass, except those of a crashed one. */
  open(): void {
    for (const gate of this.#gates) if (gate.mode !== 'crashed') gate.switchTo('open')
    this.#state.context.deployment.queues.deliverFreely(this.isServing)
  }

  /** Waits, and returns the writes that passed open gates meanwhile. */
  async watch(ms: number): Promise<readonly Statement[]> {
    this.takeUnordered()
    await this.#state.wakeup.sleep(ms)
    return this.takeUnordered()
  }

  /** The writes that have passed open gates since the last call. The gates stay open after `close`, until the next run. */
  takeUnordered(): readonly Statement[] {
    return this.#gates.flatMap(({ unordered }) => unordered.splice(0))
  }

  /** Lets the requests that are left run to their end, or kills their replicas, so that nothing reaches the next run. */
  async close(): Promise<void> {
    const { wakeup, context } = this.#state
    const { profile, settings, deployment } = context
    const busy = (): readonly Replica[] => [
      ...[...this.#pending].map(({ replica }) => replica),
      ...[...deployment.queues.unsettled].flatMap(
        ({ replica }) => deployment.replicas[replica] ?? [],
      ),
    ]
    const hasSpared = this.#gates.some(({ mode }) => mode === 'crashed')
    try {
      for (const actor of this.#state.actors) actor.end()
      for (const gate of this.#gates) gate.switchTo('open')
      await deployment.queues.hold()
      await wakeup.until(() => busy().length === 0, settings.settleMs)
      await Promise.all(busy().map((replica) => replica.kill()))
      if (hasSpared && profile.tailMs > 0) await wakeup.sleep(1.5 * profile.tailMs + idleMs)
    } finally {
      this.#abort.abort()
      this.takeUnordered()
    }
  }

  #findMessages(): Promise<void> {
    return this.#deliveries.refresh(this.#last?.by)
  }

  /** Returns false if one has stopped. A replica with an actor is not awaited, since a held step may delay its listener. */
  async #awaitListeners(): Promise<boolean> {
    const state = this.#state
    const isIdle = (index: number): boolean =>
      this.isServing(index) && this.#gates[index]?.actors.length === 0
    const began = this.#clock.elapsed()
    const [stopped] = await stoppedListeners(state.context, isIdle)
    state.progressAt += this.#clock.elapsed() - began
    if (stopped !== undefined)
      this.queueFailure = { type: 'stopped-listener', queue: stopped.queue }
    return stopped === undefined
  }

  /** Called when all is over. A message may wait for a request that a serial run leaves out. */
  #checkQueues(): void {
    const { context } = this.#state
    const queue = this.#deliveries.endlessQueue
    this.#deliveries.noteUntested()
    if (queue !== undefined && this.#requests.length === context.settings.requests.length)
      this.queueFailure = { type: 'endless-requeue', queue }
  }

  /** The moves, once the one that the plan needs has had time to arrive. */
  async #moves(): Promise<readonly ActorMove[]> {
    const { wakeup, context } = this.#state
    const { due } = this.scheduler
    const isThere = (move: ActorMove): boolean =>
      move.isRepeat || (move.actor === due?.actor && move.shape === due.shape)
    const current = (): readonly ActorMove[] => movesOf(this.#state, this.#deliveries.moves())
    const moves = current()
    if (due === undefined || due.fault === 'retry' || moves.some(isThere)) return moves
    if (moves.every(({ isSpinning }) => isSpinning)) return moves
    await wakeup.until(() => current().some(isThere), context.settings.settleMs)
    this.#state.progressAt = this.#clock.elapsed()
    await this.#findMessages()
    return current()
  }

  async #decide(moves: readonly ActorMove[]): Promise<void> {
    const running = this.#last?.by
    const own = moves.filter(({ by, isSpinning }) => by === running && !isSpinning)
    if (own[0]?.isRepeat) return this.#take(own[0])
    const hasJustStarted =
      own.length > 0 && running?.role === 'request' && this.#last?.command === undefined
    const fewer = this.#last && movesNearBroker(this.#last, own, moves)
    // In a process of its own, nobody can tell that a request has begun before its first statement.
    const choices = hasJustStarted && !this.#isShared ? own : (fewer ?? moves)
    const delays = own.length === 0 || hasJustStarted || fewer ? [] : await this.#delays(moves)
    const { move, fault } = this.scheduler.choose({ moves: choices, delays })
    if (running !== undefined && fault === 'pause') {
      await this.#injector.pause(running, this.#gateOf(running))
      this.#pause = { actor: running }
    }
    if (running !== undefined && fault === 'expire' && !move.needsFault)
      await this.#injector.expire(running, await this.#injector.expiring())
    if (move.command === undefined && move.actor === this.#options.expiries?.keysBefore)
      await this.#injector.expire(move.by, await this.#injector.expiring())
    await this.#stopIfAsked()
    if (this.#options.inspector) await this.#inspect(this.#options.inspector, move)
    if (move.isDelivery) return this.#deliver(move, fault)
    if (fault !== 'crash') return this.#take(move, fault)
    const canSpare =
      !this.#isShared && this.#gates.length > 1 && !this.#state.context.profile.hasWorkers
    await this.#injector.crash(
      move.by,
      this.#gateOf(move.by),
      this.#options.isCrashReal || !canSpare,
    )
  }

  async #inspect(inspector: Inspector, { by, command }: ActorMove): Promise<void> {
    if (inspector.suspendsExpiry) await this.#injector.suspendExpiry()
    const began = this.#clock.elapsed()
    await inspector.beforeStep(by, command, this.steps)
    const state = this.#state
    state.progressAt = Math.min(
      this.#clock.elapsed(),
      state.progressAt + this.#clock.elapsed() - began,
    )
  }

  async #delays(moves: readonly ActorMove[]): Promise<readonly RaceFault[]> {
    if (!this.scheduler.hasRoomForFault) return []
    const { faults } = this.#state.context.settings
    const delays: RaceFault[] = []
    if (faults.includes('expire') && (await this.#injector.canNoticeExpiry())) delays.push('expire')
    const hasRival = moves.some(({ by }) => by !== this.#last?.by)
    if (faults.includes('pause') && (hasRival || this.#requests.length === 1)) delays.push('pause')
    return delays
  }

  #deliver(move: ActorMove, fault?: RaceFault): Promise<void> {
    this.#last = move
    return this.#deliveries.take(move, fault)
  }

  #take(move: ActorMove, fault?: RaceFault): void {
    const { by, command } = move
    const { context, log } = this.#state
    const gate = this.#gateOf(by)
    if (gate.mode === 'open' || (gate.mode === 'paused' && !this.#isShared))
      gate.switchTo('ordering')
    this.#last = move
    if (by === this.#pause?.actor) this.#pause = undefined
    if (command === undefined) {
      if (this.#isShared) log.add({ type: 'start', actor: by.index })
      return this.#send(by)
    }
    if (by.role === 'request' && command.statement.message?.type === 'publish')
      context.deployment.queues.broker?.resetRounds()
    for (const overtaken of by.overtakeWith(command)) log.markOvertaken(overtaken)
    log.addCommand(
      by,
      command,
      fault === 'disconnect' || fault === 'lost-reply' ? fault : undefined,
    )
    if (fault === 'disconnect' || fault === 'lost-reply') by.broken = command
    if (fault === 'disconnect') command.connection.cut()
    else command.release(fault === 'lost-reply' ? fault : undefined)
  }

  #send(actor: Actor): void {
    const { context, log, wakeup } = this.#state
    const request = context.settings.requests[actor.index]
    if (request === undefined) return
    const [call, gate, isRetry] = [
      { replica: actor.replica },
      this.#gateOf(actor),
      this.retried.has(actor.index),
    ]
    this.#pending.add(call)
    actor.start()
    gate.activeAt = this.#state.progressAt = actor.activeAt
    void call.replica.send(request, this.#abort.signal).then((response) => {
      this.#pending.delete(call)
      wakeup.notify()
      if (!actor.owesResponse || isRetry !== this.retried.has(actor.index)) return
      if (!actor.isSilent && actor.open.length === 0) recordGap(this.#state, actor, '')
      context.profile.refute(actor.point, '')
      actor.respond(response)
      gate.activeAt = this.#state.progressAt = actor.activeAt
      gate.timers.releaseDeferred()
      log.add({ type: 'response', actor: actor.index, response })
    })
  }

  /** While another request waits, a pause lasts up to twice as long, so that the wait can time out. Returns whether it goes on. */
  async #prolongPause(moves: readonly ActorMove[]): Promise<boolean> {
    const [pause, state] = [this.#pause, this.#state]
    const others = moves.filter(({ by }) => by !== pause?.actor)
    if (pause === undefined || others.some(({ isSpinning }) => !isSpinning)) return false
    if (!state.actors.some((actor) => actor !== pause.actor && actor.owesResponse)) return false
    pause.endsAt ??= this.#clock.elapsed() + pauseMsOf(state.context.settings)
    if (this.#clock.elapsed() > pause.endsAt) return false
    if (others[0] !== undefined) this.#take(others[0])
    await state.wakeup.sleep(idleMs)
    state.progressAt = this.#clock.elapsed()
    return true
  }

  /** When nothing else can happen, a paused replica resumes, and a dead one restarts. Returns whether one did. */
  async #endFault(): Promise<boolean> {
    const paused = this.#gates.find(({ mode }) => mode === 'paused')
    const dead = this.#gates.find(({ replica }) => !replica.isRunning)
    paused?.switchTo('ordering')
    if (dead !== undefined) await this.#injector.restart(dead)
    return paused !== undefined || dead !== undefined
  }

  /** All that are left wait. If they wait for a key that nobody will delete, its TTL need not really pass. */
  async #passTime(spinning: readonly ActorMove[]): Promise<void> {
    const { actors, wakeup } = this.#state
    const waiters = actors.filter(({ state }) => state === 'active')
    const [first] = waiters
    const isOrphaned =
      this.scheduler.taken.fault !== undefined || (waiters.length === 1 && spinning.length > 0)
    if (
      first &&
      isOrphaned &&
      waiters.every(
        ({ last }) => last?.statement.store === 'redis' && last.reply?.type !== 'closed',
      )
    ) {
      const isAwaited = (key: string): boolean =>
        waiters.every(({ cycles }) => cycles.names.includes(key))
      const keys = (await this.#injector.expiring()).filter(isAwaited)
      const hasExpired = this.steps.filter(({ type }) => type === 'expire').length > actors.length
      if (keys.length > 0 && !hasExpired) return this.#injector.expire(first, keys)
    }
    await wakeup.next(idleMs)
    const [longest] = spinning.toSorted((a, b) => a.by.activeAt - b.by.activeAt)
    if (longest !== undefined && !isOverdue(this.#state)) this.#take(longest)
  }

  /** A client without a clear response sends its request once more. Returns whether one did. */
  async #retry(): Promise<boolean> {
    const { context, isSerial, log } = this.#state
    if (isSerial || !context.settings.faults.includes('retry')) return false
    const once = this.#requests.filter(({ index }) => !this.retried.has(index))
    const failed = once.find(({ response }) => isIndeterminate(response ?? noResponse))
    const index = failed?.index ?? this.scheduler.chooseRetry(once.map((actor) => actor.index))
    const actor = once.find((one) => one.index === index)
    if (actor === undefined) return false
    // It comes after the locks of its failed attempt have expired.
    if (failed !== undefined && this.scheduler.taken.fault !== undefined)
      await this.#injector.expire(actor, await this.#injector.expiring())
    if (this.#gateOf(actor).mode === 'crashed') actor.replica = this.survivor ?? actor.replica
    this.#gateOf(actor).switchTo('ordering')
    this.retried.add(actor.index)
    log.add({ type: 'retry', actor: actor.index })
    this.#send(actor)
    return true
  }

  /** Stops for a probe or a debugger. */
  async #stopIfAsked(): Promise<void> {
    const { probes, breakpoint } = this.#options
    const state = this.#state
    if (this.#last?.by.ready.length && probes?.includes(this.steps.length)) {
      const gate = this.#gateOf(this.#last.by)
      if (this.#probedAt === this.steps.length) return
      this.#probedAt = this.steps.length
      gate.switchTo('probing')
      const { profile, settings } = state.context
      await state.wakeup.sleep(
        Math.max(probeMs, profile.irregular.size > 0 ? settings.settleMs : 0),
      )
      gate.switchTo('ordering')
      state.progressAt = this.#clock.elapsed()
    }
    if (breakpoint === undefined) return
    await this.#injector.suspendExpiry()
    if (state.isDebugging || this.steps.length + 1 < breakpoint.step) return
    state.isDebugging = true
    await breakpoint.wait(
      [...this.steps],
      this.#gates.map(({ replica }) => replica.pid),
    )
  }

  /** Whether requests share a process. */
  get #isShared(): boolean {
    const { replicas, requests } = this.#state.context.settings
    return replicas < requests.length
  }

  #gateOf(actor: Actor): Gate {
    const gate = this.#gates.find(({ replica }) => replica === actor.replica)
    if (gate === undefined) throw new RangeError('An actor has no replica')
    return gate
  }
}
