import type { Clock } from '@lockstep/process'
import type { RaceResponse } from '../file/settings.ts'
import type { Command } from '../proxy/connection.ts'
import { digestOf } from '../proxy/text.ts'
import type { Delivery } from '../offer.ts'
import type { Replica } from '../service/deployment.ts'
import type { Statement } from '../statement.ts'
import { CycleDetector } from './cycles.ts'
import { outlineOf, sizeOf } from './replies.ts'

/** What a thread does after this long at a held statement, it does not do in parallel with that statement. */
const timeoutMsMin = 100

/** The message that a worker has got from a queue. */
export interface Job extends Delivery {
  readonly isSettled: boolean
  /** As in its offer. */
  readonly isVisible: boolean
  /** Every replica had another actor, so a further replica would have taken it. */
  readonly isCrowded: boolean
}

/** A thread of control in the service: a request, or a background worker with one job. */
export class Actor {
  readonly role: 'request' | 'worker'
  readonly cycles: CycleDetector = new CycleDetector()
  /** A worker without a delivery gets its index with its first statement. */
  index: number
  replica: Replica
  /** An actor stays active after its response, until no more statements are expected. */
  state: 'unstarted' | 'active' | 'ended' = 'unstarted'
  response: RaceResponse | undefined
  job: Job | undefined
  /** Its last command that is done. */
  last: Command | undefined
  /** The command at which a fault broke its connection. */
  broken: Command | undefined
  /** The time of its start, or of its last statement, reply or response. */
  activeAt = 0
  /** It has sent nothing for so long that the run went on without it. */
  isSilent = false
  /** It stood at a held statement, and then went on without the reply, as after its driver's timeout. */
  hasTimedOut = false
  /** The code that it runs, such as a route. */
  readonly #entry: string
  readonly #clock: Clock
  /** The commands that are not done, each with its place in the default order. */
  readonly #open = new Map<Command, number>()
  readonly #occurrences = new Map<string, number>()
  /** A job's worker loops over rows, so only all its steps together tell whether it goes on. */
  #path = ''
  #lastSent = ''
  /** If its last statement ended a transaction: the shape that another connection ran just before. */
  #besideEnd = ''
  #doneCount = 0

  constructor(role: Actor['role'], index: number, replica: Replica, entry: string, clock: Clock) {
    this.#clock = clock
    this.role = role
    this.index = index
    this.replica = replica
    this.#entry = entry.replaceAll(/\d+/g, '#')
  }

  /** The time since `activeAt`. */
  get idleMs(): number {
    return this.#clock.elapsed() - this.activeAt
  }

  get open(): readonly Command[] {
    return [...this.#open.keys()]
  }

  /** The commands that can be released. Those that were sent together are sorted, because they arrive in any order. */
  get ready(): readonly Command[] {
    // A thread does not wait for what it sends to a broker, but its later statements must not overtake that.
    const first = this.open.findIndex(isUnawaited)
    return [...this.#open]
      .slice(0, first < 0 ? undefined : first + 1)
      .filter(([command]) => command.state === 'held' && command.connection.queue[0] === command)
      .sort(([a, placeOfA], [b, placeOfB]) => placeOfA - placeOfB || compareShapes(a, b))
      .map(([command]) => command)
  }

  /** Whether it runs on, although what it has sent is held. */
  get isAhead(): boolean {
    return this.#open.size > 0 && this.open.every(isUnawaited)
  }

  /** Whether a client waits for its response, or a queue for its acknowledgement. */
  get owesResponse(): boolean {
    if (this.job !== undefined) return this.state === 'active' && !this.job.isSettled
    return this.role === 'request' && this.state === 'active' && this.response === undefined
  }

  /** Whether its driver has yet to react to a broken connection, by an error or by sending again. */
  get isReconnecting(): boolean {
    return this.owesResponse && this.broken !== undefined && this.broken === this.last
  }

  /**
   * Where it is in its code, as far as its last reply and its response tell. After a commit, another thread may have run
   * already or be yet to, and silence in the first case says nothing about the second.
   */
  get point(): string {
    const shape = this.last?.statement.shape ?? ''
    const occurrence = Math.min(this.#occurrences.get(shape) ?? 0, 3)
    const outline = outlineOf(this.last?.reply)
    return [
      this.#entry,
      this.#besideEnd,
      this.#path,
      shape,
      occurrence,
      outline,
      this.response?.status ?? this.job?.isSettled,
    ].join('\n')
  }

  /** Names the event that this command is its next. */
  successionTo({ statement }: Command): string {
    return [this.#entry, this.#lastSent, statement.shape].join('\n')
  }

  start(): void {
    this.state = 'active'
    this.response = undefined
    this.last = undefined
    this.#lastSent = ''
    this.#besideEnd = ''
    this.#occurrences.clear()
    this.cycles.invalidate()
    this.touch()
  }

  respond(response: RaceResponse): void {
    this.#noteTimeout()
    this.response = response
    this.touch()
  }

  settle(): void {
    this.job &&= { ...this.job, isSettled: true }
    this.touch()
  }

  touch(): void {
    this.activeAt = this.#clock.elapsed()
    this.isSilent = false
  }

  add(command: Command): void {
    this.#noteTimeout()
    this.#open.set(command, this.#doneCount)
    this.#lastSent = command.statement.shape
    this.touch()
  }

  /** Returns the commands that `chosen` overtakes. They stay behind all later ones too, as if their thread were preempted. */
  overtakeWith(chosen: Command): readonly Command[] {
    const { ready } = this
    const overtaken = ready.slice(0, ready.indexOf(chosen))
    for (const command of overtaken) this.#open.set(command, Number.MAX_SAFE_INTEGER)
    return overtaken
  }

  complete(command: Command): void {
    const { shape } = command.statement
    const { last } = this
    this.#open.delete(command)
    this.#besideEnd = last !== undefined && endsBeside(command, last) ? last.statement.shape : ''
    this.last = command
    this.touch()
    if (isScriptMissing(command)) return
    this.#occurrences.set(shape, (this.#occurrences.get(shape) ?? 0) + 1)
    this.#doneCount++
    if (this.job?.poll === undefined) return
    this.#path = digestOf(`${this.#path} ${shape} ${sizeOf(command.reply)}`)
  }

  end(): void {
    this.state = 'ended'
    this.#open.clear()
  }

  #noteTimeout(): void {
    const isHeld = this.owesResponse && this.open.some(({ state }) => state === 'held')
    this.hasTimedOut ||= isHeld && this.idleMs > timeoutMsMin
  }
}

/** The driver will send the script itself next. That happens once for each server, so both count as one step. */
export function isScriptMissing({ reply }: Command): boolean {
  return reply?.type === 'error' && reply.text.startsWith('NOSCRIPT')
}

/** Whether a request is between a reply and its next statement. */
export function isThinking(actor: Actor): boolean {
  return actor.owesResponse && actor.open.length === 0
}

export function isSubscription({ shape }: Statement): boolean {
  return /^[PS]?SUBSCRIBE /.test(shape)
}

export function isUnawaited({ statement }: Command): boolean {
  return statement.store === 'rabbitmq'
}

/** Whether a command ends a transaction, and the other one ran outside it on the same server. */
function endsBeside({ statement, connection }: Command, other: Command): boolean {
  const isEnd = statement.kind === 'commit' || statement.kind === 'rollback'
  return isEnd && statement.store === other.statement.store && connection !== other.connection
}

function compareShapes({ statement: a }: Command, { statement: b }: Command): number {
  return a.shape === b.shape ? 0 : a.shape < b.shape ? -1 : 1
}
