import { unreachable } from '@lockstep/process'
import { sizeOf } from '../core/size.ts'
import type { Now, Primary, Restoring, StateMachine } from '../core/state-machine.ts'
import { noZxid, type Zxid } from '../core/zxid.ts'
import { aclSeenBy, allows } from './acl.ts'
import { isRequested, type NodeChange, type Stamp, zxidStamp, type TreeChange } from './change.ts'
import { completeTreeConfig, type TreeConfig } from './config.ts'
import { withEncoding } from './data.ts'
import type { GuardedEvent } from './event.ts'
import { isTreeOperation } from './format.ts'
import type {
  DueOperation,
  Page,
  IdentifiedQuery,
  TreeResponse,
  TreeOperation,
  Written,
} from './operation.ts'
import { TreePrimary } from './primary.ts'
import { addPart, type Part, partsOf } from './snapshot.ts'
import { Tree } from './tree.ts'
import { type SessionId, statOf } from './znode.ts'

/** The result of applying a change: the response for its client, and the events for watchers. */
export interface Applied {
  readonly answer: TreeResponse
  readonly events: readonly GuardedEvent[]
}

/** The tree of ZooKeeper as a state machine for ZAB. */
export class TreeMachine
  implements StateMachine<TreeOperation | DueOperation, Applied, IdentifiedQuery, TreeChange>
{
  readonly isStrict = true
  /**
   * Called when the tree has the transaction that ends a session, and no later one.
   *
   * @internal
   */
  onSessionEnded: ((session: SessionId, zxid: Zxid) => void) | undefined
  readonly #config: TreeConfig
  #tree = new Tree()
  #zxid: Zxid = noZxid

  constructor(options: Partial<TreeConfig> = {}) {
    this.#config = completeTreeConfig(options)
  }

  get tree(): Tree {
    return this.#tree
  }

  get config(): TreeConfig {
    return this.#config
  }

  get bytes(): number {
    return this.#tree.bytes
  }

  lead(now: Now): Primary<TreeOperation | DueOperation, TreeChange> {
    return new TreePrimary(this.#tree, () => this.#zxid, this.#config, now)
  }

  apply(change: TreeChange, zxid: Zxid): Applied {
    this.#zxid = zxid
    const events: GuardedEvent[] = []
    return { answer: this.#applyChange(change, zxid, events), events }
  }

  query(reading: IdentifiedQuery): Applied {
    return { answer: this.#find(reading), events: [] }
  }

  isOperation(value: unknown): boolean {
    return isTreeOperation(value)
  }

  /** A session must neither expire nor fail to connect because others write much. */
  isUrgent({ type }: TreeOperation | DueOperation): boolean {
    return type === 'touch' || type === 'attach' || type === 'open'
  }

  /** ZooKeeper accepts requests of 1 MiB. They are larger here, with field names and Base64. */
  mayBeLarge(op: TreeOperation | DueOperation): boolean {
    return op.type === 'write' && op.who?.isOutside === true
  }

  snapshot(): readonly Part[] {
    return [...this.snapshotLazily()]
  }

  snapshotLazily(): Iterable<Part> {
    return partsOf(this.#tree)
  }

  restore(parts: readonly unknown[]): void {
    const restoring = this.restoreLazily()
    for (const part of parts) restoring.add(part)
    restoring.finish()
  }

  restoreLazily(): Restoring {
    const tree = new Tree()
    return {
      add: (part) => addPart(tree, part as Part, this.#tree),
      finish: () => void (this.#tree = tree),
    }
  }

  /** Returns the response for the client, and adds the events for watchers. */
  #applyChange(change: TreeChange, zxid: Zxid, events: GuardedEvent[]): TreeResponse {
    switch (change.type) {
      case 'write':
        return {
          type: 'written',
          results: this.#redo(change.nodes, { zxid, wall: change.wall }, events),
        }
      case 'session': {
        const { id, session, nodes } = change
        this.#tree.putSession(id, session)
        this.#redo(nodes, zxidStamp(zxid), events)
        if (session === null) {
          this.onSessionEnded?.(id, zxid)
          return { type: 'closed' }
        }
        const { connection, timeoutMs } = session
        return { type: 'session', session: id, connection, timeoutMs }
      }
      case 'reap':
        this.#redo(change.nodes, zxidStamp(zxid), events)
        return { type: 'closed' }
      case 'read':
        return this.#find(change)
      case 'refused':
        return change
      default:
        return unreachable(change)
    }
  }

  /** Applies changes. Returns the result of each one that the client requested. */
  #redo(changes: readonly NodeChange[], stamp: Stamp, events: GuardedEvent[]): readonly Written[] {
    const results: Written[] = []
    for (const change of changes) {
      const event = this.#tree.redo(change, stamp)
      if (event !== undefined) events.push(event)
      if (!isRequested(change)) continue
      const node = this.#tree.node(change.path)
      results.push({ path: change.path, stat: node === undefined ? null : statOf(node) })
    }
    return results
  }

  #find({ query: { type, path, page }, who }: IdentifiedQuery): TreeResponse {
    const node = this.#tree.node(path)
    if (type === 'exists') return { type: 'stat', stat: node === undefined ? null : statOf(node) }
    if (node === undefined) return { type: 'refused', code: 'no-node', write: 0 }
    const isAllowed =
      allows(node.acl, who, 'read') || (type === 'acl' && allows(node.acl, who, 'admin'))
    if (!isAllowed) return { type: 'refused', code: 'no-auth', write: 0 }
    if (type === 'quota') return { type, quota: node.quota }
    const stat = statOf(node)
    if (type === 'acl') return { type, acl: aclSeenBy(node.acl, who), stat }
    if (type === 'get')
      return withEncoding({ type: 'node', data: node.data, stat } as const, node.encoding)
    const { names, hasMore } = this.#list(path, page)
    if (page !== undefined) return { type, names, stat, hasMore }
    return hasMore ? { type: 'refused', code: 'too-large', write: 0 } : { type, names, stat }
  }

  /** The children that fit into a response. A page has at least one, so that its reader makes progress. */
  #list(path: string, page: Page | undefined): { names: readonly string[]; hasMore: boolean } {
    const names: string[] = []
    let left = this.#config.answerMax
    for (const name of this.#tree.childrenOf(path, page?.after)) {
      left -= sizeOf(name)
      const isFull = left < 0 && (page === undefined || names.length > 0)
      if (isFull || names.length === page?.limit) return { names, hasMore: true }
      names.push(name)
    }
    return { names, hasMore: false }
  }
}
