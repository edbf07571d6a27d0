/**
 * How a leader brings its limits into the log, and how a cluster leaves an older version of the log.
 *
 * A new leader whose settings differ from the limits in its log appends a `limits` entry, before any
 * command of its term. So the settings of the leader are in force, on every node from the same index.
 *
 * Older nodes cannot read that entry. So while the log has no limits yet, the leader first asks all
 * members for their versions, as etcd does for its cluster version. An older node does not answer.
 * Until all have answered, the cluster writes what the older nodes understand.
 */
import type { Milliseconds, NodeId } from '@lockstep/process'
import { isMember, membersOf } from './configuration.ts'
import { areSameLimits, type Limits } from './limits.ts'
import type { PeerMessage, VersionMessage } from './messages.ts'
import type { NodeContext } from './node-context.ts'
import type { Raft } from './raft.ts'
import type { Replica } from './replica.ts'
import { noIndex, noTerm, type Term } from './term.ts'
import { logVersion } from './versions.ts'

/** The pause between two questions to a member. An older node logs each of them as malformed. */
const askAgainMs: Milliseconds = 2000

/** The most nodes of older versions that are noted. A stranger can use any number of names. */
const notedMax = 100

/** What a leader knows in its term. */
interface Leadership {
  readonly term: Term
  /** The newest limits in the log; `undefined` in a log of an older version. */
  limits: Limits | undefined
  /** The members that answered that they read this version. */
  readonly current: Set<NodeId>
  /** The members that were asked, and when. */
  readonly asked: Map<NodeId, Milliseconds>
  /** The members that had an empty log, and since when. An older node never gets any further. */
  readonly empty: Map<NodeId, Milliseconds>
  /** The members whose silence was reported. */
  readonly reported: Set<NodeId>
}

/** The part of a node that knows the versions of the others, and proposes limits. */
export class Upgrade {
  readonly #context: NodeContext
  readonly #raft: Raft
  readonly #replica: Replica
  readonly #noted = new Set<NodeId>()
  #leadership: Leadership = leadershipOf(noTerm, undefined)

  constructor(context: NodeContext, raft: Raft, replica: Replica) {
    this.#context = context
    this.#raft = raft
    this.#replica = replica
  }

  receive(from: NodeId, message: VersionMessage): void {
    if (message.type === 'RequestVersion') {
      this.#context.send(from, { type: 'Version', version: logVersion })
    } else if (message.version >= logVersion && this.#leadership.asked.has(from)) {
      this.#leadership.current.add(from)
    }
  }

  /**
   * Whether a message comes from a node that is too old for this log. Such a node would apply the
   * entries without their limits.
   */
  isTooOld(from: NodeId, message: PeerMessage): boolean {
    if (message.type === 'InstallSnapshot') {
      const isLater = message.index > this.#raft.commit
      return isLater && message.limits === undefined && this.#replica.limits !== undefined
    }
    if (message.type !== 'AppendResult' || message.success || message.hintIndex > noIndex)
      return false
    const { configuration } = this.#raft.log
    const { term, limits, empty } = this.#leadership
    if (message.term !== term || limits === undefined || !isMember(configuration, from))
      return false
    if (!empty.has(from)) empty.set(from, this.#context.elapsed())
    // Version 2 refuses the limits by itself. Version 1 would overlook them, and never says `isBlank`.
    return message.isBlank === undefined && configuration.founding !== undefined
  }

  /** Refuses a message of a node that is too old, and says so once. */
  refuse(from: NodeId): void {
    this.#raft.refusals.refuse('of an older version')
    if (this.#noted.has(from) || this.#noted.size >= notedMax) return
    this.#noted.add(from)
    this.#context.mark('met an older version', { from })
  }

  /** As the leader, asks for versions and proposes limits. Called before commands are proposed. */
  flush(): void {
    const { role, term, log } = this.#raft
    if (role !== 'leader') return
    if (this.#leadership.term !== term) this.#lead(term)
    const { limits, current, empty } = this.#leadership
    if (empty.size > 0) this.#askEmptyMembers()
    if (limits === this.#replica.settings) return
    if (limits === undefined) {
      const others = membersOf(log.configuration).filter((id) => id !== this.#context.id)
      const unknown = others.filter((id) => !current.has(id))
      for (const id of unknown) this.#ask(id)
      if (unknown.length > 0) return
    }
    const { settings } = this.#replica
    if (this.#raft.propose({ type: 'limits', limits: settings }) === undefined) return
    this.#leadership.limits = settings
    this.#context.mark('changed the limits', { limits: settings })
  }

  #lead(term: Term): void {
    const { log, applied } = this.#raft
    const { settings } = this.#replica
    let limits: Limits | undefined = this.#replica.limits
    for (const { command } of log.between(applied, log.last)) {
      if ('limits' in command) limits = command.limits ?? limits
    }
    const areOwn = limits !== undefined && areSameLimits(limits, settings)
    this.#leadership = leadershipOf(term, areOwn ? settings : limits)
  }

  /** Asks the members whose logs stay empty although they answered. */
  #askEmptyMembers(): void {
    const { empty, current } = this.#leadership
    for (const [id, since] of empty) {
      const follower = this.#raft.followers.find((one) => one.id === id)
      if (follower?.match !== noIndex || current.has(id)) empty.delete(id)
      else if (this.#context.elapsed() - since >= askAgainMs) this.#ask(id)
    }
  }

  #ask(member: NodeId): void {
    const { asked, reported } = this.#leadership
    const now = this.#context.elapsed()
    const last = asked.get(member)
    if (last !== undefined && now - last < askAgainMs) return
    asked.set(member, now)
    this.#context.send(member, { type: 'RequestVersion' })
    if (last === undefined || reported.has(member)) return
    reported.add(member)
    this.#context.mark('waits for an upgrade', { member })
  }
}

function leadershipOf(term: Term, limits: Limits | undefined): Leadership {
  return {
    term,
    limits,
    current: new Set(),
    asked: new Map(),
    empty: new Map(),
    reported: new Set(),
  }
}
