import type { Milliseconds } from '@lockstep/process'
import { type Zxid, zxidText } from '../core/zxid.ts'
import type { Tree } from './tree.ts'

/** A childless TTL node: since when it has been idle, and its last write. */
interface IdleNode {
  readonly since: Milliseconds
  readonly written: string
}

/**
 * Finds empty containers and expired TTL nodes.
 *
 * The time to live is measured by the leader itself, and not by the timestamps of the node: a wall clock that
 * was wrong for a moment must not delete data. So a new leader restarts every TTL.
 */
export class Reaper {
  readonly #everyMs: Milliseconds
  #checkedAt: Milliseconds
  #idle = new Map<string, IdleNode>()

  constructor(everyMs: Milliseconds, now: Milliseconds) {
    this.#everyMs = everyMs
    this.#checkedAt = now
  }

  /** The paths whose time is up. */
  reapable(tree: Tree, now: Milliseconds): readonly string[] {
    if (now - this.#checkedAt < this.#everyMs) return []
    this.#checkedAt = now
    const before = this.#idle
    this.#idle = new Map()
    return [...tree.reapable].filter((path) => {
      const node = tree.node(path)
      if (node === undefined || node.children > 0) return false
      const { lifetime } = node
      // A new container waits for its first child.
      if (lifetime.type !== 'ttl') return node.created > 0
      const written = lastOf(node.mzxid, node.pzxid)
      const known = before.get(path)
      const since = known?.written === written ? known.since : now
      this.#idle.set(path, { since, written })
      return now - since > lifetime.ms
    })
  }
}

function lastOf(mzxid: Zxid, pzxid: Zxid): string {
  return `${zxidText(mzxid)} ${zxidText(pzxid)}`
}
