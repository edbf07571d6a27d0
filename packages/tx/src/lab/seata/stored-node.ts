import {
  type Context,
  type Message,
  type Milliseconds,
  type NodeId,
  type Process,
  ProcessPort,
  type RecoveredState,
} from '@lockstep/process'
import type { Numbered, Result, SeataRequest } from './messages.ts'

/** The request timeouts. The TM's requests include retries for a global lock, or all of phase two. */
const timeoutsMs = { short: 150, long: 900 } as const
/** The pause before a request is repeated. */
export const retryMs: Milliseconds = 20

/** The behaviour of a participant in a textbook protocol. */
export interface Role {
  /** The response to a request, without its number; `undefined` if there is none. */
  handle(request: Message): Promise<Message | undefined>
  /** Resumes unfinished work after a restart. */
  resume?(): void
  view(): unknown
}

/** The process that runs a role, with its disk and its calls. The state is small, so each change writes all of it. */
export class StoredNode<State> implements Process<Message, State, State> {
  readonly leavesPromises = true
  readonly context: Context<Message, State, State>
  readonly port: ProcessPort
  state: State
  readonly #role: Role

  constructor(
    context: Context<Message, State, State>,
    empty: State,
    roleOf: (node: StoredNode<State>) => Role,
  ) {
    this.context = context
    this.port = new ProcessPort(context)
    this.state = empty
    this.#role = roleOf(this)
  }

  start({ snapshot, entries }: RecoveredState<State, State>): void {
    this.state = entries.at(-1) ?? snapshot ?? this.state
    this.#role.resume?.()
  }

  receive(from: NodeId, message: Message): void {
    if (!this.port.received(from, message)) void this.#handle(from, message as Numbered<Message>)
  }

  timeout(timer: string): void {
    this.port.timedOut(timer)
  }

  synced(position: number): void {
    this.port.reached(position)
  }

  view(): unknown {
    return this.#role.view()
  }

  /** Changes the state at once, and resolves when the change is durable. */
  async save(change: Partial<State>): Promise<void> {
    this.state = { ...this.state, ...change }
    const position = this.context.append(this.state)
    if (position % 64 === 0) this.context.compact(this.state, position + 1)
    await this.port.synced(position)
  }

  /** Resolves to `undefined` after a timeout. */
  call(to: NodeId, request: SeataRequest): Promise<Result | undefined> {
    const timeoutMs =
      request.type === 'BusinessCall' || 'xid' in request ? timeoutsMs.long : timeoutsMs.short
    return this.port.call(to, request, timeoutMs) as Promise<Result | undefined>
  }

  /** Retries a phase-two request until it succeeds. */
  async retryUntilOk(to: NodeId, request: SeataRequest): Promise<void> {
    while ((await this.call(to, request))?.is !== 'ok') await this.port.sleep(retryMs)
  }

  async #handle(from: NodeId, request: Numbered<Message>): Promise<void> {
    const response = await this.#role.handle(request)
    if (response !== undefined)
      this.context.sendOnceSynced(from, { ...response, re: request.id } as Message)
  }
}

/** A response between TM, TC and RM. */
export function result(is: Result['is'], xid: string): Omit<Result, 're'> {
  return { type: 'Result', is, xid }
}
