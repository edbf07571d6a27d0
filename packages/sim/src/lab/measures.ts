/** A metric of a process. */
export interface Measure {
  /** In snake case, such as `raft_term`; a counter's ends in `_total`. */
  readonly name: string
  /** The help text. */
  readonly text: string
  /** A counter only grows while the process lives. */
  readonly type: 'gauge' | 'counter'
  readonly value: number
  /** Distinguishes metrics with the same name, which must all have the same label keys. */
  readonly labels?: Readonly<Record<string, string>>
}

/** The readiness and metrics of a process. */
export interface Measures {
  /** Whether it can serve now, such as by knowing a leader. */
  readonly isReady: boolean
  readonly values: readonly Measure[]
}

/** A metric that can go up and down. */
export function gauge(
  name: string,
  text: string,
  value: number,
  labels?: Measure['labels'],
): Measure {
  return { name, text, type: 'gauge', value, ...(labels && { labels }) }
}
