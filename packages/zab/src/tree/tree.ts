import { noZxid } from '../core/zxid.ts'
import { applyChange, type NodeChange, type Session, type Stamp } from './change.ts'
import { noEphemerals, withEphemeral } from './ephemerals.ts'
import { changeOf, type GuardedEvent } from './event.ts'
import { nameOf, parentOf, root } from './path.ts'
import { SortedSet } from './sorted-set.ts'
import { newNode, persistent, type SessionId, sizeOfNode, type Usage, type Znode } from './znode.ts'

/** The read access that a leader needs to validate operations. */
export interface TreeView {
  node(path: string): Znode | undefined
  session(id: SessionId): Session | undefined
  /** What the ephemeral nodes of a session add to the transaction that ends it. */
  ephemeralUsageOf(session: SessionId): Usage
  /** A node and all nodes below it, by path and in no order. */
  subtree(top: string): Iterable<readonly [string, Znode]>
}

const rootNode = newNode({ data: '', lifetime: persistent, czxid: noZxid, ctime: 0, acl: null })

const none: ReadonlySet<string> = new Set()

/**
 * One server's znodes and sessions. The indexes of children, ephemeral znodes, and container and TTL nodes
 * are derived from the znodes.
 */
export class Tree implements TreeView {
  readonly #nodes = new Map<string, Znode>()
  readonly #sessions = new Map<SessionId, Session>()
  /** The paths of the children, by the path of their parent. */
  readonly #children = new Map<string, SortedSet>()
  readonly #ephemerals = new Map<SessionId, { readonly paths: Set<string>; usage: Usage }>()
  /** The containers, and the nodes with a time to live. */
  readonly #reapable = new Set<string>()
  #bytes = 0

  constructor() {
    this.put(root, rootNode)
  }

  get nodes(): ReadonlyMap<string, Znode> {
    return this.#nodes
  }

  get sessions(): ReadonlyMap<SessionId, Session> {
    return this.#sessions
  }

  /** The approximate size of the znodes in a snapshot. */
  get bytes(): number {
    return this.#bytes
  }

  get reapable(): ReadonlySet<string> {
    return this.#reapable
  }

  node(path: string): Znode | undefined {
    return this.#nodes.get(path)
  }

  session(id: SessionId): Session | undefined {
    return this.#sessions.get(id)
  }

  ephemeralsOf(session: SessionId): ReadonlySet<string> {
    return this.#ephemerals.get(session)?.paths ?? none
  }

  ephemeralUsageOf(session: SessionId): Usage {
    return this.#ephemerals.get(session)?.usage ?? noEphemerals
  }

  /** The names of the children of a node, sorted: all, or those after a name. */
  *childrenOf(path: string, after = ''): Iterable<string> {
    const start = `${path === root ? '' : path}/${after}`
    for (const child of this.#children.get(path)?.after(start) ?? none) yield nameOf(child)
  }

  *subtree(top: string): Iterable<readonly [string, Znode]> {
    const paths = [top]
    for (const path of paths) {
      const node = this.#nodes.get(path)
      if (node !== undefined) yield [path, node]
      for (const child of this.#children.get(path)?.after('') ?? none) paths.push(child)
    }
  }

  /** Applies a change of a transaction. Returns its watch event, if any. */
  redo(change: NodeChange, stamp: Stamp): GuardedEvent | undefined {
    const { path } = change
    const before = this.#nodes.get(path)
    const after = applyChange(before, change, stamp)
    if (after === undefined) this.#delete(path)
    else this.#replace(path, before, after)
    const type = changeOf(before, after)
    return type && { event: { type, path, zxid: stamp.zxid }, acl: (after ?? before)?.acl ?? null }
  }

  put(path: string, node: Znode): void {
    this.#replace(path, this.#nodes.get(path), node)
  }

  #replace(path: string, before: Znode | undefined, node: Znode): void {
    this.#nodes.set(path, node)
    this.#bytes += sizeOfNode(path, node) - (before === undefined ? 0 : sizeOfNode(path, before))
    if (before?.lifetime === node.lifetime) return
    if (before !== undefined) this.#unindex(path, before)
    if (path !== root) this.#addToParent(path)
    const { lifetime } = node
    if (lifetime.type === 'ephemeral') this.#trackEphemeral(lifetime.session, path, 1)
    else if (lifetime.type !== 'persistent') this.#reapable.add(path)
  }

  putSession(id: SessionId, session: Session | null): void {
    if (session === null) this.#sessions.delete(id)
    else this.#sessions.set(id, session)
  }

  #delete(path: string): void {
    const node = this.#nodes.get(path)
    if (node === undefined) return
    this.#unindex(path, node)
    this.#nodes.delete(path)
    this.#bytes -= sizeOfNode(path, node)
    const siblings = this.#children.get(parentOf(path))
    siblings?.delete(path)
    if (siblings?.isEmpty === true) this.#children.delete(parentOf(path))
  }
  #addToParent(path: string): void {
    const parent = parentOf(path)
    const siblings = this.#children.get(parent) ?? new SortedSet()
    siblings.add(path)
    this.#children.set(parent, siblings)
  }

  /** Removes a znode from the index of ephemeral or reapable nodes. */
  #unindex(path: string, { lifetime }: Znode): void {
    if (lifetime.type === 'ephemeral') this.#trackEphemeral(lifetime.session, path, -1)
    else this.#reapable.delete(path)
  }

  /** A session gains or loses an ephemeral node. */
  #trackEphemeral(session: SessionId, path: string, change: 1 | -1): void {
    const owned = this.#ephemerals.get(session) ?? { paths: new Set(), usage: noEphemerals }
    owned.usage = withEphemeral(owned.usage, path, change)
    if (change === 1) owned.paths.add(path)
    else owned.paths.delete(path)
    if (owned.paths.size > 0) this.#ephemerals.set(session, owned)
    else this.#ephemerals.delete(session)
  }
}
