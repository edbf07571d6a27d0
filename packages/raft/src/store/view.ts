import type { Snapshot } from '../core/snapshot/snapshot.ts'
import type { RaftView } from '../core/view.ts'
import type { StoreState } from './format.ts'
import { firstKvs } from './keys.ts'
import type { StoreOp } from './operation.ts'
import type { Store } from './store.ts'
import type { StoreBytes } from './usage.ts'

/** The state of a store node, for display. */
export interface StoreView extends RaftView<StoreOp> {
  readonly keys: number
  /** The approximate sizes of the key-value pairs, the history, and the log in memory. */
  readonly bytes: StoreBytes & { readonly log: number }
  /** The first keys in their order with their values. */
  readonly store: Readonly<Record<string, string>>
  /** The revision of the last write of each of those keys. */
  readonly modRevisions?: Readonly<Record<string, number>>
  /** The last term of the newest snapshot, and its first keys. Missing before the first snapshot. */
  readonly saved?: {
    readonly term: number
    /** `isShared`: the store still has the very same record, and not a copy. */
    readonly kvs: readonly {
      readonly key: string
      readonly value: string
      readonly isShared: boolean
    }[]
  }
}

const keysMax = 100
const savedKeysMax = 8
export function storeViewOf(
  view: RaftView,
  store: Store,
  snapshot: Snapshot | undefined,
): StoreView {
  return {
    ...(view as RaftView<StoreOp>),
    keys: store.size,
    bytes: { ...store.bytes, log: view.logBytes },
    store: store.first(keysMax),
    modRevisions: Object.fromEntries(
      firstKvs(store.state.keys, keysMax).map(({ key, modRevision }) => [key, modRevision]),
    ),
    ...(snapshot && { saved: savedOf(snapshot as Snapshot<StoreState>, store) }),
  }
}

function savedOf(
  { term, state }: Snapshot<StoreState>,
  store: Store,
): NonNullable<StoreView['saved']> {
  const live = firstKvs(store.state.keys, savedKeysMax)
  const kvs = firstKvs(state.machine.keys, savedKeysMax).map((kv) => ({
    key: kv.key,
    value: kv.value,
    isShared: live.includes(kv),
  }))
  return { term, kvs }
}
