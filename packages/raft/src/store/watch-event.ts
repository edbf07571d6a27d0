import { type Change, type KeyValue, keyOf, type Revision } from './key-value.ts'
import { isIn, type KeyRange } from './range.ts'

/** Which events a watcher wants. */
export interface WatchFilter {
  /** Filters out put events. */
  readonly noPut?: boolean
  /** Filters out delete events. */
  readonly noDelete?: boolean
  /** Adds the old state of each key. */
  readonly prevKv?: boolean
}

/** A change of a key, as a watcher sees it. */
export type WatchEvent =
  | { readonly type: 'put'; readonly kv: KeyValue; readonly prevKv?: KeyValue }
  | {
      readonly type: 'delete'
      readonly key: string
      readonly modRevision: Revision
      readonly prevKv?: KeyValue
    }

/** The event of a change for a watcher of a range; `undefined` if the watcher does not want it. */
export function eventOf(
  change: Change,
  range: KeyRange,
  { noPut, noDelete, prevKv }: WatchFilter,
): WatchEvent | undefined {
  const { after, before, revision } = change
  if ((after === null ? noDelete : noPut) === true || !isIn(keyOf(change), range)) return undefined
  const event: WatchEvent =
    after === null
      ? { type: 'delete', key: keyOf(change), modRevision: revision }
      : { type: 'put', kv: after }
  return prevKv === true && before !== null ? { ...event, prevKv: before } : event
}

export function revisionOf(event: WatchEvent): Revision {
  return event.type === 'put' ? event.kv.modRevision : event.modRevision
}
