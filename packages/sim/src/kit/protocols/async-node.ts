import type { Milliseconds, NodeId } from '@lockstep/process'
import type { DurableValue } from './durable-values.ts'

/**
 * One node of a small protocol that is written with `async` and `await`. A crash ends all its code and loses its
 * variables. Messages may be lost, duplicated and reordered, except those that a node sends to itself.
 */
export interface AsyncNode {
  readonly id: NodeId
  /** All nodes, this one included. */
  readonly nodes: readonly NodeId[]
  /** The other nodes. */
  readonly peers: readonly NodeId[]
  /** The smallest majority of the nodes. */
  readonly majority: number
  /** Handles a message type; annotate `body` in the handler. Its result is the reply, `null` if there is none. */
  on(type: string, handler: (body: never, from: NodeId) => unknown): void
  /** Sends a one-way message, without retries. */
  send(to: NodeId, type: string, body?: unknown): void
  /** Sends a request once. Resolves with the reply, or with `undefined` after `timeoutMs` (200 by default). */
  call<Reply>(
    to: NodeId,
    type: string,
    body?: unknown,
    timeoutMs?: Milliseconds,
  ): Promise<Reply | undefined>
  /** Sends a request again every 200 ms until its reply comes. */
  ask<Reply>(to: NodeId, type: string, body?: unknown): Promise<Reply>
  /** Calls all nodes, and resolves with the first replies of `count` distinct ones: a majority by default. */
  quorum<Reply>(type: string, body?: unknown, count?: number): Promise<Reply[]>
  /** A value on this node's disk. It is `initial` until it is set. */
  durable<Value>(name: string, initial: Value): DurableValue<Value>
  /** Resolves once all durable values that were set so far are on disk. */
  sync(): Promise<void>
  sleep(ms: Milliseconds): Promise<void>
  /** Runs a task every `ms` milliseconds. */
  every(ms: Milliseconds, task: () => unknown): void
  /** A number in [0, 1) that the seed decides. */
  random(): number
  /** Shows a value of this node in the pictures. */
  show(name: string, value: unknown): void
}

/** Sets a node up. It runs at every start of the node. */
export type NodeProgram = (self: AsyncNode) => unknown

/** The result of an async node's `view()`. */
export interface AsyncNodeView {
  readonly durable: readonly (readonly [name: string, value: unknown])[]
  readonly shown: readonly (readonly [name: string, value: unknown])[]
}
