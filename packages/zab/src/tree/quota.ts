/**
 * Quotas bound a node together with all nodes below it. As in ZooKeeper, no quota lies within another
 * one. So a write changes at most one usage, and the new usage is a part of the write's own transaction.
 */
import { lengthOf } from './data.ts'
import type { Draft } from './draft.ts'
import { parentOf, root } from './path.ts'
import type { Quota, Usage } from './znode.ts'

/** The quota that counts a path, and the node that has it. */
function quotaOver(
  draft: Draft,
  path: string,
): { readonly top: string; readonly quota: Quota } | undefined {
  for (let top = path; ; top = parentOf(top)) {
    const quota = draft.node(top)?.quota ?? null
    if (quota !== null) return { top, quota }
    if (top === root) return undefined
  }
}

/** Counts what a write adds or removes at a path. Returns false if the write grows beyond a quota. */
export function charge(draft: Draft, path: string, more: Usage): boolean {
  const found = more.nodes === 0 && more.bytes === 0 ? undefined : quotaOver(draft, path)
  if (found === undefined) return true
  const { top, quota } = found
  const nodes = quota.nodes + more.nodes
  const bytes = quota.bytes + more.bytes
  // A quota may be lower than its usage. Clients must then be able to clean up.
  if (more.nodes > 0 && nodes > (quota.nodesMax ?? nodes)) return false
  if (more.bytes > 0 && bytes > (quota.bytesMax ?? bytes)) return false
  draft.change({ type: 'usage', path: top, quota: { ...quota, nodes, bytes } })
  return true
}

/** Counts a subtree for a new quota; `undefined` if a node above it or in it has a quota. */
export function usageOf(draft: Draft, top: string): Usage | undefined {
  if (quotaOver(draft, top) !== undefined) return undefined
  let nodes = 0
  let bytes = 0
  for (const [, node] of draft.subtree(top)) {
    if (node.quota !== null) return undefined
    nodes++
    bytes += lengthOf(node)
  }
  return { nodes, bytes }
}
