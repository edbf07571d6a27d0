import type { Milliseconds } from '@lockstep/process'
import { checkOptions, option } from '@lockstep/process/async'
import { completeConfig, type RaftConfig, type RaftOptions } from '../core/config.ts'
import { isOfVersion4, type Limits } from '../core/limits.ts'

/**
 * What one operation may cost. A node does nothing else meanwhile, and longer than an election
 * timeout would cost it the lead.
 */
export interface WorkLimits {
  /**
   * The most keys that one operation looks at. Ranges come in parts; a larger transaction is
   * refused.
   */
  readonly readKeysMax: number
  /** The most keys that one operation removes, and about the most keys of a lease. */
  readonly removedKeysMax: number
  /**
   * About the most bytes of an answer. Ranges come in parts; other operations with a larger answer
   * are refused.
   */
  readonly answerBytesMax: number
}

/**
 * What every copy of the store must agree on. The leader writes its own limits into the log, and all
 * nodes apply those. So the settings may differ between nodes, and change at a restart.
 */
export interface StoreLimits extends WorkLimits {
  /**
   * How many revisions before the newest one can be read and watched. Older ones are compacted. With
   * `Infinity` the store compacts only when a client asks for it, and should have a quota.
   */
  readonly historyRevisions: number
  /**
   * About the most bytes of keys, history and leases. Beyond them, writes are refused as `no-space`
   * until an `alarm` operation allows them again. There is no quota if not given.
   */
  readonly quotaBytes?: number
  /** The shortest lease. A new leader must have time to be elected meanwhile. */
  readonly leaseTtlMinMs: Milliseconds
}

/** The limits under which operations are applied. */
export interface AppliedLimits extends StoreLimits {
  /**
   * Whether the log is from before version 4. Its quota counts a value once for its key and once for each
   * change that has it. Its answers count with values that they leave out.
   */
  readonly overcounts?: boolean
}

/** The limits in a log, as the store applies them. */
export function appliedLimitsOf(limits: Limits): AppliedLimits {
  return { ...storeLimitsOf(limits), overcounts: !isOfVersion4(limits) }
}

/** Settings of the store beside those of Raft. */
export interface StoreConfig extends StoreLimits {
  /** The most watchers that wait at a node. It refuses more as `overloaded`. */
  readonly watchesMax: number
  /** About the most bytes of an answer to a watcher. It always holds whole revisions. */
  readonly watchBytesMax: number
}

/** The options of a node of a replicated store. */
export interface StoreOptions extends RaftOptions, Partial<StoreConfig> {}

/** Defaults for a store whose watchers may be late by some seconds. */
export const storeDefaults: StoreConfig = {
  historyRevisions: 10_000,
  watchesMax: 1000,
  watchBytesMax: 1024 * 1024,
  leaseTtlMinMs: 500,
  readKeysMax: 50_000,
  removedKeysMax: 10_000,
  answerBytesMax: 2 * 1024 * 1024,
}

/** The limits of the store among other settings or limits. */
export function storeLimitsOf(given: Partial<StoreLimits>): StoreLimits & Limits {
  const { historyRevisions, leaseTtlMinMs, readKeysMax, removedKeysMax, answerBytesMax } = {
    ...storeDefaults,
    ...given,
  }
  const limits = { historyRevisions, leaseTtlMinMs, readKeysMax, removedKeysMax, answerBytesMax }
  const { quotaBytes } = given
  return quotaBytes === undefined ? limits : { ...limits, quotaBytes }
}

/**
 * Fills in the defaults.
 *
 * @throws {InvalidOptionError} when the settings cannot work, with a sentence that says why.
 */
export function completeStoreConfig(options: StoreOptions): RaftConfig & StoreConfig & RaftOptions {
  checkOptions<Pick<StoreLimits, 'quotaBytes'>>(options, { quotaBytes: option.number() })
  return completeConfig(options, storeDefaults)
}
