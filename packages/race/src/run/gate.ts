import type { Command, Connection } from '../proxy/connection.ts'
import type { Replica } from '../service/deployment.ts'
import type { Statement } from '../statement.ts'
import { type Actor, isScriptMissing, isSubscription, isThinking, isUnawaited } from './actor.ts'
import { isParked, senderOf } from './attribution.ts'
import { isActorsWrite, isLateWrite } from './late-writes.ts'
import { type GateMode, noteSharedConnection, recordGap, type RunState } from './run-state.ts'
import { Timers } from './timers.ts'

const unorderedMax = 1_000

/** Sorts the commands of one replica during one run into the steps of its actors, and background traffic. */
export class Gate {
  readonly replica: Replica
  readonly timers: Timers
  /** The writes that passed while it was open. */
  readonly unordered: Statement[] = []
  /** The MySQL connections that have closed. The server may still hold their locks. */
  readonly closedThreads: Set<number> = new Set()
  /** The time of the last traffic that was not a timer's. */
  activeAt = 0
  readonly #run: RunState
  /** Who has a transaction or a statement open on each MySQL connection. */
  readonly #owners = new Map<Connection, Actor>()
  readonly #probed = new Set<string>()
  #mode: GateMode = 'ordering'

  constructor(run: RunState, replica: Replica) {
    this.#run = run
    this.replica = replica
    this.timers = new Timers(run, this)
  }

  get mode(): GateMode {
    return this.#mode
  }

  get actors(): readonly Actor[] {
    return this.#run.actors.filter(
      ({ replica, state }) => replica === this.replica && state === 'active',
    )
  }

  /** Whether one of its actors has an open transaction. */
  get hasTransaction(): boolean {
    return this.#owners.keys().some(({ isInTransaction }) => isInTransaction)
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
    this.timers.releaseDeferred()
    if (mode !== 'open') return
    const { redis } = this.#run.context.deployment.queues
    for (const command of this.replica.connections.flatMap(({ queue }) => queue))
      if (!redis?.has(command)) command.release()
  }

  /** Called when a request stands still. It may wait for a statement that was taken for a timer's. */
  promoteDeferred(actor: Actor): void {
    const command = this.timers.promoteFor(actor)
    if (command === undefined) return
    this.#run.isExploratory = true
    actor.touch()
    this.#assign(command, actor)
  }

  onCommand(command: Command): void {
    const { statement } = command
    if (this.#mode === 'crashed') return
    if (this.#mode === 'open') {
      if (statement.kind === 'write' && !command.isBlocking && this.unordered.length < unorderedMax)
        this.unordered.push(statement)
      command.release()
    } else {
      this.timers.makeWayFor(command)
      this.#sort(command)
    }
    const isStep = this.actors.some(({ open }) => open.includes(command))
    this.#run.wakeup.notify(isStep || !this.#isTimersRead(statement))
  }

  onDone(command: Command): void {
    const { connection, statement } = command
    if (!connection.isInTransaction && connection.queue.length === 0)
      this.#owners.delete(connection)
    const { actors } = this
    const actor = actors.find(({ open }) => open.includes(command))
    if (actor !== undefined) this.#complete(command, actor)
    else if (this.#run.context.profile.isUnheld(statement))
      this.activeAt = this.#run.context.clock.elapsed()
    else if (this.#mode === 'ordering') this.timers.onDone(command)
    const hasNewWorker = this.actors.length > actors.length
    this.#run.wakeup.notify(actor !== undefined || hasNewWorker || !this.#isTimersRead(statement))
  }

  onEvent({ threadId }: Connection, event: 'open' | 'login' | 'close' | 'message'): void {
    this.activeAt = this.#run.context.clock.elapsed()
    if (event === 'close' && threadId !== undefined) this.closedThreads.add(threadId)
    if (event === 'message' && this.#mode === 'ordering' && !this.actors.some(isThinking))
      this.timers.startWorker('message')
    this.#run.wakeup.notify()
  }

  /** A busy timer must not keep the search from asking the server who waits for a lock. */
  #isTimersRead({ kind, shape }: Statement): boolean {
    return kind === 'read' && this.#run.context.profile.background.has(shape)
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
    if (known !== undefined) {
      const actor = this.timers.onCommand(command, known)
      return actor && this.#assign(command, actor)
    }
    const { actors } = this
    const sender = senderOf(command, actors, profile)
    if (sender === undefined) return this.#passUnprompted(command)
    if (!actors.every(isParked)) return this.#assign(command, sender)
    const isRegular = profile.regular.has(statement.shape)
    if (this.#mode !== 'probing' && (isRegular || this.#run.isSerial))
      return this.#assign(command, sender)
    // In a pause it may also be the reaction to a timeout, so nothing is learned there.
    if (this.#mode === 'paused') return this.timers.defer(command)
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
    this.timers.release(command)
  }

  #assign(command: Command, actor: Actor): void {
    const { context, log } = this.#run
    const { profile } = context
    const { statement, connection } = command
    const { last, open } = actor
    const gapMs = actor.idleMs
    if (actor.index < 0) this.timers.admit(actor)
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
    if (actor.role === 'request' || actor.owesResponse) this.timers.releaseDeferred()
    if (last === undefined || !isScriptMissing(last) || last.statement.shape !== statement.shape)
      return
    log.substitute(last, command)
    command.release()
  }

  #complete(command: Command, actor: Actor): void {
    const { statement, reply } = command
    actor.complete(command)
    this.timers.releaseTwinsOf(command)
    this.activeAt = actor.activeAt
    this.#run.log.complete(command, command === actor.job?.poll)
    if (isScriptMissing(command) || actor.cycles.record(statement, reply, actor.activeAt)) return
    this.#run.progressAt = actor.activeAt
    for (const other of this.#run.actors)
      if (other !== actor && mayAffect(statement, other)) other.cycles.invalidate()
  }
}

function mayAffect({ kind, store, writes }: Statement, actor: Actor): boolean {
  const { names } = actor.cycles
  if (kind === 'read') return false
  if (writes.length === 0 || names.length === 0) return store === actor.last?.statement.store
  return writes.some((name) => names.includes(name))
}
