import { assert } from '@lockstep/process'
import { applyChange, type NodeChange, type Stamp } from './change.ts'
import { ownerOf, withEphemeral } from './ephemerals.ts'
import { isWithin } from './path.ts'
import type { TreeView } from './tree.ts'
import type { SessionId, Usage, Znode } from './znode.ts'

/** A private overlay on a tree, in which the writes of one operation are checked in sequence. */
export class Draft {
  readonly stamp: Stamp
  /** The changes so far, in their order. */
  readonly changes: NodeChange[] = []
  readonly #base: TreeView
  readonly #nodes = new Map<string, Znode | undefined>()
  #ephemeralUsages: Map<SessionId, Usage> | undefined

  constructor(base: TreeView, stamp: Stamp) {
    this.stamp = stamp
    this.#base = base
  }

  /** Every node that was changed, as it is now. */
  get nodes(): ReadonlyMap<string, Znode | undefined> {
    return this.#nodes
  }

  node(path: string): Znode | undefined {
    return this.#nodes.has(path) ? this.#nodes.get(path) : this.#base.node(path)
  }

  /** A node and all nodes below it. */
  *subtree(top: string): Iterable<readonly [string, Znode]> {
    for (const one of this.#base.subtree(top)) if (!this.#nodes.has(one[0])) yield one
    for (const [path, node] of this.#nodes) {
      if (node !== undefined && isWithin(path, top)) yield [path, node]
    }
  }

  /** The sessions whose ephemeral nodes were changed, with their usage now. */
  get ephemeralUsages(): Iterable<readonly [SessionId, Usage]> {
    return this.#ephemeralUsages ?? []
  }

  ephemeralUsageOf(session: SessionId): Usage {
    return this.#ephemeralUsages?.get(session) ?? this.#base.ephemeralUsageOf(session)
  }

  change(change: NodeChange): void {
    const { path } = change
    const before = this.node(path)
    assert(
      (before === undefined) === (change.type === 'create'),
      'a leader creates only missing znodes, and changes only existing ones',
    )
    const after = applyChange(before, change, this.stamp)
    this.#nodes.set(path, after)
    this.changes.push(change)
    const owner = ownerOf(before ?? after)
    if (owner === undefined || (before !== undefined && after !== undefined)) return
    const usage = withEphemeral(this.ephemeralUsageOf(owner), path, after === undefined ? -1 : 1)
    this.#ephemeralUsages ??= new Map()
    this.#ephemeralUsages.set(owner, usage)
  }
}
