import type { NodeId } from '@lockstep/process'
import { type Configuration, hasSameVoters, isJoint } from '#library/core/configuration'
import type { Raft } from '#library/core/raft'
import type { LogIndex } from '#library/core/term'

/** A node that committed an entry as the leader of two voters. */
interface Leadership {
  readonly raft: Raft
  readonly configuration: Configuration
  /** The end of its log at that commit. Once a later entry is durable, so is all that it wrote then. */
  readonly last: LogIndex
  isDurable: boolean
}

/**
 * The row for two voters in the table of `docs/guides/raft.md`: which node must heal the other one. It follows the
 * nodes' commits, votes and changes, and never asks them whether they believe that they can.
 */
export class LastLeaders {
  readonly #leaderships = new Map<NodeId, Leadership>()
  readonly #commits = new Map<NodeId, LogIndex>()

  /** Whether one of two voters led last, and has its disk. */
  get canHeal(): boolean {
    return this.#leaderships.size > 0
  }

  stepped(id: NodeId, raft: Raft): void {
    const known = this.#leaderships.get(id)
    if (known !== undefined) {
      known.isDurable ||= known.raft === raft && raft.log.durable > known.last
      if (hasEnded(id, known, raft)) this.#leaderships.delete(id)
    }
    const { role, commit, planned, log } = raft
    const hasCommitted = role === 'leader' && commit > (this.#commits.get(id) ?? 0)
    this.#commits.set(id, commit)
    if (!hasCommitted || planned !== undefined || this.#leaderships.has(id)) return
    const { configuration, configurationIndex, last } = log
    const isPair = configuration.voters.length === 2 && !isJoint(configuration)
    if (isPair && configurationIndex <= commit && configuration.voters.includes(id))
      this.#leaderships.set(id, { raft, configuration, last, isDurable: false })
  }

  onDiskLost(id: NodeId): void {
    this.#leaderships.delete(id)
  }
}

/** A vote for the other node ends it, a change of the voters, and a crash right after the commit. */
function hasEnded(id: NodeId, known: Leadership, raft: Raft): boolean {
  const { votedFor = id, planned, log } = raft
  const isChanging = !hasSameVoters(known.configuration, planned ?? log.configuration)
  return votedFor !== id || isChanging || (known.raft !== raft && !known.isDurable)
}
