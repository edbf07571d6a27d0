import type { Build, Milliseconds, NodeId } from '@lockstep/process'

/** One operation of a client: not before when, counted from the client's start, and what. */
export type PlannedOperation<Op> = readonly [notBefore: Milliseconds, op: Op]

/** A participant that runs a process: it has a disk, and can be stopped in good order. */
export interface Server {
  readonly id: NodeId
  /** A node runs the protocol. A service stands beside the nodes, such as a database. */
  readonly is: 'node' | 'service'
  readonly build: Build
  /**
   * Runs in place of `build` once the server has lost its disk. An operator starts a replacement with
   * other options than the first start, for example without bootstrapping.
   */
  readonly replacement?: Build
}

/** A participant that asks: asynchronous code without a disk. */
export interface Client<Op = unknown> {
  readonly id: NodeId
  readonly is: 'client'
  readonly operations: readonly PlannedOperation<Op>[]
}

/** One who takes part in a run. Faults reach every participant, clients too. */
export type Participant<Op = unknown> = Server | Client<Op>

/** The client through which a person at the page asks. */
export const personId: NodeId = 'you'

/** The client that reads everything back after the quiet phase. Liveness is judged by its answers. */
export const finalReaderId: NodeId = 'final'

/** The client that sends the requests of a schedule. */
export const scheduledClientId: NodeId = 'c0'

/** The usual names of the nodes of a lab: n1, n2 and so on. */
export function nodeIds(count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, index) => `n${index + 1}`)
}
