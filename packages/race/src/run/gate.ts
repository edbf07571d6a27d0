import type { Command, Connection } from '../proxy/connection.ts'
import type { Replica } from '../service/deployment.ts'
import type { Statement } from '../statement.ts'
import { Actor, isScriptMissing, isSubscription, isUnawaited } from './actor.ts'
import { isParked, senderOf } from './attribution.ts'
import { isActorsWrite, isLateWrite, learnFromLate, writesSharedData } from './late-writes.ts'
import { isPeriodic } from './periodic.ts'
import type { BackgroundStatement } from './profile.ts'
import { outlineOf } from './replies.ts'
import { freeWorkerIndex, noteSharedConnection, recordGap, type RunState } from './run-state.ts'

const unorderedMax = 1_000

/**
 * - `ordering`: actors' statements are held.
 * - `paused`: timers' statements are held too.
 * - `crashed`: everything is held, and belongs to no actor.
 * - `probing`: the actor is parked on purpose, so whatever comes repeatedly is a watchdog's.
 * - `open`: everything passes.
 */
export type GateMode = 'ordering' | 'paused' | 'crashed' | 'probing' | 'open'

/** Sorts the commands of one replica during one run into the steps of its actors, and background traffic. */
export class Gate {
  readonly replica: Replica
  /** The writes that passed while it was open. */
  readonly unordered: Statement[] = []
  /** The MySQL connections that have closed. The server may still hold their locks. */
  readonly closedThreads: Set<number> = new Set()
  /** The time of the last traffic that was not a timer's. */
  activeAt = 0
  readonly #run: RunState
  /** Who has a transaction or a statement open on each MySQL connection. */
  readonly #owners = new Map<Connection, Actor>()
  readonly #feeds = new Map<Actor, BackgroundStatement>()
  readonly #twins = new Map<Command, Command[]>()
  /** The timers' statements that were taken for steps, each with the point before it. */
  readonly #promoted = new WeakMap<Command, string>()
  readonly #probed = new Set<string>()
  #deferred: Command[] = []
  #polls: readonly Command[] = []
  #mode: GateMode = 'ordering'

  constructor(run: RunState, replica: Replica) {
    this.#run = run
    this.replica = replica
  }

  get mode(): GateMode {
    return this.#mode
  }

  get actors(): readonly Actor[] {
    return this.#run.actors.filter(
      ({ replica, state }) => replica === this.replica && state === 'active',
    )
  }

  /** The polls of jobs that wait here. */
  get polls(): readonly Command[] {
    return this.#polls.filter(({ state }) => state === 'held')
  }

  /** Whether a job's worker is over, because its thread has polled again. */
  hasPolledAgain({ job }: Actor): boolean {
    const shape = job?.poll?.statement.shape ?? ''
    const known = this.#run.context.profile.background.get(shape)
    return (
      known?.overlaps === false && this.polls.some(({ statement }) => statement.shape === shape)
    )
  }

  /** Makes a job's poll the first step of a worker. */
  startJob(poll: Command, worker: Actor): void {
    worker.add(poll)
    if (poll.connection.store === 'mysql') this.#owners.set(poll.connection, worker)
    this.#run.log.addCommand(worker, poll)
    poll.release()
  }

  switchTo(mode: GateMode): void {
    this.#mode = mode
    this.releaseDeferred()
    if (mode !== 'open') return
    const { redis } = this.#run.context.deployment.queues
    for (const command of this.replica.connections.flatMap(({ queue }) => queue))
      if (!redis?.has(command)) command.release()
  }

  releaseDeferred(): void {
    if (this.#mode === 'paused' || this.#mode === 'crashed') return
    for (const command of this.#deferred.splice(0)) this.#releaseBackground(command)
  }

  /** Called when a request stands still. It may wait for a statement that was taken for a timer's. */
  promoteDeferred(actor: Actor): void {
    const { profile } = this.#run.context
    const command = this.#mode === 'ordering' ? this.#deferred.shift() : undefined
    if (command?.state !== 'held') return
    // If it still stands after the last one, it has not waited for that.
    const before = actor.last && this.#promoted.get(actor.last)
    if (before !== undefined) profile.refute(before, '')
    if (before !== undefined || !profile.promote(command.statement.shape, actor.point))
      return this.#releaseBackground(command)
    this.#run.isExploratory = true
    actor.touch()
    this.#assign(command, actor)
  }

  onCommand(command: Command): void {
    const { statement, connection } = command
    if (this.#mode === 'crashed') return
    if (this.#mode === 'open') {
      if (statement.kind === 'write' && !command.isBlocking && this.unordered.length < unorderedMax)
        this.unordered.push(statement)
      command.release()
    } else {
      if (connection.queue.some((ahead) => this.#deferred.includes(ahead))) this.releaseDeferred()
      for (const poll of this.polls) if (poll.connection === connection) this.#makeWay(poll)
      this.#sort(command)
    }
    this.#run.wakeup.notify()
  }

  onDone(command: Command): void {
    const { connection, statement } = command
    if (!connection.isInTransaction && connection.queue.length === 0)
      this.#owners.delete(connection)
    const actor = this.actors.find(({ open }) => open.includes(command))
    if (actor !== undefined) this.#complete(command, actor)
    else if (this.#run.context.profile.isUnheld(statement))
      this.activeAt = this.#run.context.clock.elapsed()
    else if (this.#mode === 'ordering') this.#completeBackground(command)
    this.#run.wakeup.notify()
  }

  onEvent({ threadId }: Connection, event: 'open' | 'login' | 'close' | 'message'): void {
    this.activeAt = this.#run.context.clock.elapsed()
    if (event === 'close' && threadId !== undefined) this.closedThreads.add(threadId)
    if (event === 'message' && this.#mode === 'ordering' && !this.actors.some(isThinking))
      this.#startWorker('message')
    this.#run.wakeup.notify()
  }

  /** A poll of Redis must not hold up the requests that share its connection. With an empty reply, it seems to have come earlier. */
  #makeWay({ statement, queueRead }: Command): void {
    if (this.#run.context.profile.background.get(statement.shape)?.canWait) queueRead?.answerEmpty()
  }

  #sort(command: Command): void {
    const { statement, connection } = command
    const { profile } = this.#run.context
    if (isSubscription(statement)) profile.subscriptions.add(statement.shape)
    if (profile.isUnheld(statement)) return command.release()
    const answering = this.actors.find(({ job }) => job?.connection === connection)
    if (answering !== undefined) return this.#assign(command, answering)
    if (this.#isStrayRenewal(statement)) profile.recordBackground(statement, 'watchdog')
    const known = profile.background.get(statement.shape)
    const owner = this.#owners.get(connection)
    if (owner?.state === 'active' && (connection.isInTransaction || known === undefined))
      return this.#assign(command, owner)
    // The transaction is empty, or a poller's.
    if (statement.kind === 'commit' || statement.kind === 'rollback') return command.release()
    const { actors } = this
    const asking = actors.find((one) => isThinking(one) && known?.stepPoints.has(one.point))
    if (asking !== undefined) return this.#assign(command, asking)
    if (known !== undefined) return this.#passBackground(command, known)
    if (this.#isLate(command) && actors.every(isParked)) return command.release()
    const sender = senderOf(command, actors, profile)
    // Taken for work after a response, a timer would be awaited in every run, and so would seem ever more regular.
    if (sender === undefined || (sender.response !== undefined && isPeriodic(statement, profile)))
      return this.#passUnprompted(command)
    if (!actors.every(isParked)) return this.#assign(command, sender)
    const isRegular = profile.regular.has(statement.shape)
    if (this.#mode !== 'probing' && (isRegular || this.#run.isSerial))
      return this.#assign(command, sender)
    // In a pause it may also be the reaction to a timeout, so nothing is learned there.
    if (this.#mode === 'paused') return void this.#deferred.push(command)
    if (!isRegular || this.#probed.has(statement.shape))
      profile.recordBackground(statement, 'watchdog')
    this.#probed.add(statement.shape)
    command.release()
  }

  /**
   * Redisson's watchdog fires too seldom for a probe, and outlives a request that has lost its lock. Only a serial run
   * can show that a request renews its lock itself.
   */
  #isStrayRenewal({ isRenewal, shape }: Statement): boolean {
    const { context, isSerial } = this.#run
    if (!isRenewal || context.profile.regular.has(shape)) return false
    return !isSerial || this.actors.length === 0
  }

  #isLate(command: Command): boolean {
    const { context } = this.#run
    const { actors, replica } = this
    if (actors.some((one) => context.profile.successions.has(one.successionTo(command))))
      return false
    return learnFromLate(command.statement, replica.pid, context)
  }

  #passBackground(command: Command, known: BackgroundStatement): void {
    const { actors } = this
    const { profile, clock } = this.#run.context
    const isSame = ({ shape }: Statement): boolean => shape === command.statement.shape
    known.statement = command.statement
    known.sentAt = clock.elapsed()
    known.connections.set(this.replica, command.connection)
    if (
      this.#run.jobs.includes(known) &&
      (command.queueRead?.isPeek ?? command.queueRead === undefined)
    ) {
      known.canWait =
        command.statement.store === 'mysql' ||
        (command.queueRead !== undefined && known.idleReply === 'none')
      known.overlaps ||=
        this.polls.some(({ statement }) => isSame(statement)) ||
        actors.some(
          (one) => one.job && isSame(one.job.statement) && one.open.length > 0 && !one.isAhead,
        )
      return void (this.#polls = [...this.polls, command])
    }
    const isUntried = ({ point }: Actor): boolean =>
      known.stepPoints.size > 0 && !profile.passedAlone.has(point)
    // If the request goes on without it, it was indeed a timer's.
    const isOnTrial =
      !command.isBlocking &&
      !this.#isLeftOut(command.statement) &&
      actors.some((one) => isThinking(one) && (this.#run.isSerial || isUntried(one)))
    // The timer's may have been taken for the request's, so the two go together.
    const twin = actors
      .flatMap(({ open }) => open)
      .find((one) => one.state === 'held' && isSame(one.statement))
    if (twin !== undefined && known.stepPoints.size > 0)
      this.#twins.getOrInsert(twin, []).push(command)
    else if (this.#mode === 'paused' || isOnTrial) this.#deferred.push(command)
    else this.#releaseBackground(command)
  }

  /** A consumer's read does not go to the server, since the search delivers its messages. */
  #releaseBackground(command: Command): void {
    const { profile, deployment } = this.#run.context
    const known = profile.background.get(command.statement.shape)
    const isConsumers =
      command.queueRead !== undefined &&
      command.state === 'held' &&
      known?.stepPoints.size === 0 &&
      (command.isBlocking || this.#mode !== 'open')
    if (
      !isConsumers ||
      !deployment.queues.redis?.adopt(deployment.replicas.indexOf(this.replica), command)
    )
      return command.release()
    if (known.feedsWorker) profile.revise()
    known.feedsWorker = false
  }

  /** No request is in progress here, so it is a poller's, or a request's that came later than anyone waited. */
  #passUnprompted(command: Command): void {
    const { statement } = command
    const { context } = this.#run
    const isActors =
      isActorsWrite(statement, context) && context.profile.endings.hasServed(this.replica.pid)
    if (!command.isBlocking && (isActors || isLateWrite(statement, context)))
      context.doubt('unordered-write', statement.shape)
    // As a poller's, a request's own statement would pass unordered in every later run.
    else if (!context.profile.regular.has(statement.shape))
      context.profile.recordBackground(statement, 'poller')
    this.#releaseBackground(command)
  }

  #assign(command: Command, actor: Actor): void {
    const { context, log } = this.#run
    const { profile } = context
    const { statement, connection } = command
    const { last, open } = actor
    const gapMs = actor.idleMs
    if (actor.index < 0) this.#admitWorker(actor)
    if (profile.background.has(statement.shape)) this.#promoted.set(command, actor.point)
    profile.refute(actor.point, statement.shape)
    if (open.length === 0 && !actor.isSilent) {
      recordGap(this.#run, actor, statement.shape)
      if (actor.response !== undefined) profile.tailMs = Math.max(profile.tailMs, gapMs)
    }
    if (open.some((other) => other.connection !== connection && !isUnawaited(other)))
      profile.hasParallelStatements = true
    const others = this.actors.filter((other) => other !== actor)
    if (others.every((other) => other.response !== undefined || other.open.length > 0))
      profile.successions.add(actor.successionTo(command))
    const isBehind = (other: Actor): boolean =>
      other.open.some((ahead) => ahead.connection === connection)
    const ahead = others.filter(isBehind)
    const areCrowded = [actor, ...ahead].some(({ job }) => job?.isCrowded)
    if (ahead.length > 0) noteSharedConnection(this.#run, statement.shape, areCrowded)
    if (connection.store === 'mysql') this.#owners.set(connection, actor)
    profile.recordStep(statement)
    profile.endings.recordStatement(actor)
    if (actor.owesResponse) profile.ofRequests.add(statement.shape)
    actor.add(command)
    this.activeAt = actor.activeAt
    if (actor.role === 'request' || actor.owesResponse) this.releaseDeferred()
    if (last === undefined || !isScriptMissing(last) || last.statement.shape !== statement.shape)
      return
    log.substitute(last, command)
    command.release()
  }

  #complete(command: Command, actor: Actor): void {
    const { statement, reply } = command
    actor.complete(command)
    for (const twin of this.#twins.get(command) ?? []) twin.release()
    this.activeAt = actor.activeAt
    this.#run.log.complete(command, command === actor.job?.poll)
    if (isScriptMissing(command) || actor.cycles.record(statement, reply, actor.activeAt)) return
    this.#run.progressAt = actor.activeAt
    for (const other of this.#run.actors)
      if (other !== actor && mayAffect(statement, other)) other.cycles.invalidate()
  }

  #completeBackground(command: Command): void {
    const { statement, reply, isBlocking } = command
    const { context } = this.#run
    const { profile } = context
    // An `XREAD` may have been blocked since the service's start.
    if (isBlocking && reply?.type !== 'closed') profile.recordBackground(statement, 'poller')
    const known = profile.background.get(statement.shape)
    const outline = outlineOf(reply)
    if (known?.source !== 'poller' || outline === 'error') return
    known.isBlocking = isBlocking
    known.idleReply ??= isBlocking ? 'none' : outline
    known.connections.set(this.replica, command.connection)
    if (known.idleReply !== 'none') known.isCountable = false
    const hasChangedRows = reply?.type === 'changed' && reply.count > 0
    if (outline !== known.idleReply) return this.#noteWork(known, hasChangedRows)
    if (hasChangedRows && writesSharedData(statement, context))
      context.doubt('unordered-write', statement.shape)
    if (outline === 'some' && statement.kind === 'write') this.#noteTimerWrite(statement)
  }

  /** Takes a poll that has found work, although the search did not deliver it. */
  #noteWork(known: BackgroundStatement, hasChangedRows: boolean): void {
    const { profile } = this.#run.context
    const wasMiscounted = known.isCountable && this.#run.jobs.includes(known)
    if (wasMiscounted) known.isCountable = false
    if (wasMiscounted || (hasChangedRows && !known.feedsWorker)) profile.revise()
    known.hasFoundWork = true
    known.feedsWorker ||= hasChangedRows
    // A poll that keeps finding the same rows must not renew the wait for its worker.
    if (this.actors.some((one) => one.index < 0 && this.#feeds.get(one) === known)) return
    this.#feeds.set(this.#startWorker(known.statement.shape), known)
  }

  /** Takes a write that has an effect whether or not the service is idle. */
  #noteTimerWrite(statement: Statement): void {
    const { context } = this.#run
    const { profile, timerWrites } = context
    for (const name of statement.writes) profile.renewed.add(name)
    // The script that polls a queue names the queue's keys, even while it changes none.
    const isPoll =
      statement.store === 'redis' && statement.writes.some((name) => profile.isUsed(name))
    if (isPoll || this.#isLeftOut(statement)) return
    const isJob =
      timerWrites.hasNewValues(statement, this.replica.pid, profile.ofRequests.size === 0) ||
      (statement.store === 'mysql' && statement.reads.some((name) => profile.isWritten(name)))
    if (!isJob || statement.writes.every((name) => timerWrites.ofJobs.has(name))) return
    context.doubt('unordered-write', statement.shape)
    // What the job has moved is missing where it came from.
    const sources = [...profile.background.values()]
      .flatMap((known) => (known.source === 'poller' ? known.statement.writes : []))
      .filter((name) => profile.isUsed(name))
    for (const name of [...sources, ...statement.writes]) timerWrites.ofJobs.add(name)
    profile.revise()
  }

  #startWorker(entry: string): Actor {
    const worker = new Actor('worker', -1, this.replica, entry, this.#run.context.clock)
    for (const actor of this.actors)
      if (actor.role === 'worker' && actor.index >= 0 && actor.open.length === 0 && !actor.job)
        actor.end()
    worker.start()
    if (!this.#run.context.profile.thinkTimes.wasSilent(worker.point))
      this.activeAt = worker.activeAt
    this.#run.actors.push(worker)
    return worker
  }

  #admitWorker(worker: Actor): void {
    const { context } = this.#run
    worker.index = freeWorkerIndex(this.#run)
    const feed = this.#feeds.get(worker)
    if (feed?.feedsWorker === false) context.profile.revise()
    context.profile.hasWorkers = true
    if (feed !== undefined) feed.feedsWorker = true
  }

  /**
   * Whether it names no data that is compared. Holding such a timer would show nothing, and a request may wait for it,
   * as for the lease of a worker id or a pooled connection.
   */
  #isLeftOut({ kind, reads, writes }: Statement): boolean {
    const { keep, ignore } = this.#run.context.settings
    const names = [...reads, ...writes]
    return names.length === 0 ? kind === 'read' : names.every((name) => keep(name) || ignore(name))
  }
}

/** Whether a request is between a reply and its next statement. */
function isThinking(actor: Actor): boolean {
  return actor.owesResponse && actor.open.length === 0
}

function mayAffect({ kind, store, writes }: Statement, actor: Actor): boolean {
  const { names } = actor.cycles
  if (kind === 'read') return false
  if (writes.length === 0 || names.length === 0) return store === actor.last?.statement.store
  return writes.some((name) => names.includes(name))
}
