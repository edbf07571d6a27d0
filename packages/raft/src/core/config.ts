import type { Milliseconds, NodeId } from '@lockstep/process'
import { InvalidOptionError, option } from '@lockstep/process/async'
import type { SettingRules } from '@lockstep/process/internal'
import { withDefaults } from '@lockstep/process/replication'

/**
 * Settings of a Raft node. All nodes of a cluster should have the same.
 *
 * The four session settings are replicated limits, because they change what an entry does. The leader writes
 * its own into the log, and all nodes apply those. So they may differ between nodes, and change at a restart.
 */
export interface RaftConfig {
  /** The minimum election timeout. Each node picks its own uniformly between the minimum and the maximum. */
  readonly electionTimeoutMinMs: Milliseconds
  /** The maximum election timeout. The randomization resolves split votes (§5.2). */
  readonly electionTimeoutMaxMs: Milliseconds
  /**
   * A node checks that it could win before it starts an election (thesis §9.6), so that a node that rejoins
   * after a partition does not depose a healthy leader.
   */
  readonly preVote: boolean
  /**
   * A follower asks for pre-votes as soon as the connection to its leader closes, without waiting for its
   * election timeout. On by default, and without effect unless `preVote` is on. etcd does not do this.
   */
  readonly earlyElection?: boolean
  /**
   * A leader that has no contact with a majority for an election timeout steps down (thesis §6.2). A node
   * with an active leader ignores candidates (thesis §4.2.3). Without this, a leader that sends but receives
   * nothing can block a cluster.
   */
  readonly checkQuorum: boolean
  /**
   * How a linearizable read is served. With `index` (ReadIndex) the leader reads its own state, once a
   * majority confirmed that it still leads (thesis §6.4). With `lease` one confirmation serves until another
   * leader could be elected (thesis §6.4.1). With `log` a read is an entry of the log, like a write.
   *
   * A lease needs `checkQuorum`. It also assumes that no clock is off by more than `clockDriftMax`, which no
   * protocol can check. A machine that was suspended may break that, and then reads stale values.
   */
  readonly reads: 'index' | 'lease' | 'log'
  /** For leases: the maximum clock drift, as a fraction in [0, 1). */
  readonly clockDriftMax: number
  /**
   * A leader whose own disk wrote nothing for an election timeout transfers leadership to a
   * follower.
   */
  readonly handOverOnStall: boolean
  /** The leader's heartbeat interval. */
  readonly heartbeatMs: Milliseconds
  /** The maximum number of entries per append. */
  readonly batchEntriesMax: number
  /** The approximate size limit of an append. A larger entry is sent alone. */
  readonly batchBytesMax: number
  /** The approximate size limit of an entry. A larger command is rejected before it reaches the log. */
  readonly entryBytesMax: number
  /** The maximum number of unacknowledged, non-empty appends per follower. */
  readonly inFlightMessagesMax: number
  /**
   * While an append is in flight to a follower, only full batches follow it. Other entries wait for the
   * response and are sent together, as in Nagle's algorithm, so messages per entry fall as the load grows.
   * Without this, each entry is sent immediately.
   */
  readonly coalesceAppends: boolean
  /** The approximate limit on unacknowledged entry bytes per follower. A larger append is sent alone. */
  readonly inFlightBytesMax: number
  /**
   * The approximate limit on a leader's uncommitted entry bytes. Further proposals are rejected as
   * `overloaded`. A larger entry is accepted if nothing is uncommitted.
   */
  readonly uncommittedBytesMax: number
  /**
   * How long a leader waits to piggyback a new commit index on entries, before sending it alone; 0 disables
   * the wait. Watches on followers see this delay; linearizable reads do not.
   */
  readonly commitDelayMs: Milliseconds
  /**
   * To confirm its leadership, a leader first contacts only a majority, and all voters after this delay. 0
   * contacts all immediately. Keep it below the heartbeat interval.
   */
  readonly confirmDelayMs: Milliseconds
  /**
   * Whether each node's reads get confirmation rounds of their own, as in etcd. A read then waits only for earlier
   * ones of its node, at the price of more messages. By default one round is in flight for all nodes, and the
   * reads of a follower need none if it is a quorum together with its leader.
   */
  readonly confirmsPerNode?: boolean
  /**
   * How many entries are applied before a snapshot is taken (§7). A large state takes them less
   * often. Every snapshot stays in memory, but not every one is written to disk: the cost of writing
   * grows with the state. With a state of 10,000 pieces, such as keys, one is written every 40,000 entries.
   */
  readonly snapshotEntries: number
  /** How many entries before the newest snapshot are retained for slow followers. */
  readonly keepEntries: number
  /**
   * The approximate size limit of applied entries in memory, whatever their number. Beyond the state, the disk
   * holds twice as many, or a quarter of a large state. A follower that catches up from a snapshot may hold
   * back more.
   */
  readonly logBytesMax?: number
  /** The approximate size limit of a snapshot chunk. A larger piece is sent alone. */
  readonly snapshotChunkBytes: number
  /** The maximum lag of a learner at promotion, in entries. `force` ignores this (thesis §4.2.1). */
  readonly learnerLagMax: number
  /**
   * While an append is in flight, a leader batches requests for the next one. This is the maximum delay; 0
   * disables it. On slow networks, keep it below the round-trip time.
   */
  readonly lingerMs: Milliseconds
  /**
   * The maximum number of pending requests on a leader, which rejects more as `overloaded`. As many slots
   * again are reserved for clients that would otherwise starve.
   */
  readonly pendingMax: number
  /** The maximum number of client sessions. Beyond it, the least recently used one is evicted. */
  readonly sessionsMax: number
  /** The idle timeout of a client session, in log time, which does not advance while nothing is written. */
  readonly sessionTimeoutMs: Milliseconds
  /** The maximum number of in-flight commands per session. */
  readonly sessionWindow: number
  /**
   * While a session caches more than this many bytes of results, its further commands are rejected as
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
   * The initial voters of a new cluster. The first leader writes them into the log, and from then on the log
   * says who the members are. A node that is not among them waits until a leader adds it.
   */
  readonly nodes: readonly NodeId[]
  /**
   * With `false`, this node never takes part in bootstrapping a cluster, even if its disk is empty. By
   * default it does, so initial voters that all lost their disks can create a second cluster.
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

/** Defaults for a cluster in one data centre, with disks that sync in a few milliseconds. */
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
 * @throws {InvalidOptionError} if the settings are invalid.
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

/** Only a store reads these, and its defaults imply their rules. */
type StoreSetting = 'historyRevisions' | 'leaseTtlMinMs' | 'watchesMax'

/** All other settings are flags, or numbers of at least 1. */
const rules: SettingRules<RaftConfig, Omit<RaftOptions, StoreSetting>> = {
  nodes: (nodes) => (Array.isArray(nodes) ? undefined : 'an array of names'),
  bootstrap: option.flag,
  earlyElection: option.flag,
  confirmsPerNode: option.flag,
  bootstrapDelayMs: fromZero,
  reads: option.oneOf('index', 'lease', 'log'),
  electionTimeoutMinMs: fromZero,
  electionTimeoutMaxMs: fromZero,
  heartbeatMs: fromZero,
  clockDriftMax: fromZero,
  commitDelayMs: fromZero,
  confirmDelayMs: fromZero,
  keepEntries: fromZero,
  logBytesMax: option.number(),
  learnerLagMax: fromZero,
  lingerMs: fromZero,
  // A setting of the store, which must not be taken for a misspelt `batchBytesMax`.
  watchBytesMax: option.number(),
}
