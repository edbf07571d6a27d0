/**
 * Deduplicates the versions of keys in a snapshot.
 *
 * In memory, the key and its changes share their states. A snapshot lists the keys and then the changes, and
 * a change names the states that the reader has already:
 *
 *     key      x = 3
 *     changes  before: null       after: x = 1
 *              before: 'shared'   after: x = 2      the state after the previous change of x
 *              before: 'shared'   after: 'shared'   the state of the key x
 */
import { type Change, type KeyValue, keyOf, type Revision } from './key-value.ts'
import { type PackedKeyValue, packedKv, toMemoryForm } from './packed-value.ts'

/** A change as a snapshot has it. */
export interface SharedChange {
  readonly revision: Revision
  readonly key: string
  readonly before: PackedKeyValue | 'shared' | null
  readonly after: PackedKeyValue | 'shared' | null
}

/** The current state of a key. */
export type CurrentState = (key: string) => KeyValue | undefined

/**
 * Converts a change to its snapshot form. `oldest` is the revision of the first change in the history, which
 * may lack other changes of that revision.
 */
export function sharedChange(
  change: Change,
  oldest: Revision,
  current: CurrentState,
): SharedChange {
  const { revision, before, after } = change
  const key = keyOf(change)
  return {
    revision,
    key,
    before: before && (before.modRevision > oldest ? 'shared' : packedKv(before)),
    after: after && (isSameState(after, current(key)) ? 'shared' : packedKv(after)),
  }
}

/** Reads the changes of a snapshot in their order, so that they share their states again. */
export class ChangeReader {
  readonly #current: CurrentState
  /** The state after the last change of each key that will change again. */
  readonly #replaced = new Map<string, KeyValue>()

  constructor(current: CurrentState) {
    this.#current = current
  }

  /**
   * Also takes a change with all its states, as earlier releases send it. `undefined` if the change names
   * a state that the snapshot lacks.
   */
  read(change: SharedChange | Change): Change | undefined {
    const key = 'key' in change ? change.key : keyOf(change)
    const current = this.#current(key)
    const before = resolved(change.before, this.#replaced.get(key))
    const after = resolved(change.after, current)
    if (before === undefined || after === undefined) return undefined
    if (after === null || after === current) this.#replaced.delete(key)
    else this.#replaced.set(key, after)
    return { revision: change.revision, before, after }
  }
}

function resolved(
  state: SharedChange['before'],
  known: KeyValue | undefined,
): KeyValue | null | undefined {
  if (state === null) return null
  return state === 'shared' || isSameState(state, known) ? known : toMemoryForm(state)
}

/** One revision changes a key at most once. */
function isSameState(kv: KeyValue, other: KeyValue | undefined): boolean {
  return kv.modRevision === other?.modRevision
}
