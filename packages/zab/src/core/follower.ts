import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Channel } from './channel.ts'
import type { Feed } from './feed.ts'
import type { Memory } from './founding.ts'
import type { AckEpoch } from './messages.ts'

/** A server that wants to follow this leader. */
export interface Follower {
  readonly id: NodeId
  readonly isVoter: boolean
  readonly channel: Channel
  /** What its disk remembered when it came. */
  memory: Memory | undefined
  /** It lost its disk, and takes part again once this transaction is committed. */
  returnsAt: number | undefined
  isInvited: boolean
  /** The last transaction that it got in the last epoch of this leader, in which it served clients. */
  sentBefore: number | undefined
  /** Its answer to the new epoch. */
  recency: AckEpoch | undefined
  /** What it gets, once the epoch is sure. */
  feed: Feed | undefined
  /** The last transaction that it has on disk; `undefined` until it belongs to the epoch. */
  acked: number | undefined
}

/** The leader begins another epoch. A follower of its last one remembers what the leader does. */
export function beginAnew(follower: Follower, memory: Memory): void {
  follower.memory = memory
  follower.sentBefore = follower.feed?.sent
  follower.isInvited = false
  follower.recency = undefined
  follower.feed = undefined
  follower.acked = undefined
}

/** What a leader knows of a follower. */
export interface FollowerView {
  readonly id: NodeId
  /** Whether it is connected, and has the history with which the epoch began. */
  readonly isInEpoch: boolean
  /** The index up to which its disk has everything. */
  readonly acked: number
  /** The index of the last transaction that was sent to it. */
  readonly sent: number
  /** How long ago it said something. */
  readonly silenceMs: Milliseconds
}

/** What people see of a follower. */
export function viewOfFollower({ id, acked, feed, channel }: Follower): FollowerView {
  const isInEpoch = acked !== undefined
  return { id, isInEpoch, acked: acked ?? 0, sent: feed?.sent ?? 0, silenceMs: channel.silence }
}
