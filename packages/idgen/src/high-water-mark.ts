import type { Milliseconds } from '@lockstep/process'

/**
 * Remembers over restarts up to which time a worker may have made ids. So ids do not repeat, even
 * if the clock is behind after a restart.
 *
 * One mark belongs to one worker id. Only one generator may use it at a time.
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
  /** Remembers how ids were laid out. Without it, nothing refuses a change of layout that repeats ids. */
  readonly layouts?: LayoutHistory
}

/**
 * The layouts with which ids were made. A store of worker ids keeps one history for all its marks, because ids of
 * different workers can be equal if their layouts differ.
 *
 * A layout is a text of at most 64 letters, digits, `_` and `-`.
 */
export interface LayoutHistory {
  /** Returns all layouts that were added, in any order. */
  list(): Promise<readonly string[]>
  /** Adds a layout unless it is there, and keeps the others. Resolves once it would survive a crash. */
  add(layout: string): Promise<void>
}
