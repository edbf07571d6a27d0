import type { Milliseconds } from '@lockstep/process'

/**
 * Persists an upper bound on the timestamps of a worker's ids, so that ids stay unique even if the clock is
 * behind after a restart.
 *
 * A mark belongs to one worker id, and only one generator may use it at a time.
 */
export interface HighWaterMark {
  /**
   * Returns the last saved mark in milliseconds of Unix time, or `undefined` if none was ever
   * saved.
   */
  load(): Promise<Milliseconds | undefined>
  /**
   * Saves a mark. Resolves once the mark would survive a crash. It replaces the old mark even if it
   * is lower.
   */
  save(markMs: Milliseconds): Promise<void>
  /** Records the bit layouts used so far. Without it, a layout change that causes duplicates goes undetected. */
  readonly layouts?: LayoutHistory
}

/**
 * The layouts with which ids were generated. A store of worker ids keeps one history for all its marks,
 * because ids of different workers can collide if their layouts differ.
 *
 * A layout is a string of at most 64 letters, digits, `_` and `-`. A mark of an earlier release takes the first
 * layout whose epoch is not after it. The SQL stores keep layouts in rows with a negative `worker_id`.
 */
export interface LayoutHistory {
  /** Returns all layouts that were added, in any order. */
  list(): Promise<readonly string[]>
  /** Adds a layout if it is absent. Resolves once it is durable. */
  add(layout: string): Promise<void>
}
