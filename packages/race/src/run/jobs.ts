/**
 * A job is a timer that polls for work, such as the relay of an outbox. Its poll waits at the gate, and is an offer
 * while it would find something. The search delivers it like a message, and it is then its worker's first step.
 */
import { type Consumer, type Delivery, type Offer, rounds } from '../offer.ts'
import type { Command } from '../proxy/connection.ts'
import type { StatementStep } from '../result.ts'
import type { Actor } from './actor.ts'
import { backlogOf, delayedMembersOf, isScript, matcherOf, sourcesOf } from './backlog.ts'
import type { Gate } from './gate.ts'
import { isInInvariant } from './late-writes.ts'
import type { BackgroundStatement } from './profile.ts'
import { outlineOf } from './replies.ts'
import type { RunState } from './run-state.ts'
import { statementsIn } from './step-log.ts'

/** Work that is due later than this counts as housekeeping. */
const horizonMs = 2 * 24 * 3_600_000

/** A poll that was delivered. */
interface Round {
  readonly command: Command
  readonly gate: Gate
  /** The number of changes to the job's data before it. */
  readonly version: number
}

/** The jobs of one run. */
export class Jobs {
  readonly #run: RunState
  readonly #gates: readonly Gate[]
  readonly #rounds: Round[] = []
  /** The jobs that have work, as of the latest `offers`. */
  #busy: readonly BackgroundStatement[] = []
  /** By replica and shape: the polls that were awaited in vain. They may come after the next step. */
  readonly #missed = new Map<string, number>()

  constructor(run: RunState, gates: readonly Gate[]) {
    this.#run = run
    this.#gates = gates
  }

  async offers(): Promise<readonly Offer[]> {
    const { jobs } = this.#run
    const hasWork = await Promise.all(jobs.map((job) => this.#hasWork(job)))
    this.#busy = jobs.filter((_, index) => hasWork[index])
    await this.#releaseIdle()
    return this.#busy.flatMap((job) => this.#offerOf(job) ?? [])
  }

  /**
   * Called when all is over. Doubts each poll whose work this run has added or taken away, without the job's having
   * run beside it. Returns true if one has found its work meanwhile, so that the run goes on.
   */
  async noteLeftWork(): Promise<boolean> {
    const { context, wakeup, log } = this.#run
    const { profile, settings } = context
    if (this.#run.withheld !== undefined) return false
    for (const known of profile.background.values()) {
      const { statement, idleReply, stepPoints, isBlocking } = known
      const isJob = this.#run.jobs.includes(known)
      const isIgnored = sourcesOf(statement).every(settings.ignore)
      if (idleReply !== 'none' || stepPoints.size > 0 || isBlocking || isIgnored) continue
      if (log.steps.length > 0 && this.#versionOf(known) === 0) continue
      const now = (await this.#backlogOf(known, 0)) ?? 0
      const isCleanup =
        statement.shape.startsWith('delete ') &&
        !statement.writes.some((table) => isInInvariant(table, settings))
      const later = isCleanup ? 0 : ((await this.#backlogOf(known, horizonMs)) ?? 0) - now
      if (log.steps.length === 0) known.initialBacklog = { now, later }
      // A timer that has shown up late is measured by the last pass of serial runs.
      const { initialBacklog: initial } = known
      if (initial === undefined) continue
      const isUnseen = isJob
        ? this.#busy.includes(known) && this.#latestOf(known).length === 0
        : now !== initial.now && !known.hasFoundWork && !isScript(statement)
      if (isUnseen && !isJob && !profile.unfinished.has(statement.shape))
        if (await wakeup.until(() => known.hasFoundWork, settings.settleMs)) return true
      if (isUnseen || later !== initial.later) profile.unfinished.add(statement.shape)
    }
    await this.#noteDelayedMembers()
    return false
  }

  /** A job queue such as BullMQ looks for its delayed jobs by a script, whose reply does not tell whether there are any. */
  async #noteDelayedMembers(): Promise<void> {
    const { context, log } = this.#run
    const { profile, settings, clock } = context
    const names = [...profile.scriptedKeys.keys()].filter((key) => !settings.ignore(key))
    const span = { from: clock.wall() + settings.settleMs, to: clock.wall() + horizonMs }
    for (const [key, count] of await delayedMembersOf(names, span, context))
      if (log.steps.length === 0) profile.scriptedKeys.set(key, count)
      else if (count !== profile.scriptedKeys.get(key)) profile.unfinished.add(key)
  }

  async #hasWork(job: BackgroundStatement): Promise<boolean> {
    const isEmpty = ({ command }: Round): boolean =>
      command.state === 'done' && outlineOf(command.reply) === job.idleReply
    if (this.#latestOf(job).some(isEmpty)) return false
    const backlog = await this.#backlogOf(job, this.#run.context.settings.settleMs)
    return backlog === undefined ? this.#versionOf(job) > 0 : backlog > 0
  }

  /** Another replica finds the same rows only while a worker has them. A job that leaves them as they are gets them only a few times. */
  #offerOf(job: BackgroundStatement): Offer | undefined {
    const { shape } = job.statement
    const latest = this.#latestOf(job)
    const isAtWork = (gate: Gate): boolean => workersOf(job, gate).length > 0
    const replies = this.#roundsOf(job).map(({ command }) => JSON.stringify(command.reply))
    const repeats = replies.filter((reply) => reply === replies.at(-1)).length
    if (latest.some(({ gate }) => !isAtWork(gate))) return undefined
    if (repeats > rounds.ordered + this.#run.context.settings.requests.length) return undefined
    // Where there are other replicas, they stand in for a round that overlaps the last one.
    const roundsAtOnceMax = job.overlaps && job.connections.size === 1 ? 2 : 1
    const consumers = this.#gates.flatMap((gate, replica): Consumer[] => {
      const isMissed = this.#missed.get(`${replica} ${shape}`) === this.#run.log.steps.length
      const isFull = workersOf(job, gate).length >= roundsAtOnceMax
      if (isMissed || isFull || !job.connections.has(gate.replica)) return []
      const deliver = (): Promise<Delivery | undefined> => this.#awaitPoll(job, gate)
      const isBlocked = gate.actors.some(({ ready }) =>
        ready.some(
          (one) =>
            one.connection === job.connections.get(gate.replica) &&
            one.connection.store === 'redis',
        ),
      )
      return [{ identity: {}, replica, state: isBlocked ? 'blocked' : 'returning', deliver }]
    })
    const queue = sourcesOf(job.statement).join(', ')
    return { id: shape, shape, queue, round: 1, consumers, canRedeliver: false, isVisible: true }
  }

  /**
   * A poll with a time in it finds nothing if it was sent too early. Then the next one is awaited. If the job has a lock,
   * the replica that has taken it gets the work, and none while that one is at work.
   */
  async #awaitPoll(job: BackgroundStatement, chosen: Gate): Promise<Delivery | undefined> {
    const { context, wakeup, log } = this.#run
    const { shape } = job.statement
    const deadline = context.clock.elapsed() + 2 * context.settings.settleMs
    const pollAt = ({ timers }: Gate): Command | undefined =>
      timers.polls.find(({ statement }) => statement.shape === shape)
    const isLockedOut = chosen.timers.watchGuard(job)
    while (context.clock.elapsed() < deadline && !context.isOutOfTime) {
      await this.#releaseIdle()
      const holder = this.#gates.find((one) => one.mode === 'ordering' && pollAt(one))
      const gate = (!pollAt(chosen) && isLockedOut() && holder) || chosen
      const command = pollAt(gate)
      const isAtWork = this.#gates.some((one) => workersOf(job, one).length > 0)
      if (command === undefined && isLockedOut() && isAtWork) {
        this.#noteLock(job)
        break
      }
      if (command === undefined) await wakeup.next(deadline - context.clock.elapsed())
      else if (command.connection.queue[0] !== command) break
      else if (await this.#isEarly(command, job)) {
        command.queueRead?.answerEmpty()
        await this.#pass([command])
      } else {
        this.#rounds.push({ command, gate, version: this.#versionOf(job) })
        const replica = this.#gates.indexOf(gate)
        return { statement: command.statement, poll: command, settled: undefined, replica }
      }
    }
    this.#missed.set(`${this.#gates.indexOf(chosen)} ${shape}`, log.steps.length)
    this.#run.progressAt = context.clock.elapsed()
    return undefined
  }

  /** The schedules so far have not let it expire. */
  #noteLock(job: BackgroundStatement): void {
    const { profile, settings } = this.#run.context
    if (job.lock === undefined && settings.faults.includes('expire')) profile.revise()
    job.lock ??= job.guard?.statement.writes ?? []
  }

  /** A range of Redis can get an empty reply. So it is early as soon as it would miss something. */
  async #isEarly({ statement, queueRead }: Command, job: BackgroundStatement): Promise<boolean> {
    if (!job.isCountable) return false
    const found = await backlogOf(statement, { ageMs: 0, aheadMs: 0 }, this.#run.context)
    return found === 0 || (queueRead !== undefined && found !== (await this.#backlogOf(job, 0)))
  }

  /** Jobs may share a thread, as in Spring, so a poll that will find nothing must not wait. */
  #releaseIdle(): Promise<void> {
    const hasTransaction = this.#gates.some((gate) => gate.hasTransaction)
    // One that waits behind a step, or for a lock, would see the data after that.
    const isIdle = ({ statement, connection }: Command): boolean =>
      connection.queue[0]?.statement === statement &&
      (statement.kind === 'read' || !hasTransaction) &&
      this.#busy.every((job) => job.statement.shape !== statement.shape)
    return this.#pass(
      this.#gates.flatMap(({ mode, timers }) =>
        mode === 'ordering' ? timers.polls.filter(isIdle) : [],
      ),
    )
  }

  /** The next step must not overtake them. */
  async #pass(polls: readonly Command[]): Promise<void> {
    const { wakeup, context } = this.#run
    for (const poll of polls) poll.release()
    await wakeup.until(
      () => polls.every(({ state }) => state === 'done'),
      context.settings.settleMs,
    )
  }

  async #backlogOf(known: BackgroundStatement, aheadMs: number): Promise<number | undefined> {
    const { context } = this.#run
    const time = { ageMs: context.clock.elapsed() - known.sentAt, aheadMs }
    return known.isCountable ? backlogOf(known.statement, time, context) : undefined
  }

  #roundsOf({ statement }: BackgroundStatement): readonly Round[] {
    return this.#rounds.filter(({ command }) => command.statement.shape === statement.shape)
  }

  /** The rounds that have seen the data as it is now. */
  #latestOf(job: BackgroundStatement): readonly Round[] {
    const version = this.#versionOf(job)
    return this.#roundsOf(job).filter((round) => round.version === version)
  }

  /** How many steps have changed the data that a poll names. */
  #versionOf({ statement: poll }: BackgroundStatement): number {
    const { definitions } = this.#run.context.deployment.stores.footprint
    const names = definitions.behind(sourcesOf(poll))
    const isSource =
      poll.shape === 'KEYS' ? matcherOf(poll) : (name: string) => names.includes(name)
    const steps = statementsIn(this.#run.log.steps)
    const changes = steps.filter(
      ({ statement, reply }) =>
        statement.store === poll.store &&
        statement.writes.some(isSource) &&
        (poll.store === 'redis'
          ? statement.shape !== poll.shape || reply.type !== 'nil'
          : reply.type === 'changed' && reply.count > 0),
    )
    const isCommitted = ({ transaction }: StatementStep): boolean =>
      transaction === undefined ||
      steps.some((end) => end.transaction === transaction && end.statement.kind === 'commit')
    return changes.filter(isCommitted).length
  }
}

function workersOf({ statement }: BackgroundStatement, { actors }: Gate): readonly Actor[] {
  return actors.filter(({ job }) => job?.statement.shape === statement.shape)
}
