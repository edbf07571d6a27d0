import type { Context, Message, NodeId, Process, RecoveredState } from '@lockstep/process'
import type { Copied, Copy } from '../messages.ts'
import { isCopy } from '../request-schemas.ts'
import type { KeyState } from './redis-data.ts'
import type { RedisView } from './redis-server.ts'
import { lockViews } from './lock-views.ts'

type States = readonly KeyState[]

/** Stores the master's latest snapshot. In a failover, a server starts from this disk under the master's name. */
export class RedisReplica implements Process<Message, States, States> {
  readonly #context: Context<Message, States, States>
  #newest: Pick<Copy, 'run' | 'number'> = { run: 0, number: 0 }
  #states: States = []

  constructor(context: Context<Message, States, States>) {
    this.#context = context
  }

  start({ snapshot }: RecoveredState<States, States>): void {
    this.#states = snapshot ?? []
  }

  receive(from: NodeId, message: Message): void {
    if (!isCopy(message)) return
    const { run, number, states } = message
    const { run: lastRun, number: last } = this.#newest
    if (run > lastRun || (run === lastRun && number > last)) {
      this.#newest = { run, number }
      this.#states = states
      this.#context.compact(states, this.#context.append([]) + 1)
    }
    const copied: Copied = { type: 'Copied', run, number }
    this.#context.sendOnceSynced(from, copied)
  }

  timeout(): void {
    // No timers.
  }

  view(): RedisView {
    return { is: 'redis', locks: lockViews(this.#states, this.#context.wall()), isDurable: true }
  }
}
