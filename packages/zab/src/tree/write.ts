/**
 * What each write does to the tree, or why the leader refuses it. The order of the checks is that of
 * ZooKeeper's `PrepRequestProcessor`.
 */
import type { Milliseconds } from '@lockstep/process'
import { unreachable } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'
import type { Zxid } from '../core/zxid.ts'
import { allows, type Identity, type Permission, resolveAcl } from './acl.ts'
import type { Draft } from './draft.ts'
import type { Mode, TreeRefusal, Write } from './operation.ts'
import { numbered, parentOf, problemOfPath, root } from './path.ts'
import { charge, usageOf } from './quota.ts'
import type { Lifetime, SessionId, Znode } from './znode.ts'

/** Who writes, and when. */
export interface Occasion {
  readonly zxid: Zxid
  readonly wall: Milliseconds
  readonly session: SessionId
  readonly who: Identity
  readonly ephemeralsMax: number
}

/** The path of the written node, or the reason why nothing is written. */
export type WriteResult = { readonly path: string } | { readonly code: TreeRefusal }

/** Carries out one write in a draft. */
export function carryOut(draft: Draft, write: Write, occasion: Occasion): WriteResult {
  const isSequential = write.type === 'create' && write.sequential
  // The number may be the whole name.
  const path = isSequential ? numbered(write.path, 0) : write.path
  if (problemOfPath(path) !== undefined) return { code: 'bad-arguments' }
  switch (write.type) {
    case 'create':
      return create(draft, write, occasion)
    case 'delete':
      return remove(draft, write, occasion)
    case 'set':
      return set(draft, write, occasion)
    case 'set-acl':
      return setAcl(draft, write, occasion.who)
    case 'set-quota':
      return setQuota(draft, write, occasion.who)
    case 'check': {
      const node = versioned(guarded(draft, path, occasion.who, 'read'), write.version)
      return 'code' in node ? node : { path: write.path }
    }
    default:
      return unreachable(write)
  }
}

function create(
  draft: Draft,
  { path: asked, data, mode, sequential, acl: given }: Extract<Write, { type: 'create' }>,
  { zxid, wall, session, who, ephemeralsMax }: Occasion,
): WriteResult {
  const acl = given === undefined ? null : resolveAcl(given, who)
  if (acl === undefined) return { code: 'invalid-acl' }
  const parentPath = parentOf(asked)
  const parent = guarded(draft, parentPath, who, 'create')
  if ('code' in parent) return parent
  const path = sequential ? numbered(asked, parent.created) : asked
  if (draft.node(path) !== undefined) return { code: 'node-exists' }
  if (parent.lifetime.type === 'ephemeral') return { code: 'no-children-for-ephemerals' }
  if (mode === 'ephemeral' && draft.countEphemerals(session) >= ephemeralsMax) {
    return { code: 'too-many-ephemerals' }
  }
  if (!charge(draft, parentPath, { nodes: 1, bytes: textBytes(data) }))
    return { code: 'quota-exceeded' }
  const lifetime = lifetimeOf(mode, session)
  const { created, children } = parent
  draft.change(path, { data, lifetime, czxid: zxid, ctime: wall, acl })
  draft.change(parentPath, { created: created + 1, children: children + 1, pzxid: zxid })
  return { path }
}

function set(
  draft: Draft,
  write: Extract<Write, { type: 'set' }>,
  { zxid: mzxid, wall: mtime, who }: Occasion,
): WriteResult {
  const { path, data } = write
  const node = versioned(guarded(draft, path, who, 'write'), write.version)
  if ('code' in node) return node
  const bytes = textBytes(data) - textBytes(node.data)
  if (!charge(draft, path, { nodes: 0, bytes })) return { code: 'quota-exceeded' }
  draft.change(path, { data, mzxid, mtime, version: node.version + 1 })
  return { path }
}

function setAcl(
  draft: Draft,
  write: Extract<Write, { type: 'set-acl' }>,
  who: Identity,
): WriteResult {
  const { path, version } = write
  const acl = resolveAcl(write.acl, who)
  if (acl === undefined) return { code: 'invalid-acl' }
  const node = guarded(draft, path, who, 'admin')
  if ('code' in node) return node
  if (version !== null && version !== node.aversion) return { code: 'bad-version' }
  draft.change(path, { acl, aversion: node.aversion + 1 })
  return { path }
}

/** The administrators of the parent decide, so the owner of a subtree cannot lift its own quota. */
function setQuota(
  draft: Draft,
  { path, limits }: Extract<Write, { type: 'set-quota' }>,
  who: Identity,
): WriteResult {
  const node = childOfGuarded(draft, path, who, 'admin')
  if ('code' in node) return node
  if (limits === null) draft.change(path, { quota: null })
  else {
    const usage = node.quota ?? usageOf(draft, path)
    if (usage === undefined) return { code: 'nested-quota' }
    draft.change(path, { quota: { ...usage, ...limits } })
  }
  return { path }
}

function lifetimeOf(mode: Mode, session: SessionId): Lifetime {
  if (typeof mode === 'object') return { type: 'ttl', ms: mode.ttlMs }
  return mode === 'ephemeral' ? { type: mode, session } : { type: mode }
}

function remove(
  draft: Draft,
  write: Extract<Write, { type: 'delete' }>,
  { zxid, who }: Occasion,
): WriteResult {
  const { path } = write
  if (path === root) return { code: 'bad-arguments' }
  const node = versioned(childOfGuarded(draft, path, who, 'delete'), write.version)
  if ('code' in node) return node
  if (node.children > 0) return { code: 'not-empty' }
  removeFrom(draft, path, zxid)
  return { path }
}

/** Deletes a node without children. */
export function removeFrom(draft: Draft, path: string, zxid: Zxid): void {
  const parentPath = parentOf(path)
  const parent = draft.node(parentPath)
  charge(draft, parentPath, { nodes: -1, bytes: -textBytes(draft.node(path)?.data ?? '') })
  draft.change(path, null)
  if (parent !== undefined) {
    draft.change(parentPath, { children: parent.children - 1, pzxid: zxid })
  }
}

type Found = Znode | { readonly code: TreeRefusal }

/** The node, if its ACL gives the client a permission. */
function guarded(draft: Draft, path: string, who: Identity, permission: Permission): Found {
  const node = draft.node(path)
  if (node === undefined) return { code: 'no-node' }
  return allows(node.acl, who, permission) ? node : { code: 'no-auth' }
}

/** The node, if the ACL of its parent gives the client a permission. */
function childOfGuarded(draft: Draft, path: string, who: Identity, permission: Permission): Found {
  const parent = guarded(draft, parentOf(path), who, permission)
  return 'code' in parent ? parent : (draft.node(path) ?? { code: 'no-node' })
}

/** The node, if it has the version that the client expects. */
function versioned(node: Found, version: number | null): Found {
  return 'code' in node || version === null || version === node.version
    ? node
    : { code: 'bad-version' }
}
