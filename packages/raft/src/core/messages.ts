import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Entry, Session } from './command.ts'
import type { ChangeRefusalCode, Configuration, MembershipChange } from './configuration.ts'
import type { Chunk } from './snapshot/snapshot.ts'
import type { LogIndex, Term } from './term.ts'
import type { VoterDisk } from './lost-disk/voter-disk.ts'

/** A node asks whether it would get a vote in `term`, which follows its own (thesis §9.6). */
export interface RequestPreVote {
  readonly type: 'RequestPreVote'
  readonly term: Term
  readonly lastIndex: LogIndex
  readonly lastTerm: Term
  /** The candidate's cluster ID or, without a log, the ID that it would bootstrap. */
  readonly founding?: number
  /** Without a log: the candidate's configured initial voters. */
  readonly founders?: readonly NodeId[]
}

/** The response to `RequestPreVote`. A grant carries the requested term, and a rejection the voter's own. */
export interface PreVote {
  readonly type: 'PreVote'
  readonly term: Term
  readonly granted: boolean
  /** The state of the voter's disk; `log` if omitted. */
  readonly disk?: VoterDisk
}

/** A candidate asks for a vote (figure 2). */
export interface RequestVote {
  readonly type: 'RequestVote'
  readonly term: Term
  readonly lastIndex: LogIndex
  readonly lastTerm: Term
  /** The candidate's cluster ID or, without a log, the ID that it would bootstrap. */
  readonly founding?: number
  /** Without a log: the candidate's configured initial voters. */
  readonly founders?: readonly NodeId[]
  /**
   * Set for a leadership transfer, so that voters with an active leader vote too.
   *
   * A candidate without a log sends an explicit `false` to request `Vote.version`. Version 2 rejects unknown
   * fields, so this is the only compatible way to request it.
   */
  readonly isTransfer?: boolean
}

/** The leader transfers leadership: this follower must start an election at once (thesis §3.10). */
export interface TimeoutNow {
  readonly type: 'TimeoutNow'
  readonly term: Term
  /** The leader's cluster ID. */
  readonly founding?: number | undefined
}

/** The response to `RequestVote`, in the voter's term. */
export interface Vote {
  readonly type: 'Vote'
  readonly term: Term
  readonly granted: boolean
  /** The state of the voter's disk; `log` if omitted. */
  readonly disk?: VoterDisk
  /** The newest log version that the voter supports, if the candidate requested it. */
  readonly version?: number
}

/** The leader sends the entries after `prevIndex`; without entries it is a heartbeat (figure 2). */
export interface AppendEntries {
  readonly type: 'AppendEntries'
  readonly term: Term
  readonly prevIndex: LogIndex
  readonly prevTerm: Term
  /** `entries[i]` has the index `prevIndex + 1 + i`. */
  readonly entries: readonly Entry[]
  /** The leader's commit index. */
  readonly commit: LogIndex
  /** The leader's cluster ID. */
  readonly founding?: number | undefined
  /** Admits the follower's blank (new or wiped) disk. It may accept the log, and votes again once it has this entry. */
  readonly until?: LogIndex | undefined
  /** The id of the disk that `until` admits. Older versions neither send nor read one. */
  readonly disk?: number
}

/** The response to `AppendEntries`, in the follower's term. */
export type AppendResult =
  | {
      readonly type: 'AppendResult'
      readonly term: Term
      readonly success: true
      /** Up to this index the follower's log is on disk and equal to the leader's. */
      readonly match: LogIndex
    }
  | {
      readonly type: 'AppendResult'
      readonly term: Term
      readonly success: false
      /** The `prevIndex` that did not match. */
      readonly rejected: LogIndex
      /**
       * The follower's last entry that may match: at or before `rejected`, and of no later term.
       */
      readonly hintIndex: LogIndex
      /**
       * The term of that entry. A blank disk has no entry, and puts its id here: older versions reject
       * unknown fields, and ignore this one where `hintIndex` is 0.
       */
      readonly hintTerm: Term
      /**
       * The follower's disk is blank, and no leader has admitted it. It is always set where `hintIndex` is 0,
       * except by version 1.
       */
      readonly isBlank?: boolean
    }

/** The leader sends a snapshot chunk. An empty chunk only probes how much the follower has (figure 13). */
export interface InstallSnapshot extends Chunk {
  readonly type: 'InstallSnapshot'
  readonly term: Term
  /** As in `AppendEntries`. */
  readonly until?: LogIndex | undefined
  readonly disk?: number
}

/** The response to `InstallSnapshot`, except that the final chunk gets an `AppendResult`. */
export interface SnapshotResult {
  readonly type: 'SnapshotResult'
  readonly term: Term
  /** Which snapshot: the last entry that it covers. */
  readonly index: LogIndex
  /** How much of it the follower has, in pieces and sessions. */
  readonly received: number
}

/** The leader confirms its leadership before it serves reads from its own state (thesis §6.4). */
export interface ConfirmLeader {
  readonly type: 'ConfirmLeader'
  readonly term: Term
  /** The number of the round within the term, from 1. */
  readonly round: number
  /** The leader's cluster ID. */
  readonly founding?: number | undefined
}

/** The response to `ConfirmLeader`, in the follower's term. */
export interface LeaderConfirmed {
  readonly type: 'LeaderConfirmed'
  readonly term: Term
  /** The request's round; 0 is a rejection, from a node that knows of a later term. */
  readonly round: number
}

/** A follower requests the leader's commit index, so that it can serve reads itself (thesis §6.4). */
export interface ReadIndex {
  readonly type: 'ReadIndex'
  readonly term: Term
  /** With `batch`, a unique request ID, so that a late response to an earlier request is ignored. */
  readonly incarnation: number
  readonly batch: number
  /** The sender confirms the leader of this term, for the reads of this request. From version 6 of the log on. */
  readonly confirms?: boolean
}

/** The response to `ReadIndex`, once the leader is confirmed. A node that does not lead sends none. */
export interface ReadIndexResult {
  readonly type: 'ReadIndexResult'
  readonly term: Term
  readonly incarnation: number
  readonly batch: number
  /** The commit index when the leader was confirmed. */
  readonly index: LogIndex
}

/** A leader requests a member's log version. Older versions do not respond. */
export interface RequestVersion {
  readonly type: 'RequestVersion'
}

/** The response to `RequestVersion`. */
export interface Version {
  readonly type: 'Version'
  readonly version: number
}

/** The messages about versions, which belong to no term. */
export type VersionMessage = RequestVersion | Version

/** A client opens a session. */
export interface OpenSession {
  readonly type: 'OpenSession'
  readonly id: number
  /** The client's previous session. The response says how long it has been idle. */
  readonly after?: LogIndex
}

/**
 * The consistency of a read. With `any`, the node first applies everything committed, so the read is
 * linearizable. With `stale`, it responds immediately from its local state.
 */
export type ReadFrom = 'any' | 'stale'

/** A client proposes a command for the state machine. A retry carries the same session. */
export interface ClientRequest<Operation = unknown> {
  readonly type: 'ClientRequest'
  readonly id: number
  readonly session: Session
  /** The ID of the cluster that opened the session, if the client knows it. */
  readonly founding?: number | undefined
  readonly op: Operation
}

/** A read-only query to any node. It needs no session. */
export interface ClientRead<Query = unknown> {
  readonly type: 'ClientRead'
  readonly id: number
  readonly op: Query
  readonly from: ReadFrom
}

/** A client asks the leader to transfer leadership to another member. */
export interface TransferLeadership {
  readonly type: 'TransferLeadership'
  readonly id: number
  readonly to: NodeId
}

/** A client asks the leader to change the members of the cluster. */
export interface ChangeMembership {
  readonly type: 'ChangeMembership'
  readonly id: number
  readonly change: MembershipChange
}

/** A client asks the leader for the members of the cluster. */
export interface Members {
  readonly type: 'Members'
  readonly id: number
}

/**
 * A client asks a follower to forget its leader, so that the follower can vote immediately. It is for
 * operators who know that the leader is gone and do not want to wait for an election timeout.
 */
export interface ForgetLeader {
  readonly type: 'ForgetLeader'
  readonly id: number
}

/** The administrative requests to the leader. */
export type AdminRequest = TransferLeadership | ChangeMembership | Members

/** The response to the request with the ID `re`. */
export interface ClientReply<Result = unknown> {
  readonly type: 'ClientReply'
  readonly re: number
  readonly result: ClientResult<Result>
}

/** The result of a request on the node that received it. */
export type ClientResult<Result = unknown> =
  | {
      readonly type: 'opened'
      readonly session: LogIndex
      readonly founding?: number | undefined
      /** The session that the request named applied no command for at least this long. */
      readonly idleMs?: Milliseconds
    }
  /** The state machine's result. */
  | { readonly type: 'applied'; readonly value: Result }
  /** Nothing was done. `leader` is the leader, as far as this node knows. */
  | {
      readonly type: 'not-leader'
      readonly leader: NodeId | null
      /** The address of a leader that joined later, which the client may not know. */
      readonly address?: string
    }
  /** The leader transfers leadership to that node. Nothing else was done. */
  | { readonly type: 'transferring'; readonly to: NodeId }
  /** The new configuration is committed and in use. */
  | { readonly type: 'changed'; readonly configuration: Configuration }
  /** Nothing was done: the change is invalid, or must wait. */
  | { readonly type: 'change-refused'; readonly code: ChangeRefusalCode; readonly text: string }
  /**
   * The configuration that the leader uses. While it is not committed, the leader may still fall
   * back to another one.
   */
  | {
      readonly type: 'members'
      readonly configuration: Configuration
      readonly committed: boolean
    }
  /** Nothing was done: no other voter has that name. */
  | { readonly type: 'unknown-member' }
  /** This node has no leader until one contacts it. */
  | { readonly type: 'leader-forgotten' }
  /** Nothing was done: the node leads itself, or its leader relies on a lease. */
  | {
      readonly type: 'forget-refused'
      readonly code: 'leads' | 'reads-by-lease'
      readonly text: string
    }
  /** Nothing was done: the request is invalid, as `text` explains. */
  | { readonly type: 'malformed'; readonly text: string }
  /** Nothing was done: the entry would be larger than the log allows. */
  | { readonly type: 'too-large'; readonly bytes: number; readonly bytesMax: number }
  /** Nothing was done: too many requests are pending, in total or in this session. */
  | { readonly type: 'overloaded' }
  /** This node has lost leadership. The request may or may not be applied, and is safe to retry. */
  | { readonly type: 'deposed' }
  /**
   * The session is gone. This copy of the request is not applied; an earlier copy may have been.
   */
  | { readonly type: 'session-expired' }
  /** The client has already acknowledged the response. This copy of the request is not applied. */
  | { readonly type: 'superseded' }

/** The messages between nodes. */
export type PeerMessage =
  | RequestPreVote
  | PreVote
  | RequestVote
  | Vote
  | TimeoutNow
  | AppendEntries
  | AppendResult
  | InstallSnapshot
  | SnapshotResult
  | ConfirmLeader
  | LeaderConfirmed
  | ReadIndex
  | ReadIndexResult

/** Messages that only the leader of their term sends. */
export type FromLeader = AppendEntries | InstallSnapshot | ConfirmLeader

/** Messages that only a candidate or leader of their term handles. */
export type ToLeader = Vote | AppendResult | SnapshotResult | LeaderConfirmed | ReadIndex

/** The messages from clients to nodes. */
export type ClientMessage = OpenSession | ClientRequest | ClientRead | ForgetLeader | AdminRequest

/** All messages that a node receives. */
export type ToNode = PeerMessage | VersionMessage | ClientMessage

/** Every message of the core. */
export type RaftMessage = ToNode | ClientReply
