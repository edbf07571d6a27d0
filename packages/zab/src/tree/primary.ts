import { type Milliseconds, unreachable } from '@lockstep/process'
import type { Now, Primary } from '../core/state-machine.ts'
import { type Zxid, zxidText } from '../core/zxid.ts'
import type { Identity } from './acl.ts'
import { type Session, zxidStamp, type TreeChange } from './change.ts'
import type { TreeConfig } from './config.ts'
import { Draft } from './draft.ts'
import type { DueOperation, Reserved, TreeOperation, TreeRefusal, Write } from './operation.ts'
import { OutstandingChanges } from './outstanding.ts'
import { Reaper } from './reaper.ts'
import { SessionTracker } from './session-tracker.ts'
import type { Tree } from './tree.ts'
import { applyWrite, removeFrom, reserve } from './write.ts'
import type { SessionId } from './znode.ts'

type SessionOperation = Extract<TreeOperation, { readonly connection: string }>

const refused = (code: TreeRefusal, write = 0): TreeChange => ({ type: 'refused', code, write })

const leader: Identity = { digests: [], address: null, isSuper: true }

/** The session clock. It excludes the leader's own pauses, which must not expire sessions. */
const sessionTime = ({ elapsed, stalledMs = 0 }: Now): Milliseconds => elapsed - stalledMs

/** The leader's side of the tree: it validates operations, and expires sessions. */
export class TreePrimary implements Primary<TreeOperation | DueOperation, TreeChange> {
  readonly #tree: Tree
  readonly #config: TreeConfig
  /** The last transaction that the tree has. */
  readonly #applied: () => Zxid
  readonly #outstanding: OutstandingChanges
  readonly #sessionTracker: SessionTracker
  readonly #reaper: Reaper

  constructor(tree: Tree, applied: () => Zxid, config: TreeConfig, now: Now) {
    this.#tree = tree
    this.#config = config
    this.#applied = applied
    this.#outstanding = new OutstandingChanges(tree)
    this.#sessionTracker = new SessionTracker(tree.sessions.keys(), sessionTime(now))
    this.#reaper = new Reaper(config.reapEveryMs, now.elapsed)
  }

  prepare(op: TreeOperation | DueOperation, zxid: Zxid, now: Now): TreeChange | undefined {
    this.#outstanding.settle(this.#applied())
    switch (op.type) {
      case 'touch':
        for (const id of op.sessions) this.#sessionTracker.touch(id, sessionTime(now))
        return undefined
      case 'sync':
        return undefined
      case 'open':
        return this.#open(op, zxid, now)
      case 'attach':
        return this.#attach(op, zxid, now)
      case 'expire':
        return this.#outstanding.session(op.session) && this.#end(op.session, zxid)
      case 'reap':
        return this.#reap(op.path, zxid)
      case 'limit':
        return this.#limit(op, zxid, now)
      case 'close':
      case 'write':
      case 'read':
        return this.#serve(op, zxid, now)
      default:
        return unreachable(op)
    }
  }

  /** The expired sessions, empty containers and expired TTL nodes. */
  due(now: Now): readonly DueOperation[] {
    const expired = this.#sessionTracker.expired(
      sessionTime(now),
      (id) => this.#outstanding.session(id)?.timeoutMs,
    )
    const reapable = this.#reaper.reapable(this.#tree, now.elapsed)
    return [
      ...expired.map((session) => ({ type: 'expire', session }) as const),
      ...reapable.map((path) => ({ type: 'reap', path }) as const),
    ]
  }

  // Sessions

  #open(op: Extract<TreeOperation, { type: 'open' }>, zxid: Zxid, now: Now): TreeChange {
    const { sessionsMax } = this.#config
    if (this.#outstanding.sessionsBound >= sessionsMax) return refused('too-many-sessions')
    const timeoutMs = this.#negotiateTimeout(op.timeoutMs)
    const id = zxidText(zxid)
    this.#sessionTracker.touch(id, sessionTime(now))
    const session = { timeoutMs, secret: op.secret, connection: id, who: op.who }
    return this.#session(id, session, zxid, op.reserved)
  }

  #attach(op: Extract<TreeOperation, { type: 'attach' }>, zxid: Zxid, now: Now): TreeChange {
    const session = this.#outstanding.session(op.session)
    if (session === undefined || session.secret !== op.secret) return refused('session-expired')
    this.#sessionTracker.touch(op.session, sessionTime(now))
    const timeoutMs =
      op.timeoutMs === undefined ? session.timeoutMs : this.#negotiateTimeout(op.timeoutMs)
    const moved = { ...session, timeoutMs, connection: zxidText(zxid), who: op.who }
    return this.#session(op.session, moved, zxid)
  }

  #negotiateTimeout(timeoutMs: Milliseconds): Milliseconds {
    const { sessionMinMs, sessionMaxMs } = this.#config
    return Math.min(sessionMaxMs, Math.max(sessionMinMs, timeoutMs))
  }

  #session(
    id: SessionId,
    session: Session,
    zxid: Zxid,
    reserved: readonly Reserved[] = [],
  ): TreeChange {
    const draft = new Draft(this.#outstanding, zxidStamp(zxid))
    for (const one of reserved) reserve(draft, one)
    this.#outstanding.add(zxid, draft, new Map([[id, session]]))
    return { type: 'session', id, session, nodes: draft.changes }
  }

  /** Ends a session, and deletes its ephemeral nodes. */
  #end(id: SessionId, zxid: Zxid): TreeChange {
    const draft = new Draft(this.#outstanding, zxidStamp(zxid))
    for (const path of this.#outstanding.ephemeralsOf(id)) removeFrom(draft, path)
    this.#sessionTracker.forget(id)
    this.#outstanding.add(zxid, draft, new Map([[id, undefined]]))
    return { type: 'session', id, session: null, nodes: draft.changes }
  }

  #serve(op: SessionOperation, zxid: Zxid, now: Now): TreeChange {
    const session = this.#outstanding.session(op.session)
    if (session === undefined) return refused('session-expired')
    // A client that moved may have left requests in flight. They must not overtake its later ones.
    if (session.connection !== op.connection) return refused('session-moved')
    this.#sessionTracker.touch(op.session, sessionTime(now))
    if (op.type === 'close') return this.#end(op.session, zxid)
    const { who } = session
    return op.type === 'read'
      ? { type: 'read', query: op.query, who }
      : this.#write(op, op.who ?? who, zxid, now)
  }

  // Nodes

  #write(
    { writes, session }: { readonly writes: readonly Write[]; readonly session: SessionId },
    who: Identity,
    zxid: Zxid,
    { wall }: Now,
  ): TreeChange {
    const draft = new Draft(this.#outstanding, { zxid, wall })
    const writer = { session, who, ephemeralsMax: this.#config.ephemeralsMax }
    for (const [i, write] of writes.entries()) {
      const code = applyWrite(draft, write, writer)
      if (code !== undefined) return refused(code, i)
    }
    this.#outstanding.add(zxid, draft)
    return { type: 'write', wall, nodes: draft.changes }
  }

  #limit(
    { path, limits }: Extract<DueOperation, { type: 'limit' }>,
    zxid: Zxid,
    now: Now,
  ): TreeChange {
    const writes = [{ type: 'set-quota', path, limits }] as const
    return this.#write({ writes, session: '' }, leader, zxid, now)
  }

  /** Deletes a container or a node with a time to live, unless a change of it is outstanding. */
  #reap(path: string, zxid: Zxid): TreeChange | undefined {
    const node = this.#outstanding.node(path)
    if (node === undefined || node.children > 0 || node !== this.#tree.node(path)) return undefined
    const draft = new Draft(this.#outstanding, zxidStamp(zxid))
    removeFrom(draft, path)
    this.#outstanding.add(zxid, draft)
    return { type: 'reap', nodes: draft.changes }
  }
}
