/**
 * A hash of the keys at a revision, by which replicas are compared. It covers each key's name, value,
 * revisions, version and lease. It is the sum of their hashes, so it depends neither on their order nor on how
 * much history a replica has. It finds accidents, and is not cryptographic.
 */
import type { StoreState } from './format.ts'
import { changesOf, History } from './history.ts'
import type { KeyValue, Revision } from './key-value.ts'
import { kvsOf } from './keys.ts'

/** How many characters one step hashes, which takes a few milliseconds. */
const charactersPerStep = 1 << 19
/** What visiting a key costs, in characters. */
const visitCost = 200

/** The hash of a store at a revision. */
export interface StateHash {
  /** 16 hexadecimal digits. */
  readonly hash: string
  readonly keys: number
}

/** Hashes a saved state in short steps. The revision must be one that can be read. */
export function* hashSteps(state: StoreState, revision: Revision): Generator<void, StateHash> {
  let [high, low, keys, cost] = [0, 0, 0, 0]
  for (const kv of candidatesOf(state, revision)) {
    cost += visitCost
    if (kv !== null && kv.modRevision <= revision) {
      const { key, value, createRevision, modRevision, version, lease } = kv
      const head = `${createRevision} ${modRevision} ${version} ${lease} ${key.length} ${key}`
      const [first, second] = mixed(value, mixed(head, [1, 2]))
      high = (high + first) >>> 0
      low = (low + second) >>> 0
      keys++
      cost += head.length + value.length
    }
    if (cost < charactersPerStep) continue
    cost = 0
    yield
  }
  return { hash: [high, low].map((half) => half.toString(16).padStart(8, '0')).join(''), keys }
}

/** A key's state at the revision is either its current one, or the one that a later change replaced. */
function* candidatesOf(state: StoreState, revision: Revision): Generator<KeyValue | null> {
  yield* kvsOf(state.keys)
  const history = new History()
  history.restore(state.history)
  const earlier = state.history.size - history.countSince(revision + 1)
  for (const { before } of changesOf(state.history, earlier)) yield before
}

type Lanes = readonly [number, number]

/** Each round can be inverted, so two texts that differ in one character never have the same hash. */
function mixed(text: string, lanes: Lanes): Lanes {
  let [first, second] = lanes
  // Two more rounds spread the last character over all bits.
  for (let at = 0; at < text.length + 2; at++) {
    const unit = at < text.length ? text.charCodeAt(at) : 0x1_0000
    first = Math.imul(first ^ unit, 0x85eb_ca6b)
    first ^= first >>> 15
    second = Math.imul(second ^ unit, 0xc2b2_ae35)
    second ^= second >>> 13
  }
  return [first, second]
}
