import type { Milliseconds, NodeId } from '@lockstep/process'
import { InvalidOptionError, option } from '@lockstep/process/async'
import type { SettingRules } from '@lockstep/process/internal'
import { withDefaults } from '@lockstep/process/replication'
import { halfMax } from './zxid.ts'

/** No server accepts a larger operation, so no client sends one. */
export const operationBytesMax: number = 1024 * 1024

/** Settings of a server. All servers of an ensemble have the same. */
export interface ZabConfig {
  /** The heartbeat interval of a channel. */
  readonly tickMs: Milliseconds
  /** The retransmission timeout for unacknowledged packets. */
  readonly resendMs: Milliseconds
  /**
   * How long an election, or a new leader's discovery and synchronization, may make no progress before a new
   * election starts.
   */
  readonly initLimitMs: Milliseconds
  /** A server that sends nothing for this long is considered down. */
  readonly syncLimitMs: Milliseconds
  /** How long a server waits for a better vote after a majority agrees on its own. */
  readonly finalizeWaitMs: Milliseconds
  /** The initial interval at which a LOOKING server resends its vote. It doubles each time. */
  readonly voteMs: Milliseconds
  /** The maximum interval between vote notifications. */
  readonly voteMaxMs: Milliseconds
  /** The maximum number of in-flight packets to one server. */
  readonly inFlightMax: number
  /** The approximate limit on in-flight bytes to one server. A larger packet is sent alone. */
  readonly inFlightBytesMax: number
  /** The maximum number of transactions per packet. */
  readonly batchTxns: number
  /** The approximate size limit of a packet's transactions. A larger operation is sent alone. */
  readonly batchBytesMax: number
  /**
   * Whether a follower may commit the last transaction by itself, once its own sync completes the quorum. Its
   * client then saves two message delays. ZooKeeper does not do this.
   */
  readonly commitsEarly: boolean
  /** The maximum number of uncommitted proposals on a leader. Further operations are queued. */
  readonly pendingMax: number
  /** The approximate size limit of a leader's uncommitted proposals. */
  readonly pendingBytesMax: number
  /** The maximum number of outstanding requests per server. More are rejected as `overloaded`. */
  readonly waitingMax: number
  /** The approximate size limit of a server's outstanding requests. */
  readonly waitingBytesMax: number
  /** The maximum number of transactions applied per turn of the event loop. */
  readonly applyTxns: number
  /** The approximate size limit of an operation; at most 1 MiB. */
  readonly operationBytesMax: number
  /**
   * The maximum number of client connections per server. Beyond it, the least recently active client must
   * reconnect.
   */
  readonly connectionsMax: number
  /** How many transactions are applied between two snapshots of a small state. */
  readonly snapshotTxns: number
  /** A large state gets a snapshot once the log is this many times as large. The machine must report its `bytes`. */
  readonly logSizeFactor: number
  /** How many applied transactions the history retains for lagging followers. */
  readonly keepTxns: number
  /** The in-memory history is trimmed at this interval, in transactions. */
  readonly forgetTxns: number
  /** The approximate limit on transaction bytes between two snapshots, unless a quarter of the state is more. */
  readonly snapshotBytes: number
  /**
   * The history keeps about this fraction of the state's size. So a lagging follower of a large state gets
   * DIFF, and not SNAP. The machine must report its `bytes`.
   */
  readonly snapshotSizeFactor: number
  /** The highest zxid counter of an epoch. The leader then begins the next epoch, without an election. */
  readonly counterMax: number
}

/** The settings of a server, and the servers it works with. */
export interface ZabOptions extends Partial<ZabConfig> {
  /** The servers that vote. A majority of them must agree. */
  readonly voters: readonly NodeId[]
  /** The servers that serve clients but count in no quorum. None by default. */
  readonly observers?: readonly NodeId[]
  /** With `false`, this server never helps to bootstrap an ensemble, even with an empty disk. */
  readonly bootstrap?: boolean
  /**
   * How long the first leader of an ensemble waits for observers to connect. One of them may hold the history
   * that all voters have lost. Default: 0; at most half of `initLimitMs` counts.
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

/** Defaults for an ensemble in one data centre, with disks that sync in a few milliseconds. */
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
const rules: SettingRules<ZabConfig, ZabOptions> = {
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
 * @throws {InvalidOptionError} if the settings are invalid.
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
