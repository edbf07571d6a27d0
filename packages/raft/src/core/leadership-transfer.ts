import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import { hasQuorum } from '@lockstep/process/replication'
import type { RaftConfig } from './config.ts'
import { isVoter } from './configuration.ts'
import type { Contact } from './contact.ts'
import type { Marking } from './marks.ts'
import type { TimeoutNow } from './messages.ts'
import type { NodeState } from './node-state.ts'
import type { Progress } from './progress.ts'
import type { Replication } from './replication.ts'

type Out = Pick<Context<TimeoutNow>, 'id' | 'send' | 'setTimer' | 'clearTimer' | 'elapsed'> &
  Marking

/** The timer after which a leader gives a transfer up. */
export const transferTimer = 'transfer'

/**
 * The leader transfers its leadership to a follower (thesis §3.10). It takes no proposals, sends
 * the rest of its log to the follower, and tells the follower to start an election at once. If it
 * still leads after an election timeout, it takes proposals again.
 *
 * A client can ask for a transfer. The leader also begins one when its own disk stalls. The
 * followers can commit without that disk and hear every heartbeat, so no other node would notice
 * the stall.
 */
export class LeadershipTransfer {
  readonly #context: Out
  readonly #config: RaftConfig
  readonly #contact: Contact
  readonly #replication: Replication
  readonly #state: NodeState
  #target: NodeId | undefined
  #hasElected = false
  /** The durable end of the leader's log at the last check, and the time of its last change. */
  #durable = 0
  #movedAt: Milliseconds = 0

  constructor(
    context: Out,
    config: RaftConfig,
    contact: Contact,
    replication: Replication,
    state: NodeState,
  ) {
    this.#context = context
    this.#config = config
    this.#contact = contact
    this.#replication = replication
    this.#state = state
  }

  /** The next leader; `undefined` without a transfer. */
  get target(): NodeId | undefined {
    return this.#target
  }

  /**
   * Whether this leader told another node to start an election. Others vote for that node although
   * they hear this leader.
   */
  get hasElected(): boolean {
    return this.#hasElected
  }

  /** This node leads from now on. */
  lead(): void {
    this.#hasElected = false
    this.#movedAt = this.#context.elapsed()
  }

  /**
   * Begins a transfer, or turns to another follower. The leader's own name calls it off. Returns `false` if
   * there is no such voter.
   */
  begin(to: NodeId): boolean {
    if (to === this.#context.id) this.close()
    if (to === this.#context.id || to === this.#target) return true
    if (this.#replication.follower(to) === undefined) return false
    if (!isVoter(this.#state.log.configuration, to)) return false
    this.#target = to
    this.#context.setTimer(transferTimer, this.#config.electionTimeoutMaxMs)
    this.#context.mark('began a leadership transfer', { to })
    this.advance(to)
    return true
  }

  /** Tells a follower to start an election if leadership goes to it and it has the whole log. */
  advance(follower: NodeId): void {
    if (follower !== this.#target) return
    const { log, term } = this.#state
    if (this.#replication.matchOf(follower) !== log.last) return
    this.#hasElected = true
    const { founding } = log.configuration
    this.#context.send(follower, { type: 'TimeoutNow', term, founding })
  }

  /**
   * The transfer took too long. Returns whether the leader must step down, because its disk is
   * still stalled: as long as the others hear it, they start no election.
   *
   * It is always safe to step down. A quorum of disks holds every committed entry, so each later
   * leader has them all. But it only helps if the other voters are a quorum without this node.
   * Otherwise the cluster would have no leader, which is worse than a leader that waits for its
   * disk.
   */
  timedOut(): boolean {
    this.#context.mark('gave up a leadership transfer', { to: this.#target })
    this.#target = undefined
    if (!this.#config.handOverOnStall || !this.#isStalled() || !this.#canElect()) return false
    this.#context.mark('stepped down for its stalled disk', { unsynced: this.#unsynced })
    return true
  }

  /** This node no longer leads. */
  close(): void {
    if (this.#target === undefined) return
    this.#target = undefined
    this.#context.clearTimer(transferTimer)
  }

  /**
   * Whether the leader should begin a transfer: its own disk wrote nothing for an election timeout,
   * and the others can elect a leader.
   */
  isWanted(): boolean {
    const isStalled = this.#isStalled()
    if (!this.#config.handOverOnStall || !isStalled) return false
    if (this.#target !== undefined || !this.#canElect()) return false
    this.#context.mark('found its disk stalled', { unsynced: this.#unsynced })
    return true
  }

  /** The configuration changed. The next leader must still have a vote. */
  reconfigured(): void {
    const { configuration } = this.#state.log
    if (this.#target !== undefined && !isVoter(configuration, this.#target)) this.close()
  }

  /**
   * A removed leader tells the best of the others to start an election, so that no election timeout
   * passes.
   */
  leave(): void {
    const { best } = this
    const { term, log } = this.#state
    const { founding } = log.configuration
    if (best !== undefined) this.#context.send(best, { type: 'TimeoutNow', term, founding })
  }

  /** The voter that is heard and has most of the log. */
  get best(): NodeId | undefined {
    return this.#successors()[0]?.id
  }

  /** Whether the disk has something to write, but wrote nothing for an election timeout. */
  #isStalled(): boolean {
    const { log } = this.#state
    const now = this.#context.elapsed()
    if (log.durable === log.last || log.durable !== this.#durable) {
      this.#durable = log.durable
      this.#movedAt = now
    }
    return now - this.#movedAt >= this.#config.electionTimeoutMaxMs
  }

  get #unsynced(): number {
    const { log } = this.#state
    return log.last - log.durable
  }

  /** Whether the voters that are heard are a quorum without this node. */
  #canElect(): boolean {
    const successors = new Set(this.#successors().map(({ id }) => id))
    return hasQuorum(this.#state.log.groups, (id) => successors.has(id))
  }

  /** The voters that are heard, those with the most of the log first. */
  #successors(): readonly Progress[] {
    const { configuration } = this.#state.log
    return this.#replication.followers
      .filter(
        ({ id }) =>
          isVoter(configuration, id) && this.#contact.hears(id) && !this.#replication.isBlank(id),
      )
      .sort((a, b) => b.match - a.match)
  }
}
