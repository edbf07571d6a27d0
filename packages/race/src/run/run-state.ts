import { Deadline } from '@lockstep/process/async'
import type { RaceResponse, RequestSettings, Settings } from '../file/settings.ts'
import type { RaceDoubt } from '../result.ts'
import type { Deployment, Replica } from '../service/deployment.ts'
import type { Actor } from './actor.ts'
import type { BackgroundStatement, Profile } from './profile.ts'
import { noResponse } from './replies.ts'
import type { StepLog } from './step-log.ts'
import type { TimerWrites } from './timer-writes.ts'
import type { WaitContext, Wakeup } from './wakeup.ts'

/**
 * - `ordering`: actors' statements are held.
 * - `paused`: timers' statements are held too.
 * - `crashed`: everything is held, and belongs to no actor.
 * - `probing`: the actor is parked on purpose, so whatever comes repeatedly is a watchdog's.
 * - `open`: everything passes.
 */
export type GateMode = 'ordering' | 'paused' | 'crashed' | 'probing' | 'open'

/** What all runs of a search share. */
export interface RunContext extends WaitContext {
  readonly settings: Settings
  readonly deployment: Deployment
  readonly profile: Profile
  readonly timerWrites: TimerWrites
  doubt(code: RaceDoubt['code'], detail: string): void
}

/** What the parts of one run share. */
export interface RunState {
  readonly context: RunContext
  /** A serial run begins each request after the end of the one before. So no request can wait for another. */
  readonly isSerial: boolean
  /** A queue whose messages are not delivered. */
  readonly withheld?: string | undefined
  /** Those that were known when it began. */
  readonly jobs: readonly BackgroundStatement[]
  /** The requests, and then the workers as they appear. */
  readonly actors: Actor[]
  readonly log: StepLog
  readonly wakeup: Wakeup
  /** The time of the last event that was no repeated attempt. */
  progressAt: number
  /** A person may hold the service at a breakpoint. */
  isDebugging: boolean
  /** It waited or spun for long, to learn about the service. Leases may have ended meanwhile, so it does not count. */
  isExploratory: boolean
  /** A worker shared a connection with another actor, so it must be repeated with one more replica. */
  needsReplica: boolean
}

/** Sends a request that is no part of a schedule. */
export async function sendInTime(
  replica: Replica | undefined,
  request: RequestSettings,
  { settings, clock, signal }: RunContext,
): Promise<RaceResponse> {
  const late = (): Error => new Error('No response')
  const deadline = new Deadline({ timeoutMs: settings.requestTimeoutMs, late, clock, signal })
  const response = await replica?.send(request, deadline.signal)
  deadline.clear()
  return response ?? noResponse
}

/** Workers are numbered after the requests, as they appear, because any replica may get a job. */
export function freeWorkerIndex({ actors, context }: RunState): number {
  const taken = actors.filter(({ state }) => state !== 'ended').map(({ index }) => index)
  let index = context.settings.requests.length
  while (taken.includes(index)) index++
  return index
}

/** Called when holding one actor holds another. If they `areCrowded`, a further replica would part them. */
export function noteSharedConnection(run: RunState, shape: string, areCrowded: boolean): void {
  const { context, isSerial } = run
  if (isSerial) return
  if (areCrowded && context.deployment.replicas.length < context.settings.replicasMax)
    run.needsReplica = true
  else context.doubt('shared-connection', shape)
}

/** Called when an actor goes on, with the shape of its statement, or with none as it responds. */
export function recordGap({ context, isSerial }: RunState, actor: Actor, next: string): void {
  context.profile.thinkTimes.recordGap(actor.point, next, actor.idleMs)
  if (isSerial) context.profile.passedAlone.add(actor.point)
}

/** Whether the service has made no progress for too long, or the time of the search is over. */
export function isOverdue({ context, progressAt, isDebugging }: RunState): boolean {
  if (context.isOutOfTime) return true
  return !isDebugging && context.clock.elapsed() - progressAt > context.settings.requestTimeoutMs
}
