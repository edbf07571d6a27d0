import { assert } from '@lockstep/process'
import { compareZxids, noZxid, type Zxid } from '../core/zxid.ts'
import type { Session } from './change.ts'
import type { Draft } from './draft.ts'
import { ownerOf } from './ephemerals.ts'
import { isWithin } from './path.ts'
import type { Tree, TreeView } from './tree.ts'
import type { SessionId, Usage, Znode } from './znode.ts'

/** The records that one outstanding change writes. */
interface WriteSet {
  readonly zxid: Zxid
  readonly nodes: readonly string[]
  readonly sessions: readonly SessionId[]
  /** The sessions that gain or lose ephemeral nodes. */
  readonly owners: readonly SessionId[]
}

/** A record that is not committed yet; `undefined` if it is deleted. */
interface Pending<Kept> {
  readonly zxid: Zxid
  readonly value: Kept | undefined
}

const noSessions: ReadonlyMap<SessionId, Session> = new Map()

/**
 * The tree as it will be once all changes of this leader are committed. ZooKeeper calls the difference to the
 * current tree the outstanding changes.
 */
export class OutstandingChanges implements TreeView {
  readonly #tree: Tree
  /** The oldest change first. */
  readonly #changes = new Set<WriteSet>()
  readonly #nodes = new Map<string, Pending<Znode>>()
  readonly #sessions = new Map<SessionId, Pending<Session>>()
  readonly #ephemeralUsages = new Map<SessionId, Pending<Usage>>()
  #last: Zxid = noZxid

  constructor(tree: Tree) {
    this.#tree = tree
  }

  node(path: string): Znode | undefined {
    const pending = this.#nodes.get(path)
    return pending === undefined ? this.#tree.node(path) : pending.value
  }

  session(id: SessionId): Session | undefined {
    const pending = this.#sessions.get(id)
    return pending === undefined ? this.#tree.session(id) : pending.value
  }

  *ephemeralsOf(session: SessionId): Iterable<string> {
    for (const path of this.#tree.ephemeralsOf(session)) if (!this.#nodes.has(path)) yield path
    for (const [path, { value }] of this.#nodes) if (ownerOf(value) === session) yield path
  }

  ephemeralUsageOf(session: SessionId): Usage {
    return this.#ephemeralUsages.get(session)?.value ?? this.#tree.ephemeralUsageOf(session)
  }

  *subtree(top: string): Iterable<readonly [string, Znode]> {
    for (const one of this.#tree.subtree(top)) if (!this.#nodes.has(one[0])) yield one
    for (const [path, { value }] of this.#nodes) {
      if (value !== undefined && isWithin(path, top)) yield [path, value]
    }
  }

  /** An upper bound on the resulting number of sessions. */
  get sessionsBound(): number {
    return this.#tree.sessions.size + this.#sessions.size
  }

  /** Adds a change that was just proposed. */
  add(
    zxid: Zxid,
    { nodes, ephemeralUsages }: Draft,
    sessions: ReadonlyMap<SessionId, Session | undefined> = noSessions,
  ): void {
    assert(compareZxids(zxid, this.#last) > 0, 'changes are proposed in the order of their zxids')
    this.#last = zxid
    for (const [path, value] of nodes) this.#nodes.set(path, { zxid, value })
    for (const [id, value] of sessions) this.#sessions.set(id, { zxid, value })
    const owners: SessionId[] = []
    for (const [id, value] of ephemeralUsages) {
      this.#ephemeralUsages.set(id, { zxid, value })
      owners.push(id)
    }
    this.#changes.add({ zxid, nodes: [...nodes.keys()], sessions: [...sessions.keys()], owners })
  }

  /** Forgets the changes up to `applied`, because the tree has them now. */
  settle(applied: Zxid): void {
    for (const change of this.#changes) {
      const { zxid, nodes, sessions, owners } = change
      if (compareZxids(zxid, applied) > 0) return
      this.#changes.delete(change)
      forget(this.#nodes, nodes, zxid)
      forget(this.#sessions, sessions, zxid)
      forget(this.#ephemeralUsages, owners, zxid)
    }
    assert(this.#nodes.size + this.#sessions.size === 0, 'every pending record has its change')
  }
}

/** Removes the records that no later change has replaced. */
function forget(pending: Map<string, Pending<unknown>>, keys: readonly string[], zxid: Zxid): void {
  for (const key of keys) if (pending.get(key)?.zxid === zxid) pending.delete(key)
}
