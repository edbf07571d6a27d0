/**
 * What the disk of a node holds when the node grants a vote.
 *
 * The paper assumes that a disk keeps everything that was synced. Disks are lost, and a node whose disk
 * was lost has forgotten its votes and the entries that it acknowledged. Such a node looks as a node does
 * that never took part. So a vote says what is behind it, and `isElected` in `rules.ts` decides what it counts.
 */
export type VoterDisk =
  /** A log. */
  | 'log'
  /** No log yet. This node voted for the founding of the cluster, or votes for it now. */
  | 'founder'
  /** Nothing, or only a part of the log. The disk was lost or the node is new, and it has not caught up. */
  | 'blank'
