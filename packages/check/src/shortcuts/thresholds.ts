/** When the shortcuts are tried. Tests lower these numbers, or raise them to get the plain search. */
export interface Thresholds {
  /** A history is swept if it has at least this many events. */
  readonly sweepEventsMin: number
  /** A partition gets the other shortcuts if it has at least this many operations. */
  readonly operationsMin: number
  /** A search is slow once it has taken this many steps for each operation that it has ordered, and for 1,000 more. */
  readonly slowStepsPerOperation: number
}

/** Short histories are left to the search, which decides them about as fast and gives the better evidence. */
export const defaultThresholds: Thresholds = {
  sweepEventsMin: 600,
  operationsMin: 300,
  slowStepsPerOperation: 30,
}
