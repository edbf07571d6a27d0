import type { Milliseconds, NodeId } from '@lockstep/process'
import * as v from 'valibot'

/**
 * How the banks take part in a transaction.
 *
 * | mode | what a bank does before the decision |
 * |---|---|
 * | `xa` | locks accounts and prepares |
 * | `tcc` | reserves money |
 * | `at` | commits, and keeps an undo log |
 * | `saga` | moves the money at once, and moves it back if the other bank cannot |
 */
export const modes = ['xa', 'at', 'tcc', 'saga'] as const
export type LabMode = (typeof modes)[number]

/** Two modes on the same accounts. The nodes take turns: n1 has AT, n2 the other mode, and so on. */
export const mixedModes = ['at+xa', 'at+tcc', 'at+saga'] as const
type MixedMode = (typeof mixedModes)[number]

/** The call graph, when each bank is behind a service. */
export const layouts = ['direct', 'chain', 'tree'] as const
export type Layout = (typeof layouts)[number]

/** Settings of the lab. */
export interface TxLabConfig {
  /** With `all`, n1 to n4 have one mode each, and each bank has a book of accounts for each mode. */
  readonly mode: LabMode | MixedMode | 'all'
  /**
   * With `raft`, all nodes share one decision log in a cluster of Raft. One node coordinates, and the
   * others stand by. Sagas, and runs of several modes, keep their logs on disk.
   */
  readonly log: 'disk' | 'raft'
  /** The size of that cluster, 3 by default. */
  readonly logNodes?: number
  /** With a layout, only its own service reaches a bank. Sagas, and runs of several modes, have no services. */
  readonly services: Layout | 'none'
  /** A transaction without a decision is rolled back after this time. */
  readonly timeoutMs: Milliseconds
  /** The interval between a node's recovery scans. */
  readonly recoverEveryMs: Milliseconds
  /** With the log in Raft, a node takes over if the coordinator was silent for this time. */
  readonly leaseMs: Milliseconds
  /** A bank rolls back an unprepared branch that is idle for this long. */
  readonly idleMs: Milliseconds
  /**
   * Runs a textbook's protocol in place of the library's: Seata's TM, TC and RM in the given mode, an outbox, or
   * the dual write that an outbox replaces. They have their own timeouts, no services, and none of the lab's flaws.
   */
  readonly textbook?: 'seata' | 'outbox' | 'dual-write'
  /** With `seata`: the bank that rejects every change. */
  readonly closed?: NodeId
}

/** The defaults, with timeouts short enough to watch. */
export const txLabConfig: TxLabConfig = {
  mode: 'xa',
  log: 'disk',
  logNodes: 3,
  services: 'none',
  timeoutMs: 400,
  recoverEveryMs: 150,
  leaseMs: 450,
  idleMs: 600,
}

const ms = v.pipe(v.number(), v.minValue(1), v.maxValue(60_000))

/** Validates untrusted settings. */
export const configSchema: v.GenericSchema = v.strictObject({
  mode: v.optional(v.picklist([...modes, ...mixedModes, 'all'])),
  log: v.optional(v.picklist(['disk', 'raft'])),
  logNodes: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(9))),
  services: v.optional(v.picklist([...layouts, 'none'])),
  timeoutMs: v.optional(ms),
  recoverEveryMs: v.optional(ms),
  leaseMs: v.optional(ms),
  idleMs: v.optional(ms),
  textbook: v.optional(v.picklist(['seata', 'outbox', 'dual-write'])),
  closed: v.optional(v.picklist(['none', 'east', 'west', 'north'])),
})

export function modesIn(mode: TxLabConfig['mode']): readonly LabMode[] {
  return mode === 'all' ? modes : (mode.split('+') as LabMode[])
}

export function modeOf(node: NodeId, mode: TxLabConfig['mode']): LabMode {
  const used = modesIn(mode)
  return used[(Number(node.slice(1)) - 1) % used.length] ?? used[0] ?? 'xa'
}

/** Whether a run has one kind of coordinator, which can share a log or call services. */
export function hasUniformCoordinators(mode: TxLabConfig['mode']): boolean {
  return mode !== 'saga' && modesIn(mode).length === 1
}
