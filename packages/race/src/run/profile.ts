import type { Clock } from '@lockstep/process'
import type { Connection } from '../proxy/connection.ts'
import type { Replica } from '../service/deployment.ts'
import type { Statement } from '../statement.ts'
import { Endings } from './endings.ts'
import { ParallelPairs } from './parallel-pairs.ts'
import { ThinkTimes } from './think-times.ts'

/** A write of a timer that is done. */
export interface TimerWrite {
  readonly statement: Statement
  readonly outline: string
}

/** A statement that a timer sends: a poller's also while the service is idle, and a watchdog's only during a request. */
export interface BackgroundStatement {
  readonly source: 'poller' | 'watchdog'
  /** The latest of its shape, and when that came. */
  statement: Statement
  sentAt: number
  /** The replicas that send it, each with its latest connection. */
  readonly connections: Map<Replica, Connection>
  /** The points after which a request sends the same shape, and waits for its reply. */
  readonly stepPoints: Set<string>
  /** The points from which a request has gone on without it after all. */
  readonly refutedPoints: Set<string>
  /** The outline of its first reply. Another one means that the poller has found work. */
  idleReply: string | undefined
  /** Whether it has got a reply without a row, as a count never does. */
  canBeEmpty: boolean
  isBlocking: boolean
  hasFoundWork: boolean
  /** Statements follow when it finds work, or it changes rows itself. */
  feedsWorker: boolean
  /** Whether `backlogOf` tells when it finds work. */
  isCountable: boolean
  /** Whether it can wait at the gate while requests go on. A script cannot, if they share its connection. */
  canWait: boolean
  /** A process sends it again without waiting for the last round, as with `setInterval`. */
  overlaps: boolean
  /** The timer's write just before it. If that takes a lock, another outline means that no poll follows. */
  guard?: TimerWrite | undefined
  /** What its guard writes, once that has kept a replica from polling. */
  lock?: readonly string[]
  /** What it finds in the initial data, at once and only later. */
  initialBacklog?: { readonly now: number; readonly later: number }
}

/** What the runs so far have shown about the service. Statements are known by their shapes. */
export class Profile {
  readonly thinkTimes: ThinkTimes = new ThinkTimes()
  readonly endings: Endings = new Endings()
  readonly parallelPairs: ParallelPairs = new ParallelPairs()
  readonly background: Map<string, BackgroundStatement> = new Map()
  /** The steps that two runs of some order sent equally often. */
  readonly regular: Set<string> = new Set()
  /** The steps that two runs of some order sent unequally often. */
  readonly irregular: Set<string> = new Set()
  /** Cycles of statements that wait for another request, and those that a lone request runs too. */
  readonly cycles: Map<string, 'spin' | 'loop'> = new Map()
  /** Pairs of an actor's position and its next statement. They tell actors in one process apart. */
  readonly successions: Set<string> = new Set()
  /** The points from which an actor has gone on in a serial run, and so without another request's help. */
  readonly passedAlone: Set<string> = new Set()
  /** The steps that requests have sent, as opposed to workers. */
  readonly ofRequests: Set<string> = new Set()
  /** The steps with which a worker gets a message, or a message expires. */
  readonly deliveries: Set<string> = new Set()
  /** The queues without a listener in which a run has left a message. */
  readonly unconsumed: Set<string> = new Set()
  /** The shapes of the polls, and the keys, in which a run has left work for a job. */
  readonly unfinished: Set<string> = new Set()
  /** The queues with a consumer that prefetches. */
  readonly prefetched: Set<string> = new Set()
  /** The queues whose consumer was at work while a message waited that the broker would have sent to it. */
  readonly backlogged: Set<string> = new Set()
  /** The tables and keys that the idle service changes, such as a worker id's lease. */
  readonly renewed: Set<string> = new Set()
  /** The shapes that a replica sent as it started, without those that seed data. */
  readonly ofStartup: Set<string> = new Set()
  /** The keys that scripts named at the start, as those of a job queue do. Each has the number of its delayed members in the initial data. */
  readonly scriptedKeys: Map<string, number> = new Map()
  /** The longest time from a response to a statement of the same request. */
  tailMs = 0
  hasParallelStatements = false
  hasWorkers = false
  /** The shapes of the service's subscriptions to channels of Redis, where a request can wait unseen. */
  readonly subscriptions: Set<string> = new Set()
  /** The keys with a TTL that `setup` has left. */
  keysOfSetup: ReadonlySet<string> = new Set()
  /**
   * Set while an old plan is replayed: in 0.5 a job's poll was no step, and in 0.4 no delivery was. There, a worker that fed another queue passed its
   * number on if the next worker ran in the same process, and a plan does not say whether it did.
   */
  oldWorkers: 'polls' | 'own-number' | 'feeders-number' | undefined
  /** The step points that only follow another statement of a timer. */
  readonly #chainedPoints = new Set<string>()
  readonly #steps = new Map<string, Statement>()
  /** By table or key, the shapes of the steps that have read it, and that have written it. */
  readonly #read = new Map<string, Set<string>>()
  readonly #written = new Map<string, Set<string>>()
  readonly #clock: Clock
  #revision = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** It rises when earlier runs took the wrong statements for steps, so that the search must begin again. */
  get revision(): number {
    return this.#revision
  }

  revise(): void {
    this.#revision++
  }

  recordStep(statement: Statement): void {
    this.#steps.set(statement.shape, statement)
    for (const name of statement.reads) this.#read.getOrInsert(name, new Set()).add(statement.shape)
    for (const name of statement.writes)
      this.#written.getOrInsert(name, new Set()).add(statement.shape)
  }

  wasStep(shape: string): boolean {
    return this.#steps.has(shape)
  }

  recordBackground(
    statement: Statement,
    source: BackgroundStatement['source'],
  ): BackgroundStatement {
    const old = this.background.get(statement.shape)
    if (old !== undefined) return old
    const known: BackgroundStatement = {
      sentAt: this.#clock.elapsed(),
      connections: new Map(),
      source,
      statement,
      refutedPoints: new Set(),
      stepPoints: new Set(),
      idleReply: undefined,
      canBeEmpty: false,
      isBlocking: false,
      hasFoundWork: false,
      feedsWorker: false,
      isCountable: true,
      canWait: true,
      overlaps: false,
    }
    this.background.set(statement.shape, known)
    if (this.#steps.has(statement.shape)) this.revise()
    this.#forgetStep(statement.shape)
    return known
  }

  /** The polls that the search delivers. */
  get jobs(): readonly BackgroundStatement[] {
    return [...this.background.values()]
      .filter(
        ({ feedsWorker, isBlocking, stepPoints }) =>
          feedsWorker && !isBlocking && stepPoints.size === 0,
      )
      .sort((a, b) => (a.statement.shape < b.statement.shape ? -1 : 1))
  }

  /** Takes a timer's statement for a request's step after this point, unless that is refuted. Returns whether it did. */
  promote(shape: string, point: string, followsPromoted: boolean): boolean {
    const known = this.background.get(shape)
    if (known === undefined || known.refutedPoints.has(point)) return false
    if (known.stepPoints.size === 0) this.revise()
    known.stepPoints.add(point)
    if (followsPromoted) this.#chainedPoints.add(point)
    return true
  }

  /** Called when an actor goes on from a point. A request that was merely slow there has not waited for a timer's statement. */
  refute(point: string, next: string): void {
    const refuted = [...this.background].filter(
      ([shape, { stepPoints }]) => shape !== next && stepPoints.has(point),
    )
    if (refuted.length === 0) return
    for (const [shape, { refutedPoints }] of refuted) {
      refutedPoints.add(point)
      this.#demote(shape, point)
    }
    // No actor may come by these again, so nothing would refute them. Those that are right are found again.
    for (const chained of this.#chainedPoints)
      for (const shape of this.background.keys()) this.#demote(shape, chained)
    this.#chainedPoints.clear()
    this.revise()
  }

  #demote(shape: string, point: string): void {
    const stepPoints = this.background.get(shape)?.stepPoints
    if (stepPoints?.delete(point) && stepPoints.size === 0) this.#forgetStep(shape)
  }

  #forgetStep(shape: string): void {
    this.thinkTimes.forget(shape)
    this.ofRequests.delete(shape)
    this.#steps.delete(shape)
    for (const shapes of [...this.#read.values(), ...this.#written.values()]) shapes.delete(shape)
  }

  /** Whether it is an occasional read of what no step writes, such as a check of the schema. No plan could rely on it. */
  isIncidental(shape: string): boolean {
    return this.irregular.has(shape) && !this.isContended(shape)
  }

  /** Whether a statement passes at once, although a request may wait for it. */
  isUnheld({ kind, shape }: Statement): boolean {
    return kind === 'session' || this.isIncidental(shape)
  }

  /** Whether a step has read or written this table or key. */
  isUsed(name: string): boolean {
    return Boolean(this.#read.get(name)?.size) || this.isWritten(name)
  }

  isWritten(name: string): boolean {
    return Boolean(this.#written.get(name)?.size)
  }

  /** Whether a step may conflict with another request's. A job's poll does, even if it names no key. */
  isContended(shape: string): boolean {
    if (this.background.get(shape)?.feedsWorker) return true
    const statement = this.#steps.get(shape)
    return statement?.kind !== 'read' || statement.reads.some((name) => this.isWritten(name))
  }
}
