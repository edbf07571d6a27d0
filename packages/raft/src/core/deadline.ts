import type { Context, Milliseconds } from '@lockstep/process'
import type { MarkContext } from './marks.ts'
import type { Raft } from './raft.ts'
import type { StateMachine } from './state-machine.ts'
import type { LogIndex, Term } from './term.ts'

/** The timer for the state machine's next deadline. */
export const deadlineTimer = 'deadline'

/** After this delay the leader checks whether its tick has expired the deadline, or another one is needed. */
const retryMs = 100

/** The timer is rearmed at least this often, because some runtimes cannot wait for months. */
const waitMaxMs = 60_000

/**
 * Makes the state machine's deadlines expire, on the leader.
 *
 * Log time advances only with new entries. So when a deadline is due, the leader proposes a `tick` entry, and
 * the deadline expires on every node that applies it.
 */
export class Deadline {
  readonly #context: Pick<Context, 'setTimer' | 'clearTimer'> & MarkContext
  readonly #machine: StateMachine
  readonly #raft: Raft
  /** The next deadline, in the time of the log. */
  #nextDeadline: Milliseconds | undefined
  /** The last entry that this node proposed for a deadline. */
  #tick: { readonly index: LogIndex; readonly term: Term } | undefined

  constructor(
    context: Pick<Context, 'setTimer' | 'clearTimer'> & MarkContext,
    machine: StateMachine,
    raft: Raft,
  ) {
    this.#context = context
    this.#machine = machine
    this.#raft = raft
  }

  /** As the leader, waits for the next deadline. Called at the end of a turn. */
  flush(): void {
    const due = this.#raft.role === 'leader' ? this.#machine.deadline : undefined
    if (due === this.#nextDeadline) return
    this.#nextDeadline = due
    if (due === undefined) this.#context.clearTimer(deadlineTimer)
    else this.#setTimer(due)
  }

  /** The timer fired, possibly before the deadline. */
  timedOut(): void {
    const due = this.#nextDeadline
    if (due === undefined) return
    const raft = this.#raft
    // More entries would only lengthen the queue of a cluster that is slow to commit the last one.
    if (this.#tick?.term === raft.term && this.#tick.index > raft.commit) {
      return this.#context.setTimer(deadlineTimer, retryMs)
    }
    const index = due > raft.time ? undefined : raft.propose({ type: 'tick' })
    if (index === undefined) return this.#setTimer(due)
    this.#tick = { index, term: raft.term }
    this.#context.mark('let time go on for a deadline', { due })
    // The machine may need several entries for all that is due.
    this.#context.setTimer(deadlineTimer, retryMs)
  }

  #setTimer(due: Milliseconds): void {
    const wait = Math.min(waitMaxMs, Math.max(1, due - this.#raft.time))
    this.#context.setTimer(deadlineTimer, wait)
  }
}
