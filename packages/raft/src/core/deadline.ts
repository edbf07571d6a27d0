import type { Context, Milliseconds } from '@lockstep/process'
import type { Marking } from './marks.ts'
import type { Raft } from './raft.ts'
import type { StateMachine } from './state-machine.ts'
import type { LogIndex, Term } from './term.ts'

/** The timer that ends the wait for a deadline. */
export const deadlineTimer = 'deadline'

/** After this time the leader looks whether its entry has let the deadline pass, or another one is needed. */
const againMs = 100

/** The timer is set again after this time at the latest; some worlds cannot wait for months. */
const waitMaxMs = 60_000

/**
 * The deadlines of the state machine, which its leader watches.
 *
 * The time of the log stands still while no command is proposed. So when a deadline is due, the
 * leader proposes an entry that only moves the time. With that entry the deadline passes on every
 * node.
 */
export class Deadline {
  readonly #context: Pick<Context, 'setTimer' | 'clearTimer'> & Marking
  readonly #machine: StateMachine
  readonly #raft: Raft
  /** The next deadline, in the time of the log. */
  #awaited: Milliseconds | undefined
  /** The last entry that this node proposed for a deadline. */
  #tick: { readonly index: LogIndex; readonly term: Term } | undefined

  constructor(
    context: Pick<Context, 'setTimer' | 'clearTimer'> & Marking,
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
    if (due === this.#awaited) return
    this.#awaited = due
    if (due === undefined) this.#context.clearTimer(deadlineTimer)
    else this.#setTimer(due)
  }

  /** The wait has ended, or a part of it. */
  timedOut(): void {
    const due = this.#awaited
    if (due === undefined) return
    const raft = this.#raft
    // More entries would only lengthen the queue of a cluster that is slow to commit the last one.
    if (this.#tick?.term === raft.term && this.#tick.index > raft.commit) {
      return this.#context.setTimer(deadlineTimer, againMs)
    }
    const index = due > raft.time ? undefined : raft.propose({ type: 'tick' })
    if (index === undefined) return this.#setTimer(due)
    this.#tick = { index, term: raft.term }
    this.#context.mark('let time go on for a deadline', { due })
    // The machine may need several entries for all that is due.
    this.#context.setTimer(deadlineTimer, againMs)
  }

  #setTimer(due: Milliseconds): void {
    const wait = Math.min(waitMaxMs, Math.max(1, due - this.#raft.time))
    this.#context.setTimer(deadlineTimer, wait)
  }
}
