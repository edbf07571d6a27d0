/** The rows that the player moves through, in the order of their times. Times are in microseconds. */
export interface Track {
  readonly length: number
  /** When the record begins, if the page lacks the beginning of a live run. */
  readonly start?: number
  /** When the last row happened. */
  readonly end: number
  /** The typical message delay, in microseconds. */
  readonly delay: number
  /** The adaptive playback speed at a time, in virtual time per real time. */
  speedAt(at: number): number
  /** The last row that happened at or before a time; -1 before the first. */
  rowAt(at: number): number
  timeOf(row: number): number
  /** The last row of the event of `row`. */
  eventEnd(row: number): number
  /**
   * The last row of the next event (`by` 1) or of the previous one (`by` -1); -1 is before all
   * rows.
   */
  eventFrom(row: number, by: 1 | -1): number
}
