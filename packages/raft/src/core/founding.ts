/**
 * Which founding of a cluster a node belongs to.
 *
 * The first leader of a cluster draws a number, and writes it into the first entry. From then on the
 * number is a part of every configuration, so it is in each log and in each snapshot. Two clusters with
 * the same name and the same nodes have different numbers.
 */
import type { Context, Milliseconds } from '@lockstep/process'
import { drawFounding } from '@lockstep/process/replication'
import type { Command } from './command.ts'
import type { RaftOptions } from './config.ts'
import { votersOf } from './configuration.ts'
import { limitsOfVersion3, type ReplicaLimits } from './limits.ts'
import type { RequestVote, Vote } from './messages.ts'
import type { NodeState } from './node-state.ts'
import type { PersistentState } from './persistent-state.ts'
import { type LogIndex, noIndex } from './term.ts'
import { logVersion } from './versions.ts'
import type { VoterDisk } from './voter-disk.ts'

/**
 * What the leader of a cluster without a number sends in its place. The first version drew none, and never
 * admits a disk. So followers wait for an admission only once that version is gone, and the log has limits.
 */
export const unnumbered = 1

type Out = Pick<Context, 'random' | 'elapsed'>

/** The founding that one node belongs to, or would begin. */
export class Founding {
  readonly #context: Out
  readonly #options: RaftOptions
  readonly #state: NodeState
  readonly #persistent: PersistentState
  readonly #limits: ReplicaLimits
  #drawn: number | undefined
  /** When a candidate of an existing cluster last asked this node, which has no log. */
  #askedAt: Milliseconds = 0
  /** The oldest version of the log among the nodes that voted for this founding. */
  #version: number = logVersion

  constructor(
    context: Out,
    options: RaftOptions,
    parts: {
      readonly persistent: PersistentState
      readonly limits: ReplicaLimits
      readonly state: NodeState
    },
  ) {
    this.#context = context
    this.#options = options
    this.#limits = parts.limits
    this.#state = parts.state
    this.#persistent = parts.persistent
  }

  /** Whether the founders are the voters of this node's cluster. */
  get hasFirstVoters(): boolean {
    const { configuration, configurationIndex } = this.#state.log
    // A founder that was started to join has no list of the founders.
    if (configurationIndex === 1) return true
    const voters = votersOf(configuration)
    const { nodes } = this.#options
    return voters.length === nodes.length && voters.every((id) => nodes.includes(id))
  }

  /** Whether this node has no log, and gives an existing cluster time to reach it before it bootstraps. */
  get isDelayed(): boolean {
    const { bootstrapDelayMs = 0 } = this.#options
    const waitedMs = this.#context.elapsed() - this.#askedAt
    return this.#state.log.last === noIndex && waitedMs < bootstrapDelayMs
  }

  /**
   * Whether this node ignores a candidate that would bootstrap, during its delay. A candidate with a log
   * makes it wait longer, because that cluster may soon have a leader.
   */
  defers({ lastIndex }: { readonly lastIndex: LogIndex }): boolean {
    if (!this.isDelayed) return false
    if (lastIndex > noIndex) this.#askedAt = this.#context.elapsed()
    return lastIndex === noIndex
  }

  /** The cluster of this node; `undefined` before its first entry. */
  get id(): number | undefined {
    return this.#state.log.configuration.founding
  }

  /** The cluster in whose name this node asks for votes: its own, or the one that it would found. */
  get asked(): number | undefined {
    if (this.#state.log.last > noIndex) return this.id
    this.#drawn ??= drawFounding(this.#context)
    return this.#drawn
  }

  /** A node voted for this one. A founder of version 2 names no version, and one of version 1 no disk. */
  voted({ disk, version }: Pick<Vote, 'disk' | 'version'>): void {
    if (this.#state.log.last > noIndex) return
    this.#version = Math.min(this.#version, version ?? (disk === undefined ? 1 : 2))
  }

  /** The first entry of a cluster, in the newest version that all of its founders read. */
  get entry(): Command {
    const { configuration } = this.#state.log
    const founding = this.#version > 1 ? this.#drawn : undefined
    const limits = this.#version > 3 ? this.#limits : limitsOfVersion3(this.#limits)
    return {
      type: 'configure',
      configuration: founding === undefined ? configuration : { ...configuration, founding },
      ...(this.#version > 2 && { limits }),
    }
  }

  /** The founding that this node supports by its vote for a candidate; `undefined` if there is none. */
  supportedBy(request: Pick<RequestVote, 'lastIndex' | 'founding'>): number | undefined {
    const isFounding = request.lastIndex === noIndex && this.diskFor(request) === 'founder'
    return isFounding ? request.founding : undefined
  }

  /** What this node's disk holds when it votes for itself. */
  get ownDisk(): VoterDisk {
    const { last: lastIndex } = this.#state.log
    return this.diskFor({ lastIndex })
  }

  /** What this node's disk holds, beside a log of that cluster that ends at `lastIndex`. */
  diskFor({
    lastIndex,
    founding,
  }: {
    readonly lastIndex: LogIndex
    readonly founding?: number | undefined
  }): VoterDisk {
    if (this.#persistent.isWhole) return 'log'
    if (this.#state.log.last > noIndex) return 'blank'
    const { foundings, joins } = this.#persistent
    if (lastIndex === noIndex)
      return this.#options.bootstrap === false || joins ? 'blank' : 'founder'
    return founding !== undefined && foundings.includes(founding) ? 'founder' : 'blank'
  }
}
