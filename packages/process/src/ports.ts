import type { Milliseconds, NodeId } from './context.ts'
import type { Message } from './message.ts'
import type { Refusal } from './refusal.ts'

/** The clocks that library code may use. */
export interface Clock {
  /** Reads the wall clock. It may jump. */
  wall(): Milliseconds
  /** Reads a clock that never jumps. Its zero is arbitrary. */
  elapsed(): Milliseconds
  /** Resolves after `after` milliseconds of `elapsed` time. */
  sleep(after: Milliseconds): Promise<void>
}

/** The random numbers that library code may use. */
export interface Random {
  /** Draws a number in [0, 1). The label names the stream of draws. */
  random(label: string): number
}

/** The response to a call of a client. The port adds `id` to the request, and the response repeats that id as `re`. */
export interface Reply extends Message {
  readonly re: number
}

/** Everything that asynchronous client code gets from its runtime. */
export interface Port extends Clock, Random {
  readonly id: NodeId
  /**
   * Sends `{...request, id}` with a fresh `id` and resolves with the first message whose `re` is that id.
   *
   * Resolves with `undefined` if no response came within `timeout`, or if the connection broke earlier. Never
   * rejects.
   */
  call(to: NodeId, request: Message, timeout: Milliseconds): Promise<Reply | undefined>
  /** Whether the port was closed permanently. A port that cannot be closed leaves this out. */
  readonly isClosed?: boolean
  /**
   * Why a node refuses the connection now, such as a wrong secret; `undefined` if it does not. If a call has
   * just ended without a response and there is a refusal, the request was never sent.
   */
  refusalBy?(node: NodeId): Refusal | undefined
  /** Tells the port where a node is found, as the cluster says. The runtime defines the notation. */
  locate?(node: NodeId, address: string): void
}
