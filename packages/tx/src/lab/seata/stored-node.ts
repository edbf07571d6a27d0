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

/** How long a response is awaited. The TM's requests include retries for a global lock, or all of phase two. */
const timeoutsMs = { usual: 150, long: 900 } as const
/** The pause before a request is repeated. */
export const retryMs: Milliseconds = 20

/** A participant of a textbook protocol. Its state is small, so each change writes all of it. */
export abstract class StoredNode<State> implements Process<Message, State, State> {
  readonly leavesPromises = true
  protected readonly context: Context<Message, State, State>
  protected readonly port: ProcessPort
  protected state: State

  constructor(context: Context<Message, State, State>, empty: State) {
    this.context = context
    this.port = new ProcessPort(context)
    this.state = empty
  }

  start({ snapshot, entries }: RecoveredState<State, State>): void {
    this.state = entries.at(-1) ?? snapshot ?? this.state
    this.resume()
  }

  receive(from: NodeId, message: Message): void {
    if (!this.port.received(from, message)) void this.#answer(from, message as Numbered<Message>)
  }

  timeout(timer: string): void {
    this.port.timedOut(timer)
  }

  synced(position: number): void {
    this.port.reached(position)
  }

  abstract view(): unknown

  /** Takes up what was unfinished before a restart. */
  protected abstract resume(): void

  /** The response to a request, without its number; `undefined` if there is none. */
  protected abstract handle(request: Message): Promise<Message | undefined>

  /** Changes the state at once, and resolves when the change is durable. */
  protected async save(change: Partial<State>): Promise<void> {
    this.state = { ...this.state, ...change }
    const position = this.context.append(this.state)
    if (position % 64 === 0) this.context.compact(this.state, position + 1)
    await this.port.synced(position)
  }

  /** Resolves to `undefined` after a timeout. */
  protected ask(to: NodeId, request: SeataRequest): Promise<Result | undefined> {
    const timeoutMs =
      request.type === 'BusinessCall' || 'xid' in request ? timeoutsMs.long : timeoutsMs.usual
    return this.port.call(to, request, timeoutMs) as Promise<Result | undefined>
  }

  /** Repeats a request of phase two until it succeeds. */
  protected async insist(to: NodeId, request: SeataRequest): Promise<void> {
    while ((await this.ask(to, request))?.is !== 'ok') await this.port.sleep(retryMs)
  }

  async #answer(from: NodeId, request: Numbered<Message>): Promise<void> {
    const response = await this.handle(request)
    if (response !== undefined)
      this.context.sendOnceSynced(from, { ...response, re: request.id } as Message)
  }
}

/** A response between TM, TC and RM. */
export function result(is: Result['is'], xid: string): Omit<Result, 're'> {
  return { type: 'Result', is, xid }
}
