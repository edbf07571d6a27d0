import type { Acl, Permission, QuotaLimits } from '../../src/index.ts'
import type { TreeResponse, TreeRefusal, Write } from '../../src/tree/operation.ts'

/** A node as a person would write it down. */
interface NaiveNode {
  data: string
  version: number
  /** The session that owns the node. */
  owner: string | null
  created: number
  acl?: Acl | undefined
  aversion?: number
  limits?: QuotaLimits | undefined
}

/** Each session has a user of its own. */
export const digestOfSession = (session: string): string => `user:${session.slice(-1).repeat(64)}`

const isBelow = (path: string, top: string): boolean =>
  `${path}/`.startsWith(top === '/' ? top : `${top}/`)

function may(session: string, { acl }: NaiveNode, permission: Permission): boolean {
  const own = acl?.filter(({ id }) => id === 'anyone' || id === digestOfSession(session))
  return own?.flatMap(({ permissions }) => permissions).includes(permission) ?? true
}

/** An ensemble as one copy without transactions: every operation happens at once, and nothing is ever redone. */
export class NaiveTree {
  nodes = new Map<string, NaiveNode>([['/', { data: '', version: 0, owner: null, created: 0 }]])

  copy(): NaiveTree {
    const copy = new NaiveTree()
    copy.nodes = structuredClone(this.nodes)
    return copy
  }

  childrenOf(path: string): readonly string[] {
    const start = path === '/' ? '/' : `${path}/`
    return [...this.nodes.keys()]
      .filter((other) => other !== '/' && other.startsWith(start))
      .map((other) => other.slice(start.length))
      .filter((name) => !name.includes('/'))
      .toSorted()
  }

  /** Carries out all writes or none. Returns the paths, or what was wrong and where. */
  write(
    session: string,
    writes: readonly Write[],
  ): readonly string[] | { readonly code: TreeRefusal; readonly write: number } {
    const before = structuredClone(this.nodes)
    const paths: string[] = []
    for (const [i, write] of writes.entries()) {
      const quotas = this.quotas()
      const done = this.#one(session, write)
      const isBeyond = [...this.quotas()].some(([top, now]) => {
        const { nodes, bytes } = quotas.get(top) ?? now
        return (
          now.nodes > Math.max(nodes, now.nodesMax ?? Infinity) ||
          now.bytes > Math.max(bytes, now.bytesMax ?? Infinity)
        )
      })
      const result = isBeyond ? 'quota-exceeded' : done
      if (!result.startsWith('/')) {
        this.nodes = before
        return { code: result as TreeRefusal, write: i }
      }
      paths.push(result)
    }
    return paths
  }

  /** Each quota, with a usage that is counted anew. */
  quotas() {
    const all = [...this.nodes]
    return new Map(
      all.flatMap(([top, { limits }]) => {
        if (limits === undefined) return []
        const texts = all.flatMap(([path, { data }]) => (isBelow(path, top) ? [data] : []))
        return [
          [
            top,
            { ...limits, nodes: texts.length, bytes: Buffer.byteLength(texts.join('')) },
          ] as const,
        ]
      }),
    )
  }

  end(session: string): void {
    for (const [path, { owner }] of this.nodes) if (owner === session) this.nodes.delete(path)
  }

  /** What a client may see of the tree. */
  seen(): readonly (readonly [string, string, number, readonly string[]])[] {
    return [...this.nodes]
      .map(([path, node]) => [path, node.data, node.version, this.childrenOf(path)] as const)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
  }

  #one(session: string, write: Write): string {
    const { path } = write
    const parent = this.nodes.get(path.slice(0, path.lastIndexOf('/')) || '/')
    const node = this.nodes.get(path)
    if (write.type === 'delete' && path === '/') return 'bad-arguments'
    const needs = {
      create: [parent, 'create'],
      delete: [parent, 'delete'],
      'set-quota': [parent, 'admin'],
      'set-acl': [node, 'admin'],
      set: [node, 'write'],
      check: [node, 'read'],
    } as const
    const [guard, permission] = needs[write.type]
    if (guard === undefined || parent === undefined) return 'no-node'
    if (!may(session, guard, permission)) return 'no-auth'
    if (write.type === 'create') {
      const name = write.sequential ? path + String(parent.created).padStart(10, '0') : path
      if (this.nodes.has(name)) return 'node-exists'
      if (parent.owner !== null) return 'no-children-for-ephemerals'
      parent.created++
      const owner = write.mode === 'ephemeral' ? session : null
      this.nodes.set(name, { data: write.data, version: 0, owner, created: 0, acl: write.acl })
      return name
    }
    if (node === undefined) return 'no-node'
    if (write.type === 'set-quota') {
      const isNested = [...this.quotas().keys()].some(
        (top) => isBelow(top, path) !== isBelow(path, top),
      )
      if (isNested && write.limits !== null) return 'nested-quota'
      node.limits = write.limits ?? undefined
      return path
    }
    const version = write.type === 'set-acl' ? (node.aversion ?? 0) : node.version
    if (write.version !== null && write.version !== version) return 'bad-version'
    if (write.type === 'set-acl') {
      node.acl = write.acl
      node.aversion = version + 1
    } else if (write.type === 'set') {
      node.data = write.data
      node.version++
    } else if (write.type === 'delete') {
      if (this.childrenOf(path).length > 0) return 'not-empty'
      this.nodes.delete(path)
    }
    return path
  }
}

/** The answer without the stats, to compare. */
export function briefly(answer: TreeResponse): ReturnType<NaiveTree['write']> | undefined {
  if (answer.type === 'written') return answer.results.map(({ path }) => path)
  return answer.type === 'refused' ? { code: answer.code, write: answer.write } : undefined
}
