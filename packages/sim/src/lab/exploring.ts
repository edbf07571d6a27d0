import type { Message, Milliseconds, NodeId, Process } from '@lockstep/process'
import type { InvariantViolation } from './invariant-violation.ts'

/**
 * The bounds of a systematic search, by name. Every search has `nodes`, `crashes`, `lostDisks`, `cuts`,
 * `stalls` and `hangUps`. A lab adds its own, such as `terms`. `Infinity` bounds nothing.
 */
export type Bounds = Readonly<Record<string, number>>

/** A request that a client may send to a node now. */
export interface PossibleRequest {
  /** Unique among the requests of this moment, such as `remove n3`. A schedule refers to the request by this name. */
  readonly name: string
  readonly message: Message
  /** The bound that counts this request. */
  readonly counts: string
}

/** How a search treats a timer that is set. */
export interface TimerRule {
  /** The bound that counts its firings. Without one it may fire any number of times. */
  readonly counts?: string
  /** How far the node's own clocks advance when it fires. 0 by default. */
  readonly passesMs?: Milliseconds
}

/** A step that changed what `look` returns, or in which a node exchanged a message with the client. */
export interface Observation<Look = unknown> {
  readonly node: NodeId
  readonly look: Look
  /** `undefined` in the first step of an incarnation. */
  readonly before: Look | undefined
  /** The request that began the step. */
  readonly request: Message | undefined
  /** What the node sent to the client. */
  readonly replies: readonly Message[]
}

/** The default bounds and settings of a search. */
export interface SearchSpace<Config = object> {
  readonly bounds?: Bounds
  /** Settings that override the lab's defaults. */
  readonly config?: Partial<Config>
}

/** A lab's hooks for `explore`. All functions must be pure. */
export interface Exploring<Config = object, Look = unknown> extends SearchSpace<Config> {
  /** Projects a process onto the plain data that the checker needs. This is not the fingerprint. */
  look(process: Process): Look
  /**
   * Checks one step. `past` is the checker's only state: it holds plain data, and is a part of the searched
   * state. Set its entries, and never change a value in place. The less it holds, the more states are equal.
   */
  judge(seen: Observation<Look>, past: Map<string, unknown>): InvariantViolation | undefined
  /** The requests that make sense for a process now. `nodes` are the names of all nodes. */
  requests?(process: Process, nodes: readonly NodeId[]): readonly PossibleRequest[]
  /** The rule for a timer. By default every timer may fire at any time, as often as it is set. */
  timer?(name: string, process: Process): TimerRule
  /** Levels that bounds of the same name limit, such as `{ terms: 2 }`. No step may exceed them. */
  levels?(look: Look): Bounds
  /** Why these settings cannot be searched; `undefined` if they can. */
  refuses?(config: Config): string | undefined
  /** Marks that a search must reach before it may say that the lab holds. */
  readonly marks?: readonly string[]
  /** The behaviours that the lab's search does not cover, for the report. */
  readonly leavesOut?: readonly string[]
  /** The search space for each flaw that the lab's defaults do not reach. */
  readonly flaws?: Readonly<Record<string, SearchSpace<Config>>>
}
