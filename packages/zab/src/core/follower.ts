import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Channel } from './channel.ts'
import type { Feed } from './feed.ts'
import type { EpochState } from './epoch-state.ts'
import type { AckEpoch } from './messages.ts'

/** The leader's record of a connected follower or observer, like ZooKeeper's `LearnerHandler`. */
export interface Follower {
  readonly id: NodeId
  readonly isVoter: boolean
  readonly channel: Channel
  /** The epochs and cluster ID that it reported on connecting. */
  epochState: EpochState | undefined
  /** After disk loss, it may rejoin once this transaction is committed. */
  rejoinIndex: number | undefined
  hasLeaderInfo: boolean
  /** The last index sent to it before an epoch rollover. It served clients in that epoch. */
  sentBeforeRollover: number | undefined
  /** Its response to the new epoch. */
  ackEpoch: AckEpoch | undefined
  /** Its packet stream, once a quorum has accepted the epoch. */
  feed: Feed | undefined
  /** The last transaction that it has on disk; `undefined` until it belongs to the epoch. */
  acked: number | undefined
}

/** Resets a follower for an epoch rollover. Its epoch state then equals the leader's. */
export function resetForEpoch(follower: Follower, epochState: EpochState): void {
  follower.epochState = epochState
  follower.sentBeforeRollover = follower.feed?.sent
  follower.hasLeaderInfo = false
  follower.ackEpoch = undefined
  follower.feed = undefined
  follower.acked = undefined
}

/** A follower's progress, for display. */
export interface FollowerView {
  readonly id: NodeId
  /** Whether it is connected, and has the history with which the epoch began. */
  readonly isInEpoch: boolean
  /** The index up to which its disk has everything. */
  readonly acked: number
  /** The index of the last transaction that was sent to it. */
  readonly sent: number
  /** The time since its last message. */
  readonly silenceMs: Milliseconds
}
export function viewOfFollower({ id, acked, feed, channel }: Follower): FollowerView {
  const isInEpoch = acked !== undefined
  return { id, isInEpoch, acked: acked ?? 0, sent: feed?.sent ?? 0, silenceMs: channel.silence }
}
