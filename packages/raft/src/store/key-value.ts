/**
 * A revision of the store. It starts at 1 and grows by one with each operation that changes a key.
 */
export type Revision = number

/** A key with its value and its revisions. */
export interface KeyValue {
  readonly key: string
  readonly value: string
  /** The revision of the key's latest creation. */
  readonly createRevision: Revision
  /** The revision that wrote it last. */
  readonly modRevision: Revision
  /** 1 for a new key, one more for every write since. */
  readonly version: number
  /** The lease of the key; 0 for none. */
  readonly lease: number
}

/**
 * A change of a key in one revision. `before` is `null` for a new key, `after` for a removed one.
 */
export interface Change {
  readonly revision: Revision
  readonly before: KeyValue | null
  readonly after: KeyValue | null
}

export function keyOf({ before, after }: Change): string {
  return ((after ?? before) as KeyValue).key
}
