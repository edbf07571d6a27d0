import type { Milliseconds } from '@lockstep/process'
import { InvalidOptionError } from '@lockstep/process/async'
import type { SettingRules } from '@lockstep/process/internal'
import { withDefaults } from '@lockstep/process/replication'
import { isDigest } from './acl.ts'

/** Settings of the tree. All servers of an ensemble have the same. */
export interface TreeConfig {
  /** The minimum session timeout. It must be longer than an election. */
  readonly sessionMinMs: Milliseconds
  readonly sessionMaxMs: Milliseconds
  /** The maximum number of sessions in the ensemble. */
  readonly sessionsMax: number
  /**
   * The maximum number of ephemeral znodes per session. One transaction deletes all of them, so a session
   * never gets more than fit into one: about 24,000 with short paths, and 1,900 with paths of 1 KiB.
   */
  readonly ephemeralsMax: number
  /** How often the leader checks for empty containers and expired TTL nodes. */
  readonly reapEveryMs: Milliseconds
  /** The approximate size limit of a reply. A longer list of children is refused. */
  readonly answerMax: number
  /** The maximum number of outstanding requests per connection. */
  readonly openMax: number
  /** The maximum number of watched znodes per connection. */
  readonly watchesMax: number
  /** The maximum number of unacknowledged events that a server buffers per client. */
  readonly newsMax: number
  /** How many events a server remembers for clients that come from another server. */
  readonly eventsKept: number
  /** The `digestOf` the superuser, who bypasses all ACLs and so can fix a wrong one. None by default. */
  readonly superDigest?: string
}

/** Defaults for clients in the same data centre. */
export const treeDefaults: TreeConfig = {
  sessionMinMs: 4000,
  sessionMaxMs: 60_000,
  sessionsMax: 20_000,
  ephemeralsMax: 1000,
  reapEveryMs: 10_000,
  answerMax: 1024 * 1024,
  openMax: 256,
  watchesMax: 10_000,
  newsMax: 10_000,
  eventsKept: 10_000,
}

/**
 * Fills in the defaults.
 *
 * @throws {InvalidOptionError} if the settings are invalid.
 */
export function completeTreeConfig(options: Partial<TreeConfig>): TreeConfig {
  const config = withDefaults(treeDefaults, options, {
    superDigest: (digest) =>
      digest === undefined || (typeof digest === 'string' && isDigest(digest))
        ? undefined
        : `the result of digestOf('user:password')`,
  } satisfies SettingRules<TreeConfig>)
  const { sessionMinMs, sessionMaxMs } = config
  if (sessionMinMs > sessionMaxMs) {
    throw new InvalidOptionError(
      `sessionMinMs (${sessionMinMs}) must be at most sessionMaxMs (${sessionMaxMs})`,
    )
  }
  return config
}
