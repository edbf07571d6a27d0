import type { Milliseconds } from '@lockstep/process'
import { InvalidOptionError } from '@lockstep/process/async'
import { withDefaults } from '@lockstep/process/replication'
import { isDigest } from './acl.ts'

/** Settings of the tree. All servers of an ensemble have the same. */
export interface TreeConfig {
  /** The shortest time after which a silent session ends. It must be longer than an election. */
  readonly sessionMinMs: Milliseconds
  readonly sessionMaxMs: Milliseconds
  /** The most open sessions of the ensemble. */
  readonly sessionsMax: number
  /**
   * The most ephemeral nodes of a session. One transaction deletes all of them, so a session never gets more
   * than fit into one: about 24,000 with short paths, and 1,900 with paths of 1 KiB.
   */
  readonly ephemeralsMax: number
  /** How often the leader looks for containers and nodes with a time to live that nobody needs. */
  readonly reapEveryMs: Milliseconds
  /** About the most bytes of a reply. A longer list of children is refused. */
  readonly answerMax: number
  /** The most requests of one connection that a server has open. */
  readonly openMax: number
  /** The most nodes that one connection watches. */
  readonly watchesMax: number
  /** The most events that a server keeps for a client that does not confirm them. */
  readonly newsMax: number
  /** How many events a server remembers for clients that come from another server. */
  readonly eventsKept: number
  /** The `digestOf` a user whom no ACL stops, and who can so mend a wrong ACL. Nobody by default. */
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
 * @throws {InvalidOptionError} when the settings cannot work, with a sentence that says why.
 */
export function completeTreeConfig(options: Partial<TreeConfig>): TreeConfig {
  const config = withDefaults(treeDefaults, options, {
    superDigest: (digest) =>
      digest === undefined || (typeof digest === 'string' && isDigest(digest))
        ? undefined
        : `the result of digestOf('user:password')`,
  })
  const { sessionMinMs, sessionMaxMs } = config
  if (sessionMinMs > sessionMaxMs) {
    throw new InvalidOptionError(
      `sessionMinMs (${sessionMinMs}) must be at most sessionMaxMs (${sessionMaxMs})`,
    )
  }
  return config
}
