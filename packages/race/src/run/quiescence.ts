import type { Clock } from '@lockstep/process'
import type { Command } from '../proxy/connection.ts'
import { type Actor, isUnawaited } from './actor.ts'
import type { Gate } from './gate.ts'
import { isOverdue, type RunState } from './run-state.ts'

/** How long a request is first awaited at a point, before it counts as blocked in its process. */
const firstSilenceMs = 600
/** The same after a broken connection. Lettuce reconnects on a timer, and Redisson times out after three seconds. */
const reconnectMsMax = 6_000
/** How long a process must be without traffic to count as idle, if its threads can be seen, and if not. */
const quietMs = { seen: 8, unseen: 100 }
/** The time for a server to pass on what a step has caused, such as a message or a granted lock. */
const propagationMs = 2

/** Waits between two steps until nothing moves: each actor is held, blocked in a server, silent or over. */
export class Quiescence {
  readonly #run: RunState
  readonly #clock: Clock
  readonly #gates: readonly Gate[]
  readonly #findMessages: (() => Promise<void>) | undefined

  constructor(run: RunState, gates: readonly Gate[], findMessages?: () => Promise<void>) {
    this.#findMessages = findMessages
    this.#run = run
    this.#clock = run.context.clock
    this.#gates = gates
  }

  /** Returns false if the service does not come to rest. */
  async reach(): Promise<boolean> {
    if (!(await this.#awaitRest())) return false
    for (const gate of this.#gates) for (const actor of gate.actors) this.#conclude(actor, gate)
    return true
  }

  async #awaitRest(): Promise<boolean> {
    const { wakeup } = this.#run
    const began = this.#clock.elapsed()
    let [waitedAt, lookedAt] = [began, began]
    while (!isOverdue(this.#run)) {
      // A request may wait for the worker of its own message, or for a connection that a job's poll has.
      if (this.#clock.elapsed() - lookedAt > firstSilenceMs) {
        await this.#findMessages?.()
        lookedAt = this.#clock.elapsed()
      }
      const count = wakeup.count
      const remainingMs = Math.max(...this.#gates.map((gate) => this.#remainingMs(gate)))
      const sent = this.#inFlight()
      const hasClosed = this.#gates.some(({ closedThreads }) => closedThreads.size > 0)
      if (remainingMs <= 0 && sent.length === 0 && !hasClosed) return true
      // Most statements are done before the server need be asked.
      const isDue = remainingMs <= 0 && this.#clock.elapsed() - waitedAt >= 1
      if (isDue && (await this.#areBlocked(sent)) && count === wakeup.count) {
        for (const command of sent) this.#run.log.markWaiting(command)
        return true
      }
      // It backs off from the last event. Otherwise a timer could end each sleep, and the server would never be asked.
      if (count === wakeup.count)
        await wakeup.next(Math.max(remainingMs, (this.#clock.elapsed() - waitedAt) / 8))
      if (count !== wakeup.count) waitedAt = this.#clock.elapsed()
    }
    return false
  }

  /** The commands that actors wait for, also a ping or a poll ahead of their own. */
  #inFlight(): readonly Command[] {
    const heads = this.#run.actors.flatMap(({ open }) =>
      open.flatMap(({ connection }) => connection.queue.slice(0, 1)),
    )
    return [...new Set(heads)].filter(({ state }) => state !== 'held')
  }

  async #areBlocked(commands: readonly Command[]): Promise<boolean> {
    const { stores, replicas } = this.#run.context.deployment
    if (commands.some(isUnawaited)) return false
    const inRedis = commands.filter(({ connection }) => connection.store === 'redis')
    if (inRedis.some(({ isBlocking }) => !isBlocking)) return false
    if (inRedis.length > 0) {
      const blocking = replicas
        .flatMap(({ connections }) => connections)
        .filter(({ queue: [head] }) => head?.isBlocking && head.state === 'sent')
      if ((await stores.blockedClients()) < blocking.length) return false
    }
    const threads = await stores.threads()
    for (const { closedThreads } of this.#gates)
      for (const id of closedThreads) if (threads.get(id) !== false) closedThreads.delete(id)
    return (
      this.#gates.every(({ closedThreads }) => closedThreads.size === 0) &&
      commands.every(
        ({ connection: { threadId } }) => threadId === undefined || threads.get(threadId),
      )
    )
  }

  /** How much longer a replica may need to send what it is going to send. */
  #remainingMs(gate: Gate): number {
    if (gate.mode === 'crashed' || !gate.replica.isRunning) return 0
    const { profile } = this.#run.context
    const now = this.#clock.elapsed()
    const idle = gate.actors.filter(({ open }) => open.length === 0)
    const thinkingMs = Math.max(0, ...idle.map((actor) => this.#thinkingMs(actor, gate)))
    if (thinkingMs > 0) return thinkingMs
    if (gate.actors.some((actor) => this.#awaitsParallel(actor))) return quietMs.seen
    const mayWake = idle.some(({ response }) => response === undefined)
    if (mayWake || profile.hasWorkers) {
      const lastAt = Math.max(...this.#gates.map(({ activeAt }) => activeAt))
      if (now - lastAt < propagationMs) return propagationMs
    }
    const maySendMore = gate.actors.some(({ isAhead }) => isAhead || profile.hasParallelStatements)
    if (!mayWake && !maySendMore && !(profile.tailMs > 0 && idle.length > 0)) return 0
    const neededMs = mayWake ? quietMs.seen : 1
    if (now - gate.activeAt < neededMs) return gate.activeAt + neededMs - now
    const isPreparing = gate.replica.connections.some(
      ({ isOpening, queue: [head] }) =>
        isOpening ||
        (head !== undefined && profile.isUnheld(head.statement) && head.state !== 'held'),
    )
    const isComputing = isPreparing || gate.replica.isComputing()
    if (isComputing === undefined)
      return gate.activeAt + (mayWake ? quietMs.unseen : quietMs.seen) - now
    // A thread that spins in the process never rests.
    return isComputing && now - gate.activeAt < this.#run.context.settings.settleMs ? 1 : 0
  }

  /** Whether another thread of an actor is known to send a statement beside the one that is held. */
  #awaitsParallel(actor: Actor): boolean {
    const { parallelPairs, background } = this.#run.context.profile
    return (
      actor.idleMs < firstSilenceMs &&
      parallelPairs.missingOf(actor).some((shape) => !background.has(shape))
    )
  }

  #thinkingMs(actor: Actor, gate: Gate): number {
    const { context, isSerial, isDebugging } = this.#run
    const { thinkTimes, endings } = context.profile
    if (actor.isSilent || gate.timers.hasPolledAgain(actor)) return 0
    const elapsedMs = actor.idleMs
    if (actor.owesResponse && elapsedMs > 3 * firstSilenceMs && gate.replica.isComputing() !== true)
      gate.promoteDeferred(actor)
    if (actor.owesResponse && isSerial) {
      // It may wait for a worker that is held, or that is yet to get its message.
      const mayBeAwaited = ({ ready, role, state }: Actor): boolean =>
        ready.length > 0 || (actor.role === 'request' && role === 'worker' && state === 'unstarted')
      if (!this.#run.actors.some(mayBeAwaited)) return firstSilenceMs
    }
    if (actor.owesResponse && isDebugging && !thinkTimes.wasSilent(actor.point))
      return firstSilenceMs
    if (actor.isReconnecting)
      return Math.min(reconnectMsMax, context.settings.requestTimeoutMs / 2) - elapsedMs
    const { settleMs } = context.settings
    const waitMs = thinkTimes.waitMs(actor.point, this.#firstWaitMs(actor, gate))
    if (actor.owesResponse) return waitMs - elapsedMs
    // A slow timer that passes for the actor's next statement must not make the wait longer and longer.
    return (
      Math.max(Math.min(waitMs, 1.5 * settleMs), endings.mayContinue(actor) ? settleMs : 0) -
      elapsedMs
    )
  }

  /** Each new ending of a request is watched for long, because only a conflict or a fault may cause work after it. */
  #firstWaitMs(actor: Actor, gate: Gate): number {
    const { settleMs, requestTimeoutMs } = this.#run.context.settings
    // A worker without an index has sent nothing, and may not exist.
    if (!actor.owesResponse) return actor.index < 0 ? firstSilenceMs : settleMs
    if (this.#mayBlock(actor, gate)) return firstSilenceMs
    return Math.max(firstSilenceMs, requestTimeoutMs - firstSilenceMs)
  }

  /** Whether an actor can wait for another one without a statement that shows it. If not, its silence is mere slowness. */
  #mayBlock(actor: Actor, gate: Gate): boolean {
    const { context, actors } = this.#run
    const { profile, settings } = context
    const isKnown = profile.passedAlone.has(actor.point)
    if (gate.actors.some((one) => one !== actor && one.index >= 0)) return true
    if (gate.mode === 'paused' || settings.otherPorts.length > 0) return true
    if (isKnown) return profile.thinkTimes.wasSilent(actor.point) && profile.hasWorkers
    return (
      profile.subscriptions.size > 0 ||
      (actor.role === 'request' && actors.some(({ role }) => role === 'worker'))
    )
  }

  /** An actor without a command is now blocked in its process, or over. */
  #conclude(actor: Actor, gate: Gate): void {
    if (actor.open.length > 0 || actor.isSilent) return
    const { thinkTimes, endings } = this.#run.context.profile
    const isNew =
      gate.replica.isRunning &&
      thinkTimes.recordSilence(actor.point, this.#firstWaitMs(actor, gate))
    if (isNew && actor.owesResponse) this.#run.progressAt = this.#clock.elapsed()
    const wasAwaited = !actor.owesResponse && endings.recordEnd(actor)
    const wasLong = (isNew || wasAwaited) && !gate.timers.hasPolledAgain(actor)
    if (wasLong && (actor.role === 'request' || actor.job !== undefined))
      this.#run.isExploratory = true
    if (actor.owesResponse) actor.isSilent = true
    else actor.end()
    gate.timers.releaseDeferred()
  }
}
