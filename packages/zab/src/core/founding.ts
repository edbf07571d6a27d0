/**
 * Which ensemble a server belongs to, and what its disk remembers of it.
 *
 * The paper assumes that no disk is ever lost. A server whose disk was lost has forgotten its promises
 * and the transactions that it acknowledged. Two such servers, or one of them and a late one, could be
 * a majority that never heard of a committed transaction.
 *
 * So the first leader of an ensemble draws a number, the founding. Every server writes the number down
 * with its first promise, and shows it when it comes to a leader. A server without the number has
 * promised nothing that it still knows, and does not count. `Rules.remembers` and `Rules.mayFound`
 * decide this, and `Leading` brings such a server back.
 */
import type { Milliseconds, NodeId } from '@lockstep/process'
import type { ZabConfig, ZabOptions } from './config.ts'

/** What the disk of a server remembers. */
export interface Memory {
  /** The last epoch that the server accepted: it follows no leader of an earlier one (`f.p`). */
  readonly acceptedEpoch: number
  /** The last epoch that the server entered, with its whole history (`f.a`); 0 before the first one. */
  readonly currentEpoch: number
  /** The ensemble to which it made the last promise; `null` on an empty disk. */
  readonly founding: number | null
}

/** The ensemble that a server belongs to; `null` before its first epoch. */
export function ensembleOf({ currentEpoch, founding }: Memory): number | null {
  return currentEpoch === 0 ? null : founding
}

/** Whether a first leader must wait on for an observer, which may show that the ensemble exists. */
export function awaitsObservers(
  { observers = [], bootstrapDelayMs = 0, initLimitMs }: ZabConfig & ZabOptions,
  heard: ReadonlyMap<NodeId, { readonly memory: Memory | undefined }>,
  waitedMs: Milliseconds,
): boolean {
  const isMissing = (id: NodeId): boolean => heard.get(id)?.memory === undefined
  return waitedMs < Math.min(bootstrapDelayMs, initLimitMs / 2) && observers.some(isMissing)
}

/** Why a leader does not bootstrap an ensemble after an observer has shown a history. */
export function onlyObserverHas(observer: NodeId): string {
  return `the voters have empty disks, but the observer ${observer} has a history: recover from it with 'lockstep zk recover', or empty its directory to start anew`
}
