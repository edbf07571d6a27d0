import type { Message, NodeId, Reply } from '@lockstep/process'
import type { EpochState } from './epoch-state.ts'
import type { Position } from './history.ts'
import type { Txn } from './txn.ts'
import type { Zxid } from './zxid.ts'

/**
 * The protocol's messages. The names are those of ZooKeeper, and the comments name the messages of the paper:
 * Junqueira, Reed and Serafini, 'Zab: High-performance broadcast for primary-backup systems', 2011.
 */

/** A server's vote, for the candidate with the latest history that it knows of. */
export interface Vote {
  readonly leader: NodeId
  /** The epoch in which the candidate last followed or led. */
  readonly epoch: number
  /** The last transaction of the candidate. */
  readonly zxid: Zxid
  /** The candidate's cluster ID; `null` before its first epoch. */
  readonly founding: number | null
}

/** A server's state in its ensemble, as in ZooKeeper's `ServerState`. */
export type ServerState = 'looking' | 'following' | 'leading' | 'observing'

/** A vote notification. It may be lost, so a server resends it. */
export interface Notification {
  readonly type: 'Notification'
  /** The sender's state. */
  readonly standing: ServerState
  /** The election round (logical clock). Votes of different rounds do not mix. */
  readonly round: number
  /** `null` from a server that has no vote, and asks for those of others. */
  readonly vote: Vote | null
  /** The voters in the settings of the sender. With other voters it would count other majorities. */
  readonly voters: readonly NodeId[]
}

/** CEPOCH: a server wants to follow, and reports its epochs and cluster ID. */
export interface FollowerInfo extends EpochState {
  readonly type: 'FollowerInfo'
}

/** NEWEPOCH: the new leader's epoch and cluster ID. */
export interface LeaderInfo {
  readonly type: 'LeaderInfo'
  readonly epoch: number
  readonly founding: number
}

/** ACK-E: the follower accepts the epoch, and says how far its history goes. */
export interface AckEpoch {
  readonly type: 'AckEpoch'
  /** `null` if it had accepted this epoch before. Then the acknowledgement does not count again. */
  readonly currentEpoch: number | null
  readonly last: Zxid
  /** The follower cannot use its own history, and needs a whole snapshot. */
  readonly needsSnapshot: boolean
}

/** The follower has everything up to its own last transaction. What it lacks comes next. */
interface Diff {
  readonly type: 'Diff'
  readonly after: Zxid
}

/** The follower must remove every transaction after this one. */
interface Trunc {
  readonly type: 'Trunc'
  readonly after: Zxid
}

/** A part of a snapshot. */
export interface Snap {
  readonly type: 'Snap'
  readonly at: Position
  readonly parts: readonly unknown[]
  /** The parts are slices of one JSON string. */
  readonly isText?: true
  readonly isLast: boolean
}

/** PROPOSE: transactions that follow those before them. */
interface Proposal {
  readonly type: 'Proposal'
  readonly txns: readonly Txn[]
}

/** Transactions for an observer, which are committed already. */
interface Inform {
  readonly type: 'Inform'
  readonly txns: readonly Txn[]
}

/** NEWLEADER: the follower now has the history with which the epoch begins. */
export interface NewLeader {
  readonly type: 'NewLeader'
  readonly epoch: number
}

/** ACK-LD: the follower has this history on its disk, up to `zxid`, and belongs to the epoch. */
interface AckNewLeader {
  readonly type: 'AckNewLeader'
  readonly zxid: Zxid
}

/** COMMIT-LD: a majority belongs to the epoch. Everything up to `zxid` is committed. */
interface UpToDate {
  readonly type: 'UpToDate'
  readonly zxid: Zxid
}

/** ACK: everything up to `zxid` is on the follower's disk. */
interface Ack {
  readonly type: 'Ack'
  readonly zxid: Zxid
}

/** COMMIT: everything up to `zxid` is committed. */
interface Commit {
  readonly type: 'Commit'
  readonly zxid: Zxid
}

/**
 * Beyond the paper: everything up to `zxid` is committed once the follower's own disk has it, because enough
 * others have it. So the follower can respond to its client without another round trip.
 */
interface CommitOnceSynced {
  readonly type: 'CommitOnceSynced'
  readonly zxid: Zxid
}

/** A client's operation, with the request ID that its server assigned. */
export interface Forwarded {
  readonly request: number
  readonly op: unknown
}

/** A follower forwards a batch of operations to the leader. */
export interface Request {
  readonly type: 'Request'
  readonly requests: readonly Forwarded[]
}

/** The leader rejected a request. */
export interface Declined {
  readonly type: 'Declined'
  readonly request: number
  readonly code: RefusalCode
}

/**
 * The request changes nothing. The server responds to its client once it has applied everything up to
 * `after`. This is the response to SYNC in ZooKeeper.
 */
export interface Unchanged {
  readonly type: 'Unchanged'
  readonly request: number
  readonly after: Zxid
}

/** A packet between a leader and a follower or observer. */
export type Packet =
  | FollowerInfo
  | LeaderInfo
  | AckEpoch
  | Diff
  | Trunc
  | Snap
  | Proposal
  | Inform
  | NewLeader
  | AckNewLeader
  | UpToDate
  | Ack
  | Commit
  | CommitOnceSynced
  | Request
  | Declined
  | Unchanged

/** A packet's channel header. */
export interface Link {
  /** The ID of the sender's end. IDs are never reused. */
  readonly from: number
  /** The receiver's end; 0 while the sender does not know it. */
  readonly to: number
  /** The sequence number, from 1; 0 for an unsequenced message. */
  readonly number: number
  /** The cumulative acknowledgement: the sender has every packet up to this one. */
  readonly received: number
}

/** A heartbeat, which also carries the acknowledgement. */
interface Ping {
  readonly type: 'Ping'
}

/** The sender knows nothing of this channel. */
interface Closed {
  readonly type: 'Closed'
}

/** Any message with a channel header. */
export type ChannelMessage = (Packet | Ping | Closed) & { readonly link: Link }

/** A client connects to this server. `id` numbers a client's requests. */
interface Connect extends Message {
  readonly type: 'Connect'
  readonly id: number
}

/** An operation of a client, for all servers. */
export interface Write extends Message {
  readonly type: 'Write'
  readonly id: number
  readonly connection: number
  readonly op: unknown
}

/** A client's query of this server's local state. */
export interface Read extends Message {
  readonly type: 'Read'
  readonly id: number
  /** The last zxid that the client has seen. A server that is behind it must refuse. */
  readonly seen: Zxid
  readonly query: unknown
}

/** A server's response to a client. */
export type ClientResult =
  | { readonly type: 'connected'; readonly connection: number }
  /** `zxid` is the last transaction that the response reflects. */
  | { readonly type: 'ok'; readonly value: unknown; readonly zxid: Zxid }
  /** The server did nothing. */
  | { readonly type: 'refused'; readonly code: RefusalCode }
  /** The server lost its leader. The operation may have happened, or may still happen. */
  | { readonly type: 'unknown' }

/** The reasons for which a server rejects a request. */
export const refusalCodes = [
  // The server has no leader, or is not up to date with it.
  'not-serving',
  // The server does not know the connection.
  'not-connected',
  // Too many requests are outstanding.
  'overloaded',
  // The state of the server is older than what the client has seen.
  'behind',
  // This is not an operation of the machine, or it is too large.
  'bad-operation',
] as const

/** Why a server rejected a request. */
export type RefusalCode = (typeof refusalCodes)[number]
interface ClientReply extends Reply {
  readonly type: 'ClientReply'
  readonly result: ClientResult
}

/** A message from a client to a server. */
export type ClientMessage = Connect | Write | Read

/** Every message of this package. */
export type ZabMessage = Notification | ChannelMessage | ClientMessage | ClientReply
