import type { DropReason, Milliseconds, NodeId } from '@lockstep/process'
import * as v from 'valibot'
import type { Traffic } from '../links/traffic.ts'
import { type NodeFault, NodeFaultSchema } from '../node-fault.ts'

/** The state of a node. Times are in microseconds since 1970. */
export interface NodeState {
  readonly id: NodeId
  readonly incarnation: number
  /** The result of the process's own `view()`. */
  readonly view: unknown
  readonly timers: readonly {
    readonly name: string
    readonly armedAt: number
    readonly dueAt: number
  }[]
  /** The number of writes that are not durable yet. */
  readonly unsynced: number
  /** How far the process's wall clock is ahead of the machine's. */
  readonly clockOffsetMs: Milliseconds
  /** The number of connections that the node has refused since its start. */
  readonly refusedLinks: number
  /** The traffic with each peer. */
  readonly traffic: Readonly<Record<NodeId, Traffic>>
  /** The traffic with all clients together, because clients come and go. */
  readonly clientTraffic: Traffic
  /** The number of messages that the node knows to be lost, by reason. */
  readonly droppedMessages: Readonly<Record<DropReason, number>>
  /** The size of the write-ahead log and its snapshot on the disk, without preallocated space. */
  readonly disk: { readonly logBytes: number; readonly snapshotBytes: number }
}

/** A request on a control link. The response echoes its ID, `request`. */
export type ControlRequest =
  | { readonly type: 'watch'; readonly request: number; readonly on: boolean }
  | { readonly type: 'look'; readonly request: number }
  /** Fetches the next parts of a backup; none after the last. `begins` starts a new backup. */
  | { readonly type: 'backup'; readonly request: number; readonly begins: boolean }
  | { readonly type: 'fault'; readonly request: number; readonly fault: NodeFault }
  | {
      readonly type: 'peers'
      readonly request: number
      readonly peers: Readonly<Record<NodeId, string>>
    }

const request = v.number()
const peers = v.record(v.string(), v.string())
export const ControlRequestSchema: v.GenericSchema<ControlRequest> = v.variant('type', [
  v.object({ type: v.literal('watch'), request, on: v.boolean() }),
  v.object({ type: v.literal('look'), request }),
  v.object({ type: v.literal('backup'), request, begins: v.boolean() }),
  v.object({ type: v.literal('fault'), request, fault: NodeFaultSchema }),
  v.object({ type: v.literal('peers'), request, peers }),
])

/** A response or an event batch from the node. */
export type ControlResponse =
  | { readonly type: 'done'; readonly request: number; readonly value: unknown }
  | { readonly type: 'failed'; readonly request: number; readonly text: string }
  /** Trace events, each a `HostEvent`. */
  | { readonly type: 'events'; readonly events: readonly unknown[] }
export const ControlResponseSchema: v.GenericSchema<ControlResponse> = v.variant('type', [
  v.object({ type: v.literal('done'), request, value: v.unknown() }),
  v.object({ type: v.literal('failed'), request, text: v.string() }),
  v.object({ type: v.literal('events'), events: v.array(v.unknown()) }),
])
