/** The data of rounds. `rounds.ts` describes and plays them. */
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import type { Input } from './inputs.ts'
import type { NodeState, Stimulus } from './node-states.ts'

/** One input of a round, and the state to which it led. */
export interface Move {
  readonly input: Input
  readonly to: NodeState
}

export const messageFaults = ['partitions', 'cuts', 'overlaps', 'delays', 'duplicates'] as const
export type MessageFault = (typeof messageFaults)[number]

/** After `syncs` syncs the disk stalls, or the server crashes and keeps `kept` of its unsynced writes. */
export interface DiskFault {
  readonly is: 'stalls' | 'partialWrites'
  readonly syncs: number
  readonly kept: number
}

/** A deviation in a round, and the input that it affects first. */
export interface Deviation {
  readonly is: MessageFault | DiskFault['is']
  readonly input: Input
  /** How many moves of the round came before it. */
  readonly at: number
}

/** What happened in a round. */
export interface Round {
  /** The stimulus, or the first of the held messages that arrive. The start of the servers has none. */
  readonly stimulus: Stimulus | undefined
  readonly moves: readonly Move[]
  readonly deviations: readonly Deviation[]
}

/** Decides the deviations of a single round. One that would exceed its bound does not happen. */
export interface FaultChooser {
  ofMessage(message: Input): MessageFault | undefined
  /** Asked if the input leads to `syncs` syncs, and at least one. `kept` counts modulo the possible prefixes. */
  ofDisk(input: Input, syncs: number): DiskFault | undefined
}

/** The state of a cluster between two rounds. */
export interface ClusterState {
  readonly states: readonly NodeState[]
  /** The IDs of the held messages and of the checker's state. */
  readonly held: number
  readonly checkerState: number
}

/** A run that ends in a violation. */
export interface FailingRun {
  readonly violation: InvariantViolation
  readonly path: readonly Round[]
}
