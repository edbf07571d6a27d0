import type { Clock } from '@lockstep/process'
import { digestOf } from '../proxy/text.ts'
import type { Actor } from './actor.ts'

const situationsMax = 100_000

interface Ending {
  readonly point: string
  readonly pid: number | undefined
  /** The time of the actor's last statement, reply or response. */
  readonly at: number
}

/**
 * Where actors end when nobody waits for them, as in an `@Async` method. Nothing announces that end, and one point of the
 * code may be the last in one run only: after a read of the stock, a write follows if some is left.
 */
export class Endings {
  /** The points, each with its request and its exact reply, at which a statement has followed, and those at which a full wait was in vain too. */
  readonly #continued = new Set<string>()
  readonly #final = new Set<string>()
  /** By point, the wait that a late statement has shown to be necessary. */
  readonly #lateMs = new Map<string, number>()
  readonly #pids = new Set<number | undefined>()
  readonly #clock: Clock
  #recent: readonly Ending[] = []

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** The least time for which an actor must be silent before it counts as ended. */
  waitMs(actor: Actor, settleMs: number): number {
    if (actor.owesResponse) return 0
    return this.#shouldContinue(actor) ? settleMs : (this.#lateMs.get(actor.point) ?? 0)
  }

  /** Called before an actor gets its next statement. */
  recordStatement(actor: Actor): void {
    this.#pids.add(actor.replica.pid)
    if (!actor.owesResponse && actor.open.length === 0 && this.#continued.size < situationsMax)
      this.#continued.add(situationOf(actor))
  }

  /** Returns whether it was awaited in full, because a statement had followed there before. */
  recordEnd(actor: Actor, settleMs: number): boolean {
    const { point, replica, activeAt: at } = actor
    const wasAwaited = this.#shouldContinue(actor)
    if (wasAwaited) this.#final.add(situationOf(actor))
    this.#pids.add(replica.pid)
    this.#recent = [...this.#within(settleMs), { point, pid: replica.pid, at }]
    return wasAwaited
  }

  /** Whether a process has run an actor. Whatever the others send is a timer's. */
  hasServed(pid: number | undefined): boolean {
    return this.#pids.has(pid)
  }

  /** Takes a statement for the late work of the latest ending that fits, and waits longer there. Returns whether one fits. */
  recordLate(fits: (ending: Ending) => boolean, settleMs: number): boolean {
    // The wait stays below `settleMs`, because the other actors' statements are held meanwhile, and may time out.
    const ending = this.#within(settleMs / 2).findLast(fits)
    if (ending === undefined) return false
    const lateMs = this.#clock.elapsed() - ending.at
    this.#lateMs.set(ending.point, Math.max(2 * lateMs, this.#lateMs.get(ending.point) ?? 0))
    return true
  }

  #within(ms: number): readonly Ending[] {
    return this.#recent.filter(({ at }) => this.#clock.elapsed() - at < ms)
  }

  #shouldContinue(actor: Actor): boolean {
    const situation = situationOf(actor)
    return this.#continued.has(situation) && !this.#final.has(situation)
  }
}

function situationOf({ role, index, point, last }: Actor): string {
  return digestOf(JSON.stringify([role === 'request' && index, point, last?.reply]))
}
