import type { Message, Milliseconds, NodeId, Process } from '@lockstep/process'
import type { ScheduledEvent } from '../scenario.ts'
import type { InvariantViolation } from './invariant-violation.ts'

/**
 * The bounds of a systematic search, by name. Every search has `nodes`, `crashes`, `lostDisks`, `partialWrites`,
 * `stalls`, `hangUps`, `partitions`, `cuts`, `overlaps`, `delays` and `duplicates`. A lab adds its own, such as
 * `terms`. `Infinity` bounds nothing.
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

/** An event that begins a round, as in a schedule, and the messages that this round loses. */
export type SetupEvent = Exclude<ScheduledEvent, { readonly do: 'deliver' }> & {
  /** The messages to these servers are lost. */
  readonly without?: readonly NodeId[]
  /** The messages of these types are lost. The round must send one of each. */
  readonly losing?: readonly string[]
}

/** One of the small searches that a lab runs by default. Its bounds and settings replace those of the lab. */
export interface NamedSearch<Config = object> extends SearchSpace<Config> {
  /**
   * The rounds before the search, such as a first election. They use up no bound, and have no other faults
   * than they name. With a setup, even an empty one, the servers also start without faults.
   */
  readonly setup?: readonly SetupEvent[]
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
  /**
   * The requests that make sense for a process now. `nodes` are the names of all nodes. The process has got
   * `earlier` requests since it started: use that in an id, or it may take a new request for a retry.
   */
  requests?(
    process: Process,
    nodes: readonly NodeId[],
    earlier?: number,
  ): readonly PossibleRequest[]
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
  /**
   * The default searches, by name. They are the same for every flaw. Without them, `bounds` are searched as
   * they are, and once more for each of `overlaps`, `delays`, `stalls`, `duplicates` and
   * `partialWrites` that applies.
   */
  readonly searches?: Readonly<Record<string, NamedSearch<Config>>>
  /** What a flaw changes in the lab's `bounds` and `config`. It changes none of the lab's `searches`. */
  readonly flaws?: Readonly<Record<string, SearchSpace<Config>>>
}
