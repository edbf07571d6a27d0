import type { Milliseconds } from '@lockstep/process'
import { checkOptions, option } from '@lockstep/process/async'
import type { SettingRules } from '@lockstep/process/internal'
import { completeConfig, type RaftConfig, type RaftOptions } from '../core/config.ts'
import { isOfVersion4, type Limits, versionOf } from '../core/limits.ts'

/** Cost limits for one operation. It blocks the node, which would lose leadership after an election timeout. */
export interface WorkLimits {
  /** The maximum number of keys that one operation scans. Ranges are paginated; a larger transaction is rejected. */
  readonly readKeysMax: number
  /** The maximum number of keys that one operation deletes, and roughly that a lease may have. */
  readonly removedKeysMax: number
  /** The approximate size limit of a response. Ranges are paginated; other operations that exceed it are rejected. */
  readonly answerBytesMax: number
}

/**
 * The limits that all replicas must agree on. The leader writes its own limits into the log, and all nodes
 * apply those. So the settings may differ between nodes, and change at a restart.
 */
export interface StoreLimits extends WorkLimits {
  /**
   * How many revisions before the newest one can be read and watched. Older ones are compacted. With
   * `Infinity` the store compacts only when a client asks for it, and should have a quota.
   */
  readonly historyRevisions: number
  /**
   * The approximate size limit of keys, history and leases. Beyond it, writes are refused as `no-space` until
   * an `alarm` operation allows them again. There is no quota by default.
   */
  readonly quotaBytes?: number
  /** The minimum lease TTL. It must leave time to elect a new leader. */
  readonly leaseTtlMinMs: Milliseconds
}

/** The limits under which operations are applied. */
export interface AppliedLimits extends StoreLimits {
  /**
   * Whether the log is from before version 4. Its quota counts a value once for its key and once for each
   * change that has it. Its response sizes include omitted values.
   */
  readonly overcounts?: boolean
  /** Whether the log is from before version 5, whose quota counts characters and never compacts. */
  readonly countsCharacters?: boolean
  /** Whether a transaction's range counts only the keys that it scans up to its limit. Never set for log entries. */
  readonly stopsAtLimit?: boolean
}

/** The limits in a log, as the store applies them. */
export function appliedLimitsOf(limits: Limits): AppliedLimits {
  const countsCharacters = versionOf(limits) < 5
  return { ...storeLimitsOf(limits), overcounts: !isOfVersion4(limits), countsCharacters }
}

/** Settings of the store in addition to those of Raft. */
export interface StoreConfig extends StoreLimits {
  /**
   * The limit on pending watch requests per node. More are rejected as `overloaded`. Another 50% are
   * reserved for clients that hold less than 1% of it.
   */
  readonly watchesMax: number
  /** The approximate size limit of a watch response. A watcher always gets whole revisions. */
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
 * @throws {InvalidOptionError} if the settings are invalid.
 */
export function completeStoreConfig(options: StoreOptions): RaftConfig & StoreConfig & RaftOptions {
  checkOptions<object>(options, { quotaBytes: option.number() } satisfies SettingRules<StoreConfig>)
  return completeConfig(options, storeDefaults)
}
