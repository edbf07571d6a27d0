/** What the first page and the worker of its cluster tell each other. */
import type { Milliseconds, NodeId } from '@lockstep/process'
import type { ShownMessage } from '../../../stage/messages.ts'

export const members: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4', 'n5']

/** Crashes some nodes, and then lets virtual time pass. The worker responds with one frame. */
export interface FrameRequest {
  readonly crashes: readonly NodeId[]
  readonly forMs: Milliseconds
}

export interface NodeFrame {
  readonly role: 'leader' | 'follower' | 'candidate' | 'down'
  readonly term: number
}

/** Whether all acknowledged writes survived the crash. It is `unknown` until the next write has shown it. */
export type Writes = 'unknown' | 'kept' | 'lost'

/** What has happened since the last crash. */
export type Story =
  | { readonly is: 'starting' }
  | { readonly is: 'steady'; readonly leader: NodeId; readonly term: number }
  | { readonly is: 'no-majority'; readonly up: number; readonly all: number }
  | { readonly is: 'leaderless'; readonly crashed: NodeId }
  | {
      readonly is: 'led'
      readonly crashed: NodeId
      readonly leader: NodeId
      /** From the crash to the election. Without it, the leader is still the same. */
      readonly electedAfterMs: Milliseconds | undefined
      readonly writes: Writes
    }

/** The cluster at one moment. */
export interface Frame {
  readonly nodes: ReadonlyMap<NodeId, NodeFrame>
  readonly flights: readonly ShownMessage[]
  readonly story: Story
}
