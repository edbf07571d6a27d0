/**
 * The disk-loss guarantees of `docs/guides/raft.md`, evaluated on what has happened in a run.
 *
 * - Safety holds however many disks are lost. Only the last log is spared, because the run would be over.
 *   Unless the run `losesQuorum`, at most a minority of the nodes is without its disk at a time.
 * - Initial members that may bootstrap again are safe as long as one of them keeps its log.
 * - Progress needs a majority of the voters that have caught up and kept their disks, or else the last leader
 *   of two voters.
 * - A node with a wrong disk does no harm, unless the disks of another cluster are a quorum there.
 */
import type { Fault, NodeId } from '@lockstep/process'
import { type Groups, hasQuorum, majority } from '@lockstep/process/replication'
import type { GivenDisk } from '@lockstep/sim'
import { groupsOf } from '#library/core/configuration'
import type { Raft } from '#library/core/raft'
import { type LogIndex, noIndex } from '#library/core/term'
import type { RaftLabConfig } from '../model/work.ts'
import { LastLeaders } from './last-leaders.ts'

/** The disks that the nodes of one run have lost or swapped. */
export class DiskFaults {
  readonly #initialMembers: readonly NodeId[]
  readonly #bootstrapsAgain: boolean
  readonly #losesQuorum: boolean
  /** Each node as of its last step; `undefined` from the loss of its disk until its restart. */
  readonly #nodes = new Map<NodeId, Raft | undefined>()
  /** For each node that has lost a disk, the commit index when it first started from its present one. */
  readonly #lostAt = new Map<NodeId, LogIndex>()
  /** The nodes whose present disks have caught up. */
  readonly #caughtUp = new Set<NodeId>()
  /** The nodes whose present disks have a log, if only a part. A snapshot in memory may never get there. */
  readonly #durableLogs = new Set<NodeId>()
  readonly #swapped = new Set<NodeId>()
  readonly #lastLeaders = new LastLeaders()
  #commit: LogIndex = noIndex
  #committedVoters: Groups
  /** The voters of the configurations that leaders have appended after the commit index, with their indexes. */
  readonly #proposedVoters = new Map<Groups, LogIndex>()
  #hasHadLeader = false

  constructor(
    initialMembers: readonly NodeId[],
    config: Pick<RaftLabConfig, 'bootstrapMode' | 'losesQuorum'>,
  ) {
    this.#bootstrapsAgain = config.bootstrapMode === 'always'
    this.#losesQuorum = config.losesQuorum === true
    this.#initialMembers = initialMembers
    this.#committedVoters = [initialMembers]
  }

  stepped(id: NodeId, raft: Raft): void {
    if (this.#lostAt.has(id) && this.#nodes.get(id) === undefined)
      this.#lostAt.set(id, this.#commit)
    this.#nodes.set(id, raft)
    if (!this.#caughtUp.has(id)) this.#noteProgress(id, raft)
    this.#lastLeaders.stepped(id, raft)
    const { log, commit } = raft
    const isLeader = raft.role === 'leader'
    // A leader can crash within the step that sends a change, and then only the others' logs show it.
    if (log.configurationIndex > this.#commit && (isLeader || !this.#swapped.has(id)))
      this.#proposedVoters.set(log.groups, log.configurationIndex)
    if (!isLeader) return
    this.#hasHadLeader = true
    if (commit > this.#commit) {
      this.#commit = commit
      this.#committedVoters = groupsOf(log.configurationAt(commit))
      for (const [voters, index] of this.#proposedVoters)
        if (index <= commit) this.#proposedVoters.delete(voters)
    }
  }

  given(id: NodeId, disk: GivenDisk): void {
    if (disk !== 'empty') return void this.#swapped.add(id)
    this.#lostAt.set(id, this.#commit)
    this.#caughtUp.delete(id)
    this.#durableLogs.delete(id)
    this.#lastLeaders.onDiskLost(id)
    this.#nodes.set(id, undefined)
  }

  /** The last entry that was committed before a node started from a new disk. */
  owedBy(id: NodeId): LogIndex {
    return this.#lostAt.get(id) ?? noIndex
  }

  /** Whether the guarantees cover a generated disk fault. */
  survives(fault: Fault): boolean {
    if (fault.do === 'lose-disk') return this.#mayLose(fault.node)
    if (fault.do !== 'swap-disk') return true
    const { node, from } = fault
    // A copy of an empty disk names no owner. The node would use it, and later get an outdated disk back.
    if (from !== undefined) return this.#keepsLog(from)
    // The other cluster has only its initial members, so all its other disks are empty too.
    if (!this.#initialMembers.includes(node)) return false
    const { length } = this.#initialMembers
    const foreign = this.#initialMembers.filter((id) => id === node || this.#swapped.has(id))
    // One of two voters can heal the other, and so needs no majority.
    return length > 2 && foreign.length < majority(length)
  }

  /**
   * Whether the table of lost disks promises no progress. Only a disk that was lost, and a change of the
   * voters meanwhile, can end the promise. A disk that fails to catch up never does.
   */
  get hasLostQuorum(): boolean {
    if (this.#blankDisks.length === 0 || this.#lastLeaders.canHeal) return false
    if (this.#caughtUp.size === 0) return !this.#bootstrapsAgain || this.#hasHadLeader
    const inUse = [this.#committedVoters, ...this.#proposedVoters.keys()]
    return inUse.some((voters) => !hasQuorum(voters, (id) => this.#counts(id)))
  }

  #noteProgress(id: NodeId, { hasCaughtUp, log }: Raft): void {
    if (hasCaughtUp) this.#caughtUp.add(id)
    if (hasCaughtUp || log.durable > log.base) this.#durableLogs.add(id)
  }

  /** The nodes that have lost a disk, and not caught up since. */
  get #blankDisks(): readonly NodeId[] {
    return [...this.#lostAt.keys()].filter((id) => !this.#caughtUp.has(id))
  }

  #mayLose(node: NodeId): boolean {
    const blank = this.#blankDisks.filter((id) => id !== node).length + 1
    if (!this.#losesQuorum && blank > Math.max(1, this.#nodes.size - majority(this.#nodes.size)))
      return false
    const withLogs = [...this.#nodes].flatMap(([id, raft]) => (hasLog(raft) ? [id] : []))
    if (!this.#bootstrapsAgain) return withLogs.some((id) => id !== node)
    return (
      withLogs.length === 0 || this.#initialMembers.some((id) => id !== node && this.#keepsLog(id))
    )
  }

  #keepsLog(id: NodeId): boolean {
    return this.#durableLogs.has(id) && !this.#swapped.has(id)
  }

  /** An initial member counts from its vote for the bootstrap on. */
  #counts(id: NodeId): boolean {
    return this.#caughtUp.has(id) || (this.#initialMembers.includes(id) && !this.#lostAt.has(id))
  }
}

function hasLog(raft: Raft | undefined): raft is Raft {
  return raft !== undefined && raft.log.last > noIndex
}
