import { digestOf } from '../proxy/text.ts'
import type { Actor } from './actor.ts'
import { withoutIds } from './cycles.ts'

const situationsMax = 100_000

/**
 * Where actors end when nobody waits for them, as in an `@Async` method. Nothing announces that end, and one point of the
 * code may be the last in one run only: after a read of the stock, a write follows if some is left. So each reply at
 * such a point is awaited in full, until that has been in vain once.
 */
export class Endings {
  /** The points at which a statement has followed. */
  readonly #continued = new Set<string>()
  /** Those of them, each with its request and its reply, at which a full wait was in vain. */
  readonly #final = new Set<string>()
  readonly #pids = new Set<number | undefined>()

  /** Whether an actor counts as ended only after a silence of `settleMs`. */
  mayContinue(actor: Actor): boolean {
    return (
      !actor.owesResponse &&
      this.#continued.has(actor.point) &&
      !this.#final.has(situationOf(actor))
    )
  }

  /** Called before an actor gets its next statement. */
  recordStatement(actor: Actor): void {
    this.#pids.add(actor.replica.pid)
    if (!actor.owesResponse && actor.open.length === 0 && this.#continued.size < situationsMax)
      this.#continued.add(actor.point)
  }

  /** Returns whether it was awaited in full. */
  recordEnd(actor: Actor): boolean {
    const wasAwaited = this.mayContinue(actor)
    if (wasAwaited && this.#final.size < situationsMax) this.#final.add(situationOf(actor))
    this.#pids.add(actor.replica.pid)
    return wasAwaited
  }

  /** Whether a process has run an actor. Whatever the others send is a timer's. */
  hasServed(pid: number | undefined): boolean {
    return this.#pids.has(pid)
  }
}

function situationOf({ role, index, point, last }: Actor): string {
  const reply = last?.reply?.type === 'rows' ? last.reply.rows : last?.reply
  return digestOf(
    JSON.stringify([role === 'request' && index, point, withoutIds(JSON.stringify(reply ?? null))]),
  )
}
