import type { Milliseconds, NodeId } from '@lockstep/process'
import { InvalidOptionError, option, type OptionRules } from '@lockstep/process/async'
import { withDefaults } from '@lockstep/process/replication'
import { halfMax } from './zxid.ts'

/** No server takes a larger operation, so no client sends one. */
export const operationBytesMax: number = 1024 * 1024

/** Settings of a server. All servers of an ensemble have the same. */
export interface ZabConfig {
  /** How often the two ends of a channel say that they are there. */
  readonly tickMs: Milliseconds
  /** A packet that the other end has not confirmed after this time is sent again. */
  readonly resendMs: Milliseconds
  /**
   * How long an election, or the start of a leader with its followers, may go on without any
   * progress. Then the server begins a new election.
   */
  readonly initLimitMs: Milliseconds
  /** A server that was not heard for this long counts as gone. */
  readonly syncLimitMs: Milliseconds
  /** How long a server waits for a better vote after a majority agrees on its own. */
  readonly finalizeWaitMs: Milliseconds
  /** A server that is still looking for a leader repeats its vote after this time, then after twice that. */
  readonly voteMs: Milliseconds
  /** The longest pause between two votes. */
  readonly voteMaxMs: Milliseconds
  /** The most packets on their way to one server. */
  readonly inFlightMax: number
  /** About the most bytes on their way to one server. A larger packet travels alone. */
  readonly inFlightBytesMax: number
  /** The most transactions in one packet. */
  readonly batchTxns: number
  /** About the most bytes of the transactions in one packet. A larger operation travels alone. */
  readonly batchBytesMax: number
  /**
   * Whether a follower may commit the last transaction by itself, once only its own disk is missing in a
   * majority. Its client then waits for two messages less. ZooKeeper does not do this.
   */
  readonly commitsEarly: boolean
  /** The most transactions that a leader has not committed. Further operations wait in their order. */
  readonly pendingMax: number
  /** About the most bytes of the transactions that a leader has not committed. */
  readonly pendingBytesMax: number
  /** The most requests that a server has open. It refuses others as `overloaded`. */
  readonly waitingMax: number
  /** About the most bytes of the requests that a server has open. */
  readonly waitingBytesMax: number
  /** The most transactions that a server applies in one turn. */
  readonly applyTxns: number
  /** About the most bytes of an operation: 1 MiB, or less. */
  readonly operationBytesMax: number
  /** The most clients that a server knows. The client that was silent longest must connect again. */
  readonly connectionsMax: number
  /** How many transactions are applied between two snapshots of a small state. */
  readonly snapshotTxns: number
  /** A large state gets a snapshot once the log is so many times as large. The machine must tell its `bytes`. */
  readonly logSizeFactor: number
  /** How many applied transactions stay in the history, for followers that are late. */
  readonly keepTxns: number
  /** After so many transactions, the memory forgets the older ones. */
  readonly forgetTxns: number
  /** About the most bytes of transactions between two snapshots, unless a quarter of the state is more. */
  readonly snapshotBytes: number
  /**
   * The history keeps about this share of the state's size. So a late follower of a large
   * state gets DIFF, and not SNAP. The machine must tell its `bytes`.
   */
  readonly snapshotSizeFactor: number
  /** The last number in an epoch. The leader then begins the next epoch, without an election. */
  readonly counterMax: number
}

/** The settings of a server, and the servers it works with. */
export interface ZabOptions extends Partial<ZabConfig> {
  /** The servers that vote. A majority of them must agree. */
  readonly voters: readonly NodeId[]
  /** The servers that serve clients, and for which no majority waits. None by default. */
  readonly observers?: readonly NodeId[]
  /** With `false`, this server never helps to bootstrap an ensemble, even with an empty disk. */
  readonly bootstrap?: boolean
  /**
   * How long the first leader of an ensemble waits for observers that it has not heard. One of them may
   * hold the history that all voters have lost. Default: 0; at most half of `initLimitMs` counts.
   */
  readonly bootstrapDelayMs?: Milliseconds
}

/** Whether a server belongs to the ensemble. */
export function isMember({ voters, observers = [] }: ZabOptions, id: NodeId): boolean {
  return voters.includes(id) || observers.includes(id)
}

/** Whether two lists name the same voters, in any order. */
export function areSameVoters(own: readonly NodeId[], others: readonly NodeId[]): boolean {
  return own.length === others.length && own.every((id) => others.includes(id))
}

/** Defaults for an ensemble in one place, with disks that sync in a few milliseconds. */
export const zabDefaults: ZabConfig = {
  tickMs: 100,
  resendMs: 150,
  initLimitMs: 3000,
  syncLimitMs: 1000,
  finalizeWaitMs: 50,
  voteMs: 200,
  voteMaxMs: 2000,
  inFlightMax: 64,
  inFlightBytesMax: 4 * 1024 * 1024,
  batchTxns: 64,
  batchBytesMax: 256 * 1024,
  commitsEarly: true,
  pendingMax: 4096,
  pendingBytesMax: 32 * 1024 * 1024,
  waitingMax: 32_768,
  waitingBytesMax: 128 * 1024 * 1024,
  applyTxns: 1000,
  operationBytesMax,
  connectionsMax: 10_000,
  snapshotTxns: 10_000,
  logSizeFactor: 4,
  keepTxns: 500,
  forgetTxns: 1000,
  snapshotBytes: 64 * 1024 * 1024,
  snapshotSizeFactor: 0.33,
  counterMax: halfMax,
}

/** All other settings are flags, or numbers of at least 1. */
const rules: Partial<OptionRules<ZabOptions>> = {
  voters: option.required(option.list),
  observers: (ids) => (Array.isArray(ids ?? []) ? undefined : 'an array of names'),
  bootstrap: option.flag,
  bootstrapDelayMs: option.number({ min: 0 }),
  logSizeFactor: option.number({ min: 0 }),
  keepTxns: option.number({ min: 0 }),
  snapshotSizeFactor: option.number({ min: 0 }),
  counterMax: option.number({ max: halfMax }),
  operationBytesMax: option.number({ max: operationBytesMax }),
}

/**
 * Fills in the defaults.
 *
 * @throws {InvalidOptionError} when the settings cannot work, with a sentence that says why.
 */
export function completeConfig(options: ZabOptions): ZabConfig & ZabOptions {
  const config = withDefaults(zabDefaults, options, rules)
  const { voters, observers = [], tickMs, syncLimitMs } = config
  const members = [...voters, ...observers]
  if (new Set(members).size !== members.length) {
    throw new InvalidOptionError('voters and observers must name each server once')
  }
  if (!(2 * tickMs <= syncLimitMs)) {
    throw new InvalidOptionError(
      `syncLimitMs (${syncLimitMs}) must be at least twice tickMs (${tickMs})`,
    )
  }
  if (!(config.finalizeWaitMs < config.voteMs)) {
    throw new InvalidOptionError(
      `finalizeWaitMs (${config.finalizeWaitMs}) must be below voteMs (${config.voteMs})`,
    )
  }
  return config
}
