/**
 * A server's persistent epochs and cluster ID.
 *
 * The paper assumes that no disk is ever lost. A server whose disk was lost has forgotten its promises and
 * the transactions that it acknowledged. Two such servers, or one of them and a lagging one, could be a
 * majority that never saw a committed transaction.
 *
 * So the first leader of an ensemble picks a random cluster ID (`founding`). Every server persists it with
 * its first accepted epoch, and presents it to each leader. A server without the ID remembers none of its
 * promises, and does not count. `Rules.remembers` and `Rules.mayFound` decide this, and `Leading` brings such
 * a server back.
 */
import type { Milliseconds, NodeId } from '@lockstep/process'
import type { ZabConfig, ZabOptions } from './config.ts'

/** The epoch metadata on a server's disk. */
export interface EpochState {
  /** The last epoch that the server accepted: it follows no leader of an earlier one (`f.p`). */
  readonly acceptedEpoch: number
  /** The last epoch that the server entered, with its whole history (`f.a`); 0 before the first one. */
  readonly currentEpoch: number
  /** The cluster ID of the last accepted epoch; `null` on an empty disk. */
  readonly founding: number | null
}

/** A server's cluster ID; `null` before its first epoch. */
export function clusterIdOf({ currentEpoch, founding }: EpochState): number | null {
  return currentEpoch === 0 ? null : founding
}

/** Whether a first leader must keep waiting for an observer, which may show that the ensemble exists. */
export function awaitsObservers(
  { observers = [], bootstrapDelayMs = 0, initLimitMs }: ZabConfig & ZabOptions,
  received: ReadonlyMap<NodeId, { readonly epochState: EpochState | undefined }>,
  waitedMs: Milliseconds,
): boolean {
  const isMissing = (id: NodeId): boolean => received.get(id)?.epochState === undefined
  return waitedMs < Math.min(bootstrapDelayMs, initLimitMs / 2) && observers.some(isMissing)
}

/** Why a leader does not bootstrap an ensemble after an observer has shown a history. */
export function observerHistoryReason(observer: NodeId): string {
  return `the voters have empty disks, but the observer ${observer} has a history: recover from it with 'lockstep zk recover', or empty its directory to start anew`
}
