import type { Clock } from '@lockstep/process'
import type { Statement } from '../statement.ts'
import { Endings } from './endings.ts'
import { ParallelPairs } from './parallel-pairs.ts'
import { ThinkTimes } from './think-times.ts'

/** A statement that a timer sends: a poller's also while the service is idle, and a watchdog's only during a request. */
export interface BackgroundStatement {
  readonly source: 'poller' | 'watchdog'
  readonly statement: Statement
  /** A request sends the same shape, and waits for its reply. */
  isAlsoStep: boolean
  /** The outline of its first reply. Another one means that the poller has found work. */
  idleReply: string | undefined
  isBlocking: boolean
  /** Statements follow when it finds work. */
  feedsWorker: boolean
}

/** What the runs so far have shown about the service. Statements are known by their shapes. */
export class Profile {
  readonly thinkTimes: ThinkTimes = new ThinkTimes()
  readonly endings: Endings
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
  /** The steps that requests have sent, as opposed to workers. */
  readonly ofRequests: Set<string> = new Set()
  /** The steps with which a worker gets a message, or a message expires. */
  readonly deliveries: Set<string> = new Set()
  /** The queues without a listener in which a run has left a message. */
  readonly unconsumed: Set<string> = new Set()
  /** The queues with a consumer that prefetches. */
  readonly prefetched: Set<string> = new Set()
  /** The queues whose consumer was at work while a message waited that the broker would have sent to it. */
  readonly backlogged: Set<string> = new Set()
  /** The tables and keys that the idle service changes, such as a worker id's lease. */
  readonly renewed: Set<string> = new Set()
  /** The shapes that a replica sent as it started, without those that changed rows, since they seed data. */
  readonly ofStartup: Set<string> = new Set()
  /** The longest time from a response to a statement of the same request. */
  tailMs = 0
  hasParallelStatements = false
  hasWorkers = false
  /**
   * Set while a plan of 0.4 is replayed, in which a delivery was no step. A worker that fed another queue passed its
   * number on if the next worker ran in the same process, and a plan does not say whether it did.
   */
  oldWorkers: 'own-number' | 'feeders-number' | undefined
  readonly #steps = new Map<string, Statement>()
  readonly #read = new Set<string>()
  readonly #written = new Set<string>()
  #revision = 0

  constructor(clock: Clock) {
    this.endings = new Endings(clock)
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
    for (const name of statement.reads) this.#read.add(name)
    for (const name of statement.writes) this.#written.add(name)
  }

  wasStep(shape: string): boolean {
    return this.#steps.has(shape)
  }

  recordBackground(statement: Statement, source: BackgroundStatement['source']): void {
    if (this.background.has(statement.shape)) return
    this.background.set(statement.shape, {
      source,
      statement,
      isAlsoStep: false,
      idleReply: undefined,
      isBlocking: false,
      feedsWorker: false,
    })
    this.thinkTimes.forget(statement.shape)
    if (this.#steps.has(statement.shape)) this.revise()
  }

  /** The timers' statements that requests send too. */
  get alsoSteps(): readonly BackgroundStatement[] {
    return [...this.background.values()].filter(({ isAlsoStep }) => isAlsoStep)
  }

  /** Treats a statement as only a timer's again. */
  demote(known: BackgroundStatement): void {
    known.isAlsoStep = false
    this.thinkTimes.forget(known.statement.shape)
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
    return this.#read.has(name) || this.#written.has(name)
  }

  isWritten(name: string): boolean {
    return this.#written.has(name)
  }

  /** Whether a step may conflict with another request's. */
  isContended(shape: string): boolean {
    const statement = this.#steps.get(shape)
    return statement?.kind !== 'read' || statement.reads.some((name) => this.#written.has(name))
  }
}
