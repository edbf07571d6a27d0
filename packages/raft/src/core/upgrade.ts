/**
 * How a leader brings its limits into the log, and how a cluster leaves an older version of the log.
 *
 * A new leader whose settings differ from the limits in its log appends a `limits` entry, before any command
 * of its term. So the settings of the leader are in force, on every node from the same index.
 *
 * Older nodes cannot read that entry. So before the log moves to a later version, the leader asks all members
 * for theirs, as etcd does for its cluster version. Versions 1 and 2 do not respond. Until all have
 * responded, the cluster writes what the older nodes understand.
 */
import type { Milliseconds, NodeId } from '@lockstep/process'
import { isMember, membersOf } from './configuration.ts'
import {
  areSameLimits,
  type Limits,
  limitsOfVersion,
  type ReplicaLimits,
  versionOf,
} from './limits.ts'
import type { PeerMessage, VersionMessage } from './messages.ts'
import type { NodeContext } from './node-context.ts'
import type { Raft } from './raft.ts'
import type { Replica } from './replica.ts'
import { noIndex, noTerm, type Term } from './term.ts'
import { logVersion } from './versions.ts'

/** The interval between version requests to a member. An older node logs each of them as malformed. */
const retryMs: Milliseconds = 2000

/** Bounds the set of reported outdated nodes, since an attacker can use any number of names. */
const reportedMax = 100

/** A leader's upgrade state for one term. */
interface TermState {
  readonly term: Term
  /** The newest limits in the log; `undefined` in a log of an older version. */
  limits: Limits | undefined
  /** The versions that the members have reported. */
  readonly versions: Map<NodeId, number>
  /** The members that were asked, and when. */
  readonly requestedAt: Map<NodeId, Milliseconds>
  /** The members that had an empty log, and since when. An older node never gets any further. */
  readonly empty: Map<NodeId, Milliseconds>
  /** The members whose silence was reported. */
  readonly reported: Set<NodeId>
}

/** Tracks the members' versions, and proposes limits. */
export class Upgrade {
  readonly #context: NodeContext
  readonly #raft: Raft
  readonly #replica: Replica
  readonly #reported = new Set<NodeId>()
  #termState: TermState = termStateOf(noTerm, undefined)

  constructor(context: NodeContext, raft: Raft, replica: Replica) {
    this.#context = context
    this.#raft = raft
    this.#replica = replica
  }

  receive(from: NodeId, message: VersionMessage): void {
    if (message.type === 'RequestVersion') {
      this.#context.send(from, { type: 'Version', version: logVersion })
    } else if (this.#termState.requestedAt.has(from)) {
      this.#termState.versions.set(from, message.version)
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
    const { term, limits, empty } = this.#termState
    if (message.term !== term || limits === undefined || !isMember(configuration, from))
      return false
    if (!empty.has(from)) empty.set(from, this.#context.elapsed())
    // Version 2 rejects the limits by itself. Version 1 would overlook them, and never sends `isBlank`.
    return message.isBlank === undefined && configuration.founding !== undefined
  }

  /** Rejects a message from an outdated node, and reports that node once. */
  refuse(from: NodeId): void {
    this.#raft.refusals.refuse('of an older version')
    if (this.#reported.has(from) || this.#reported.size >= reportedMax) return
    this.#reported.add(from)
    this.#context.mark('met an older version', { from })
  }

  /** As the leader, asks for versions and proposes limits. Called before commands are proposed. */
  flush(): void {
    const { role, term } = this.#raft
    if (role !== 'leader') return
    if (this.#termState.term !== term) this.#lead(term)
    const { limits, empty } = this.#termState
    if (empty.size > 0) this.#probeEmptyMembers()
    if (limits === this.#replica.settings) return
    const next = this.#readableSettings()
    if (next === undefined || (limits !== undefined && areSameLimits(limits, next))) return
    if (this.#raft.propose({ type: 'limits', limits: next }) === undefined) return
    this.#termState.limits = next
    this.#context.mark('changed the limits', { limits: next })
  }

  /** This node's settings in the newest version that all members read. Asks those that may be older. */
  #readableSettings(): ReplicaLimits | undefined {
    const { settings } = this.#replica
    const { limits, versions } = this.#termState
    const [inLog, needed] = [versionOf(limits), versionOf(settings)]
    let oldest = needed
    for (const id of membersOf(this.#raft.log.configuration)) {
      const version = Math.max(inLog, versions.get(id) ?? 0)
      if (id === this.#context.id || version >= needed) continue
      oldest = Math.min(oldest, version)
      this.#requestVersion(id)
    }
    if (oldest === needed) return settings
    return oldest < 3 ? undefined : limitsOfVersion(settings, oldest)
  }

  #lead(term: Term): void {
    const { log, applied } = this.#raft
    const { settings } = this.#replica
    let limits: Limits | undefined = this.#replica.limits
    for (const { command } of log.between(applied, log.last)) {
      if ('limits' in command) limits = command.limits ?? limits
    }
    const areOwn = limits !== undefined && areSameLimits(limits, settings)
    this.#termState = termStateOf(term, areOwn ? settings : limits)
  }

  /** Requests the versions of members that respond but whose logs stay empty. */
  #probeEmptyMembers(): void {
    const { empty, versions, limits } = this.#termState
    for (const [id, since] of empty) {
      const follower = this.#raft.followers.find((one) => one.id === id)
      const isCurrent = (versions.get(id) ?? 0) >= versionOf(limits)
      if (follower?.match !== noIndex || isCurrent) empty.delete(id)
      else if (this.#context.elapsed() - since >= retryMs) this.#requestVersion(id)
    }
  }

  #requestVersion(member: NodeId): void {
    const { requestedAt, reported } = this.#termState
    const now = this.#context.elapsed()
    const last = requestedAt.get(member)
    if (last !== undefined && now - last < retryMs) return
    requestedAt.set(member, now)
    this.#context.send(member, { type: 'RequestVersion' })
    if (last === undefined || reported.has(member)) return
    reported.add(member)
    this.#context.mark('waits for an upgrade', { member })
  }
}

function termStateOf(term: Term, limits: Limits | undefined): TermState {
  return {
    term,
    limits,
    versions: new Map(),
    requestedAt: new Map(),
    empty: new Map(),
    reported: new Set(),
  }
}
