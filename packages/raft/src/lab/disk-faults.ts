/**
 * What the README promises about disks, by the true state of a run and not by what its nodes know.
 *
 * - Safety holds however many disks are lost. Only the last log is spared, because the run would be over.
 * - Founders that may bootstrap again are safe as long as one of them keeps its log.
 * - Progress needs a majority of the voters that have caught up and kept their disks.
 * - A node with a wrong disk does no harm, unless the disks of another cluster are a quorum there.
 */
import type { Fault, NodeId } from '@lockstep/process'
import { hasQuorum, majority } from '@lockstep/process/replication'
import type { GivenDisk } from '@lockstep/sim'
import type { Raft } from '../core/raft.ts'
import { noIndex } from '../core/term.ts'

/** The disks that the nodes of one run have lost or swapped. */
export class DiskFaults {
  readonly #founders: readonly NodeId[]
  readonly #bootstrapsAgain: boolean
  readonly #nodes = new Map<NodeId, Raft>()
  readonly #lost = new Set<NodeId>()
  readonly #swapped = new Set<NodeId>()

  constructor(founders: readonly NodeId[], bootstrapsAgain: boolean) {
    this.#bootstrapsAgain = bootstrapsAgain
    this.#founders = founders
  }

  stepped(id: NodeId, raft: Raft): void {
    this.#nodes.set(id, raft)
  }

  given(id: NodeId, disk: GivenDisk): void {
    if (disk === 'empty') this.#lost.add(id)
    else this.#swapped.add(id)
  }

  /** Whether the promise covers a drawn fault of a disk. */
  survives(fault: Fault): boolean {
    if (fault.do === 'lose-disk') return this.#mayLose(fault.node)
    if (fault.do !== 'swap-disk') return true
    const { node, from } = fault
    if (from !== undefined) return this.#hasOwnLog(from)
    const { length } = this.#founders
    const foreign = this.#founders.filter((id) => id === node || this.#swapped.has(id))
    // One of two voters can heal the other, and so needs no majority.
    return length > 2 && foreign.length < majority(length)
  }

  /**
   * Whether lost disks block the voters of some node. Only nodes with all committed entries count, because
   * the others know outdated voters.
   */
  hasLostQuorum(hasCommitted: (raft: Raft) => boolean): boolean {
    if (![...this.#lost].some((id) => this.#isBlank(id))) return false
    const withLogs = [...this.#nodes.values()].filter(({ log }) => log.last > noIndex)
    if (withLogs.length === 0) return !this.#bootstrapsAgain
    const current = withLogs.filter(hasCommitted)
    if (current.length === 0) return true
    return current.some(({ log }) => !hasQuorum(log.groups, (id) => !this.#isBlank(id)))
  }

  #mayLose(node: NodeId): boolean {
    const withLogs = [...this.#nodes].flatMap(([id, { log }]) => (log.last > noIndex ? [id] : []))
    if (!this.#bootstrapsAgain) return withLogs.some((id) => id !== node)
    return withLogs.length === 0 || this.#founders.some((id) => id !== node && this.#hasOwnLog(id))
  }

  /** A copy of an empty disk names no owner. With it, a node would later get an outdated disk back. */
  #hasOwnLog(id: NodeId): boolean {
    if (this.#lost.has(id) || this.#swapped.has(id)) return false
    return (this.#nodes.get(id)?.log.durable ?? noIndex) > noIndex
  }

  #isBlank(id: NodeId): boolean {
    const isWaitingFounder = this.#founders.includes(id) && !this.#lost.has(id)
    return !isWaitingFounder && this.#nodes.get(id)?.hasCaughtUp !== true
  }
}
