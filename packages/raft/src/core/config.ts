import type { Milliseconds, NodeId } from '@lockstep/process'
import { InvalidOptionError, option, type OptionRules } from '@lockstep/process/async'
import { withDefaults } from '@lockstep/process/replication'

/**
 * Settings of a Raft node. All nodes of a cluster should have the same.
 *
 * The four settings of sessions are limits, which change what an entry does. The leader writes its own
 * into the log, and all nodes apply those. So they may differ between nodes, and change at a restart.
 */
export interface RaftConfig {
  /**
   * The shortest election timeout. Each node draws its own, evenly, between this and the longest.
   */
  readonly electionTimeoutMinMs: Milliseconds
  /** The longest election timeout. The span between the two breaks ties (§5.2). */
  readonly electionTimeoutMaxMs: Milliseconds
  /**
   * A node asks whether it could win before it starts an election (thesis §9.6). So a node that
   * comes back from a partition does not depose a leader that the others hear.
   */
  readonly preVote: boolean
  /**
   * A leader that hears no majority for an election timeout steps down (thesis §6.2). A node that
   * hears its leader ignores candidates (thesis §4.2.3). Without this, a leader that sends but
   * receives nothing can block a cluster.
   */
  readonly checkQuorum: boolean
  /**
   * How a linearizable read is answered. With `index` the leader reads its own state, once a
   * majority confirmed that it still leads (thesis §6.4). With `lease` one confirmation serves
   * until another leader could be elected (thesis §6.4.1). With `log` a read is an entry of the
   * log, like a write.
   *
   * A lease needs `checkQuorum`. It also assumes that no clock is off by more than `clockDriftMax`,
   * which no protocol can check. A machine that was suspended may break that, and then reads old
   * values.
   */
  readonly reads: 'index' | 'lease' | 'log'
  /** For leases: how far a clock may run fast or slow, as a share from 0 to below 1. */
  readonly clockDriftMax: number
  /**
   * A leader whose own disk wrote nothing for an election timeout transfers leadership to a
   * follower.
   */
  readonly handOverOnStall: boolean
  /** The longest time in which a leader sends a follower nothing. */
  readonly heartbeatMs: Milliseconds
  /** The most entries of one append. */
  readonly batchEntriesMax: number
  /** About the most bytes of one append. A larger entry travels alone. */
  readonly batchBytesMax: number
  /** About the most bytes of an entry. A larger command is refused and does not reach the log. */
  readonly entryBytesMax: number
  /** The most appends with entries that a follower has not answered yet. */
  readonly inFlightMessagesMax: number
  /**
   * While a follower has not answered an append, only a full one follows at once. All other entries
   * wait for the answer and leave together, as Nagle's algorithm does for TCP. So messages per
   * entry fall as the load grows. Without this, each entry leaves at once.
   */
  readonly coalesceAppends: boolean
  /**
   * About the most bytes of entries that a follower has not answered yet. A larger append travels
   * alone.
   */
  readonly inFlightBytesMax: number
  /**
   * About the most bytes of entries that a leader has appended and not committed. It refuses more
   * as `overloaded`. A larger entry is taken when there are none.
   */
  readonly uncommittedBytesMax: number
  /**
   * How long a leader waits for entries that can carry the news of a commit, before it tells its
   * followers alone. 0 means not at all. Watchers on followers wait as long; linearizable reads do
   * not.
   */
  readonly commitDelayMs: Milliseconds
  /**
   * To confirm that it leads, a leader first asks just enough voters for a majority. After this
   * time it asks all. 0 means to ask all at once. Choose less than a heartbeat interval.
   */
  readonly confirmDelayMs: Milliseconds
  /**
   * How many entries are applied before a snapshot is taken (§7). A large state takes them less
   * often. Every snapshot stays in memory. It is written to the disk after four times as many
   * entries as the last written one had pieces.
   */
  readonly snapshotEntries: number
  /**
   * How many entries the log keeps of those that the newest snapshot covers, for slow followers.
   */
  readonly keepEntries: number
  /**
   * About the most bytes of applied entries in memory, whatever their number. The disk holds twice as
   * many, or a quarter of a large state. A follower that catches up from a snapshot may hold back more.
   */
  readonly logBytesMax?: number
  /**
   * About the most bytes of one part of a snapshot on its way to a follower. A larger piece travels
   * alone.
   */
  readonly snapshotChunkBytes: number
  /**
   * The most entries that a learner may lack when it is promoted. `force` ignores this (thesis
   * §4.2.1).
   */
  readonly learnerLagMax: number
  /**
   * While an append is under way, a leader holds requests back so that more of them share the next
   * one. This is the longest wait; 0 means none. Choose less than a round trip where that is long.
   */
  readonly lingerMs: Milliseconds
  /**
   * The most requests that a leader keeps open; it refuses more as `overloaded`. As many places again are
   * reserved for clients that would otherwise starve.
   */
  readonly pendingMax: number
  /** The most client sessions. When there are more, the one that was idle longest ends. */
  readonly sessionsMax: number
  /**
   * A client session ends when it was idle this long, by the time of the log. That time stands
   * still while nothing is written.
   */
  readonly sessionTimeoutMs: Milliseconds
  /** How many commands of one session may be open at a time. */
  readonly sessionWindow: number
  /**
   * While a session keeps results of more bytes than this, its further commands are refused as
   * `overloaded`. With one more result, it must fit into a message.
   */
  readonly sessionBytesMax: number
  /** @deprecated A setting of the store: use `StoreConfig.historyRevisions`. */
  readonly historyRevisions?: number
  /** @deprecated A setting of the store: use `StoreConfig.leaseTtlMinMs`. */
  readonly leaseTtlMinMs?: Milliseconds
  /** @deprecated A setting of the store: use `StoreConfig.watchesMax`. */
  readonly watchesMax?: number
  /** @deprecated A setting of the store: use `StoreConfig.watchBytesMax`. */
  readonly watchBytesMax?: number
}

/** The options of a node that takes part in a cluster. */
export interface RaftOptions extends Partial<RaftConfig> {
  /**
   * The voters that found a fresh cluster. The first leader writes them into the log, and from then
   * on the log says who the members are. A node that is not among them waits until a leader adds
   * it.
   */
  readonly nodes: readonly NodeId[]
  /**
   * With `false`, this node never takes part in bootstrapping a cluster, even if its disk is empty. By
   * default it does, so founders that all lost their disks can create a second cluster.
   */
  readonly bootstrap?: boolean
  /**
   * How long a node without a log waits for an existing cluster before it bootstraps one. 0 by default.
   */
  readonly bootstrapDelayMs?: Milliseconds
}

const logBytesMax = 32 * 1024 * 1024

/** The setting `logBytesMax`, which a configuration from an earlier release lacks. */
export function logBytesMaxOf(config: RaftConfig): number {
  return config.logBytesMax ?? logBytesMax
}

/** Defaults for a cluster in one place, with disks that sync in a few milliseconds. */
export const raftDefaults: RaftConfig = {
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 300,
  preVote: true,
  checkQuorum: true,
  reads: 'index',
  clockDriftMax: 0.01,
  handOverOnStall: true,
  heartbeatMs: 50,
  batchEntriesMax: 512,
  batchBytesMax: 1024 * 1024,
  entryBytesMax: 1536 * 1024,
  inFlightMessagesMax: 16,
  coalesceAppends: true,
  // A follower that lags gets a whole window in one step, which must not take as long as an election timeout.
  inFlightBytesMax: 4 * 1024 * 1024,
  uncommittedBytesMax: 64 * 1024 * 1024,
  commitDelayMs: 10,
  confirmDelayMs: 10,
  snapshotEntries: 10_000,
  keepEntries: 5000,
  logBytesMax,
  snapshotChunkBytes: 256 * 1024,
  learnerLagMax: 1000,
  lingerMs: 20,
  pendingMax: 4096,
  sessionsMax: 10_000,
  sessionTimeoutMs: 300_000,
  sessionWindow: 1024,
  sessionBytesMax: 4 * 1024 * 1024,
}

/**
 * Fills in the defaults, and those of a machine's own settings.
 *
 * @throws {InvalidOptionError} when the settings cannot work, with a sentence that says why.
 */
export function completeConfig<Options extends RaftOptions, More extends object = object>(
  options: Options,
  moreDefaults?: More,
): RaftConfig & More & Options {
  const defaults = { ...raftDefaults, ...moreDefaults }
  const config = withDefaults<RaftConfig, RaftOptions>(defaults, options, rules)
  const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs } = config
  if (new Set(config.nodes).size !== config.nodes.length) {
    throw new InvalidOptionError('nodes must name every voter of a fresh cluster once')
  }
  if (!(heartbeatMs > 0 && heartbeatMs < electionTimeoutMinMs)) {
    throw new InvalidOptionError(
      `heartbeatMs (${heartbeatMs}) must lie between 0 and electionTimeoutMinMs (${electionTimeoutMinMs})`,
    )
  }
  if (!(electionTimeoutMinMs < electionTimeoutMaxMs)) {
    throw new InvalidOptionError(
      `electionTimeoutMinMs (${electionTimeoutMinMs}) must be below electionTimeoutMaxMs (${electionTimeoutMaxMs})`,
    )
  }
  checkReads(config)
  return config as RaftConfig & More & Options
}

function checkReads({ reads, checkQuorum, clockDriftMax }: RaftConfig): void {
  if (reads === 'lease' && !checkQuorum) {
    throw new InvalidOptionError(
      `reads can be 'lease' only with checkQuorum: it keeps the others from voting`,
    )
  }
  if (clockDriftMax >= 1) {
    throw new InvalidOptionError(`clockDriftMax (${clockDriftMax}) must be at least 0 and below 1`)
  }
}

const fromZero = option.number({ min: 0 })

/** All other settings are flags, or numbers of at least 1. */
const rules: Partial<OptionRules<RaftOptions>> = {
  nodes: (nodes) => (Array.isArray(nodes) ? undefined : 'an array of names'),
  bootstrap: option.flag,
  bootstrapDelayMs: fromZero,
  reads: option.oneOf('index', 'lease', 'log'),
  electionTimeoutMinMs: fromZero,
  electionTimeoutMaxMs: fromZero,
  heartbeatMs: fromZero,
  clockDriftMax: fromZero,
  commitDelayMs: fromZero,
  confirmDelayMs: fromZero,
  keepEntries: fromZero,
  learnerLagMax: fromZero,
  lingerMs: fromZero,
  // A setting of the store, which must not be taken for a misspelt `batchBytesMax`.
  watchBytesMax: option.number(),
}
