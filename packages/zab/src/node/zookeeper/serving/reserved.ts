/** The znodes below `/zookeeper`, which ZooKeeper's clients expect in every tree. */
import { lengthOf } from '../../../tree/data.ts'
import type { Reserved, Write } from '../../../tree/operation.ts'
import type { Tree } from '../../../tree/tree.ts'
import type { QuotaLimits, Znode } from '../../../tree/znode.ts'

/** It stays empty. Curator would replace its connection string by the servers that it finds here. */
export const configPath = '/zookeeper/config'

const quotaPath = '/zookeeper/quota'

/** The first session of such a client creates them. So other trees stay as they are. */
export const reserved: readonly Reserved[] = [
  { path: '/zookeeper' },
  { path: configPath, acl: [{ scheme: 'world', id: 'anyone', permissions: ['read'] }] },
  { path: quotaPath },
]

/** The subtree that a znode below `/zookeeper/quota` is about, if the znode has this name. */
function subjectOf(path: string, name: 'zookeeper_stats' | 'zookeeper_limits'): string | undefined {
  if (!path.startsWith(`${quotaPath}/`) || !path.endsWith(`/${name}`)) return undefined
  return path.slice(quotaPath.length, -name.length - 1) || undefined
}

/** A znode as clients read it. The usage that `listquota` prints is counted when it is read. */
export function nodeAt(tree: Tree, path: string): Znode | undefined {
  const node = tree.node(path)
  const subject = subjectOf(path, 'zookeeper_stats')
  if (node === undefined || subject === undefined) return node
  let count = 0
  let bytes = 0
  for (const [, below] of tree.subtree(subject)) {
    count++
    bytes += lengthOf(below)
  }
  const { encoding: _, ...rest } = node
  return { ...rest, data: `count=${count},bytes=${bytes}` }
}

/** The hard limits in the data of a znode that `setquota` has written; `null` if it has none. */
function limitsIn(data: string): QuotaLimits | null {
  const limit = (name: string): number | null => {
    const found = new RegExp(`${name}HardLimit=(\\d{1,15})\\b`).exec(data)
    return found === null ? null : Number(found[1])
  }
  const limits = { nodesMax: limit('count'), bytesMax: limit('byte') }
  return limits.nodesMax === null && limits.bytesMax === null ? null : limits
}

/** Converts a write to the limits znode of `setquota` into a write of the tree's hard quota, if it is one. */
export function quotaWriteOf(tree: Tree, write: Write): Write | undefined {
  const path = subjectOf(write.path, 'zookeeper_limits')
  if (path === undefined || write.type === 'set-acl' || tree.node(path) === undefined)
    return undefined
  return { type: 'set-quota', path, limits: limitsIn('data' in write ? write.data : '') }
}

/** Every znode for which `setquota` keeps a hard limit. */
export function* hardLimitsOf(
  tree: Tree,
): Iterable<{ readonly path: string; readonly limits: QuotaLimits }> {
  for (const [name, { data }] of tree.subtree(quotaPath)) {
    const path = subjectOf(name, 'zookeeper_limits')
    const limits = path === undefined || tree.node(path) === undefined ? null : limitsIn(data)
    if (path !== undefined && limits !== null) yield { path, limits }
  }
}
