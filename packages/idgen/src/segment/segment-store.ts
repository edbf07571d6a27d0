/**
 * The ids from `first` up to, but not including, `end`. They belong to the generator that loaded
 * them, forever.
 */
export interface Segment {
  readonly first: bigint
  readonly end: bigint
  /** The current step of the tag in the store. An operator may change it at any time. */
  readonly step: number
}

/** The source of segments. `SqlSegmentStore` keeps them in a database. */
export interface SegmentStore {
  /** Returns all tags with their steps. */
  tags(): Promise<ReadonlyMap<string, number>>
  /**
   * Allocates the next `size` ids of a tag. Without `size` it takes as many as the tag's step.
   *
   * Resolves once the allocation is durable. If it rejects, the outcome is unknown.
   *
   * @throws {IdError} `no-such-sequence`, `sequence-exhausted` or `unavailable`.
   */
  load(tag: string, size?: number): Promise<Segment>
}
