/**
 * The disk-loss guarantees of `docs/raft.md`, evaluated on a run's global state.
 *
 * - Safety holds however many disks are lost. Only the last log is spared, because the run would be over.
 *   Unless the run `losesQuorum`, at most a minority of the nodes is without its disk at a time.
 * - Initial members that may bootstrap again are safe as long as one of them keeps its log.
 * - Progress needs a majority of the voters that have caught up and kept their disks.
 * - A node with a wrong disk does no harm, unless the disks of another cluster are a quorum there.
 */
import type { Fault, NodeId } from '@lockstep/process'
import { hasQuorum, majority } from '@lockstep/process/replication'
import type { GivenDisk } from '@lockstep/sim'
import type { Raft } from '../core/raft.ts'
import { noIndex } from '../core/term.ts'
import type { RaftLabConfig } from './work.ts'

/** The disks that the nodes of one run have lost or swapped. */
export class DiskFaults {
  readonly #initialMembers: readonly NodeId[]
  readonly #bootstrapsAgain: boolean
  readonly #losesQuorum: boolean
  /** Each node as of its last step; `undefined` from the loss of its disk until its restart. */
  readonly #nodes = new Map<NodeId, Raft | undefined>()
  readonly #lost = new Set<NodeId>()
  readonly #swapped = new Set<NodeId>()

  constructor(
    initialMembers: readonly NodeId[],
    config: Pick<RaftLabConfig, 'bootstrapMode' | 'losesQuorum'>,
  ) {
    this.#bootstrapsAgain = config.bootstrapMode === 'always'
    this.#losesQuorum = config.losesQuorum === true
    this.#initialMembers = initialMembers
  }

  stepped(id: NodeId, raft: Raft): void {
    this.#nodes.set(id, raft)
  }

  given(id: NodeId, disk: GivenDisk): void {
    if (disk !== 'empty') return void this.#swapped.add(id)
    this.#lost.add(id)
    this.#nodes.set(id, undefined)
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
   * Whether lost disks block the voters of some node. Only nodes with all committed entries count, because
   * the others know outdated voters.
   */
  hasLostQuorum(hasCommitted: (raft: Raft) => boolean): boolean {
    if (![...this.#lost].some((id) => this.#isBlank(id))) return false
    const withLogs = [...this.#nodes.values()].filter(hasLog)
    if (withLogs.length === 0) return !this.#bootstrapsAgain
    const current = withLogs.filter(hasCommitted)
    if (current.length === 0) return true
    return current.some(({ log }) => !hasQuorum(log.groups, (id) => !this.#isBlank(id)))
  }

  #mayLose(node: NodeId): boolean {
    const blank = [...this.#lost].filter((id) => id !== node && this.#isBlank(id)).length + 1
    if (!this.#losesQuorum && blank > Math.max(1, this.#nodes.size - majority(this.#nodes.size)))
      return false
    const withLogs = [...this.#nodes].flatMap(([id, raft]) => (hasLog(raft) ? [id] : []))
    if (!this.#bootstrapsAgain) return withLogs.some((id) => id !== node)
    return (
      withLogs.length === 0 || this.#initialMembers.some((id) => id !== node && this.#keepsLog(id))
    )
  }

  #keepsLog(id: NodeId): boolean {
    const raft = this.#nodes.get(id)
    return raft !== undefined && raft.log.durable > noIndex && !this.#swapped.has(id)
  }

  #isBlank(id: NodeId): boolean {
    const awaitsBootstrap = this.#initialMembers.includes(id) && !this.#lost.has(id)
    return !awaitsBootstrap && this.#nodes.get(id)?.hasCaughtUp !== true
  }
}

function hasLog(raft: Raft | undefined): raft is Raft {
  return raft !== undefined && raft.log.last > noIndex
}
