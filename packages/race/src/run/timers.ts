/**
 * A timer's statement is no step, and usually passes at once. It waits in four cases:
 *
 * - It is the poll of a job, which the search delivers.
 * - A request may have sent it. If the request goes on without the reply, it has not.
 * - It equals a step that is held. Either of the two may be the request's, so they pass together.
 * - Its process is paused.
 */
import type { Command } from '../proxy/connection.ts'
import type { Replica } from '../service/deployment.ts'
import type { Statement } from '../statement.ts'
import { Actor, isThinking } from './actor.ts'
import { writesSharedData } from './late-writes.ts'
import type { BackgroundStatement, TimerWrite } from './profile.ts'
import { outlineOf } from './replies.ts'
import { freeWorkerIndex, type GateMode, type RunState } from './run-state.ts'

/** What the timers need of their replica's gate. */
export interface TimersGate {
  readonly replica: Replica
  readonly mode: GateMode
  readonly actors: readonly Actor[]
  activeAt: number
}

/** The background statements of one replica during one run. */
export class Timers {
  readonly #run: RunState
  readonly #gate: TimersGate
  /** The workers that were started for a poll which passed and found something. */
  readonly #feeds = new Map<Actor, BackgroundStatement>()
  /** The timers' statements that were taken for steps, each with the equal ones that wait for it. */
  readonly #promoted = new WeakMap<Command, Command[]>()
  /** By shape, the latest of the pollers' writes, with the very latest at the end. */
  readonly #writes = new Map<string, TimerWrite>()
  #deferred: Command[] = []
  #polls: readonly Command[] = []

  constructor(run: RunState, gate: TimersGate) {
    this.#run = run
    this.#gate = gate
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

  /** The returned function tells whether this process has tried to take a job's lock since this call, and was refused. */
  watchGuard({ guard }: BackgroundStatement): () => boolean {
    const before = guard && this.#writes.get(guard.statement.shape)
    return () => {
      const latest = guard && this.#writes.get(guard.statement.shape)
      return latest !== before && latest?.outline !== guard?.outline
    }
  }

  /** Nothing may wait behind a timer's statement. With an empty reply, a poll of Redis seems to have come earlier. */
  makeWayFor({ connection }: Command): void {
    const { background } = this.#run.context.profile
    if (connection.queue.some((ahead) => this.#deferred.includes(ahead))) this.releaseDeferred()
    for (const poll of this.polls)
      if (poll.connection === connection && background.get(poll.statement.shape)?.canWait)
        poll.queueRead?.answerEmpty()
  }

  /** Takes a statement of a known timer. Returns the actor whose step it is instead, if there is one. */
  onCommand(command: Command, known: BackgroundStatement): Actor | undefined {
    const { context, isSerial, jobs } = this.#run
    const { actors, replica, mode } = this.#gate
    const { statement, connection, queueRead, isBlocking } = command
    const sender = this.#senderOf(command, known)
    if (sender !== undefined) return sender
    known.statement = statement
    known.sentAt = context.clock.elapsed()
    known.connections.set(replica, connection)
    const twin = actors
      .flatMap(({ open, last }) => (open.length > 0 ? open : (last ?? [])))
      .find((step) => this.#promoted.has(step) && step.statement.text === statement.text)
    const mayHaveSent = (actor: Actor): boolean =>
      isThinking(actor) &&
      (isSerial || (known.stepPoints.size > 0 && !context.profile.passedAlone.has(actor.point)))
    const isOnTrial = !isBlocking && !this.#isLeftOut(statement) && actors.some(mayHaveSent)
    if (jobs.includes(known) && (queueRead === undefined || queueRead.isPeek))
      this.#holdPoll(command, known)
    else if (twin !== undefined && twin.state !== 'done') this.#promoted.get(twin)?.push(command)
    else if (mode === 'paused' || (isOnTrial && twin === undefined)) this.defer(command)
    else this.release(command)
    return undefined
  }

  defer(command: Command): void {
    this.#deferred.push(command)
  }

  releaseDeferred(): void {
    const { mode } = this.#gate
    if (mode === 'paused' || mode === 'crashed') return
    for (const command of this.#deferred.splice(0)) this.release(command)
  }

  /** A consumer's read does not go to the server, since the search delivers its messages. */
  release(command: Command): void {
    const { profile, deployment } = this.#run.context
    const { replica, mode } = this.#gate
    const known = profile.background.get(command.statement.shape)
    const isConsumers =
      command.state === 'held' &&
      known?.stepPoints.size === 0 &&
      (command.isBlocking || mode !== 'open')
    if (
      !isConsumers ||
      !deployment.queues.redis?.adopt(deployment.replicas.indexOf(replica), command)
    )
      return command.release()
    if (known.feedsWorker) profile.revise()
    known.feedsWorker = false
  }

  /** Called when a request stands still. Returns a deferred statement that it may be waiting for. */
  promoteFor(actor: Actor): Command | undefined {
    const { profile } = this.#run.context
    const command = this.#gate.mode === 'ordering' ? this.#deferred.shift() : undefined
    if (command?.state !== 'held') return undefined
    const followsPromoted = actor.last !== undefined && this.#promoted.has(actor.last)
    if (!profile.promote(command.statement.shape, actor.point, followsPromoted))
      return void this.release(command)
    const twins = this.#deferred.filter((one) => one.statement.text === command.statement.text)
    this.#deferred = this.#deferred.filter((one) => !twins.includes(one))
    this.#promoted.set(command, twins)
    return command
  }

  /** Called when a step is done. */
  releaseTwinsOf(step: Command): void {
    for (const twin of this.#promoted.get(step)?.splice(0) ?? []) this.release(twin)
  }

  /** Learns from the reply to a statement that was no step. */
  onDone({ statement, reply, isBlocking, connection }: Command): void {
    const { context } = this.#run
    const { profile } = context
    // An `XREAD` may have been blocked since the service's start.
    if (isBlocking && reply?.type !== 'closed') profile.recordBackground(statement, 'poller')
    const known = profile.background.get(statement.shape)
    const outline = outlineOf(reply)
    if (known?.source !== 'poller' || outline === 'error') return
    if (statement.kind === 'write' && !this.#run.jobs.includes(known)) {
      this.#writes.delete(statement.shape)
      this.#writes.set(statement.shape, { statement, outline })
    }
    known.isBlocking = isBlocking
    known.canBeEmpty ||= (reply?.type === 'rows' || reply?.type === 'changed') && reply.count === 0
    known.idleReply ??= isBlocking ? 'none' : outline
    known.connections.set(this.#gate.replica, connection)
    if (known.idleReply !== 'none') known.isCountable = false
    const hasChangedRows = reply?.type === 'changed' && reply.count > 0
    if (outline !== known.idleReply) return this.#noteWork(known, hasChangedRows)
    if (hasChangedRows && writesSharedData(statement, context))
      context.doubt('unordered-write', statement.shape)
    if (outline === 'some' && statement.kind === 'write') this.#noteWrite(statement)
  }

  /** Starts a worker for whatever may follow a poll or a message of Pub/Sub. */
  startWorker(entry: string): Actor {
    const { context, actors } = this.#run
    const gate = this.#gate
    const worker = new Actor('worker', -1, gate.replica, entry, context.clock)
    for (const actor of gate.actors)
      if (actor.role === 'worker' && actor.index >= 0 && actor.open.length === 0 && !actor.job)
        actor.end()
    worker.start()
    if (!context.profile.thinkTimes.wasSilent(worker.point)) gate.activeAt = worker.activeAt
    actors.push(worker)
    return worker
  }

  /** Called with the first statement of such a worker. From the next run on, its poll is a job's. */
  admit(worker: Actor): void {
    const { profile } = this.#run.context
    const feed = this.#feeds.get(worker)
    worker.index = freeWorkerIndex(this.#run)
    profile.hasWorkers = true
    if (feed?.feedsWorker !== false) return
    feed.feedsWorker = true
    profile.revise()
  }

  /**
   * A request that is known to send the same shape here, a worker that collects a batch, or one that reads the rows which
   * its poll has just claimed.
   */
  #senderOf(command: Command, known: BackgroundStatement): Actor | undefined {
    const { actors } = this.#gate
    const { reads, shape } = command.statement
    const asking = actors.find((one) => isThinking(one) && known.stepPoints.has(one.point))
    if (asking !== undefined) this.#promoted.set(command, [])
    const collector = actors.find((one) => isCollecting(one, command))
    if (collector !== undefined) return collector
    const claimer = actors.find(
      ({ job, last, open }) =>
        open.length === 0 &&
        last === job?.poll &&
        last?.statement.shape !== shape &&
        last?.statement.writes.some((name) => reads.includes(name)),
    )
    if (claimer === undefined) return asking
    if (known.feedsWorker) this.#run.context.profile.revise()
    known.feedsWorker = false
    return claimer
  }

  #holdPoll(command: Command, known: BackgroundStatement): void {
    const { statement, queueRead } = command
    const isSame = ({ shape }: Statement): boolean => shape === statement.shape
    const isAtWork = ({ job, open, isAhead }: Actor): boolean =>
      job !== undefined && isSame(job.statement) && open.length > 0 && !isAhead
    known.canWait =
      statement.store === 'mysql' || (queueRead !== undefined && known.idleReply === 'none')
    const earlier = this.polls.filter((one) => isSame(one.statement))
    const overlaps = earlier.length > 0 || this.#gate.actors.some(isAtWork)
    if (overlaps && !known.overlaps && known.connections.size === 1)
      this.#run.context.profile.revise()
    known.overlaps ||= overlaps
    known.guard = [...this.#writes.values()].at(-1) ?? known.guard
    this.#polls = [...this.polls, command]
    // Each held poll has a connection, so they would soon leave none in the pool for the actors.
    if (known.canBeEmpty && known.idleReply === 'none')
      for (const poll of earlier) poll.releaseAsEmpty?.()
  }

  /** Takes a poll that has found work, although the search did not deliver it. */
  #noteWork(known: BackgroundStatement, hasChangedRows: boolean): void {
    const wasMiscounted = known.isCountable && this.#run.jobs.includes(known)
    if (wasMiscounted) known.isCountable = false
    if (wasMiscounted || (hasChangedRows && !known.feedsWorker)) this.#run.context.profile.revise()
    known.hasFoundWork = true
    known.feedsWorker ||= hasChangedRows
    // A poll that keeps finding the same rows must not renew the wait for its worker.
    if (this.#gate.actors.some((one) => one.index < 0 && this.#feeds.get(one) === known)) return
    this.#feeds.set(this.startWorker(known.statement.shape), known)
  }

  /** Takes a write that has an effect whether or not the service is idle. */
  #noteWrite(statement: Statement): void {
    const { context } = this.#run
    const { profile, timerWrites } = context
    for (const name of statement.writes) profile.renewed.add(name)
    // The script that polls a queue names the queue's keys, even while it changes none.
    const isPoll =
      statement.store === 'redis' && statement.writes.some((name) => profile.isUsed(name))
    if (isPoll || this.#isLeftOut(statement)) return
    const isJob =
      timerWrites.hasNewValues(statement, this.#gate.replica.pid, profile.ofRequests.size === 0) ||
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

/** Whether a worker pops again, although it has done nothing with the messages that it has got. */
function isCollecting({ job, last, open }: Actor, { statement, isBlocking }: Command): boolean {
  const { shape } = statement
  if (isBlocking || open.length > 0 || job?.poll || job?.statement.shape !== shape) return false
  return last === undefined || (last.statement.shape === shape && outlineOf(last.reply) === 'some')
}
