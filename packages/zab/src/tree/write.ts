/**
 * Validates each write on the leader, and computes its changes. The order of the checks is that of
 * ZooKeeper's `PrepRequestProcessor`.
 */
import { unreachable } from '@lockstep/process'
import { eraOf } from '../core/disaster-recovery.ts'
import { allows, type Identity, type Permission, resolveAcl } from './acl.ts'
import { lengthOf, withEncoding } from './data.ts'
import type { Draft } from './draft.ts'
import { isWithinLimits, withEphemeral } from './ephemerals.ts'
import type { Mode, Reserved, TreeRefusal, Write } from './operation.ts'
import { parentOf, problemOfPath, root, sequentialPath } from './path.ts'
import { charge, usageOf } from './quota.ts'
import type { Lifetime, SessionId, Znode } from './znode.ts'

/** The author of a write. */
export interface Writer {
  readonly session: SessionId
  readonly who: Identity
  readonly ephemeralsMax: number
}

/** The reason why nothing is written; `undefined` if the draft has the write. */
export type WriteRefusal = TreeRefusal | undefined

export function applyWrite(draft: Draft, write: Write, writer: Writer): WriteRefusal {
  const isSequential = write.type === 'create' && write.sequential
  // The number may be the whole name.
  const path = isSequential ? sequentialPath(write.path, 0) : write.path
  const isPath = problemOfPath(path) === undefined
  // For its own clients, ZooKeeper looks at the parent before it looks at the name.
  const checksParentFirst =
    writer.who.isOutside === true && (write.type === 'create' || write.type === 'delete')
  if (!isPath && !checksParentFirst) return 'bad-arguments'
  switch (write.type) {
    case 'create':
      return create(draft, write, writer, isPath)
    case 'delete':
      return remove(draft, write, writer)
    case 'set':
      return set(draft, write, writer)
    case 'set-acl':
      return setAcl(draft, write, writer.who)
    case 'set-quota':
      return setQuota(draft, write, writer.who)
    case 'check': {
      const node = checkVersion(checkAcl(draft, path, writer.who, 'read'), write.version)
      if ('code' in node) return node.code
      draft.change({ type: 'check', path })
      return undefined
    }
    default:
      return unreachable(write)
  }
}

function create(
  draft: Draft,
  write: Extract<Write, { type: 'create' }>,
  { session, who, ephemeralsMax }: Writer,
  isPath: boolean,
): WriteRefusal {
  const { path: requested, data, mode, sequential, acl: given } = write
  const acl = given === undefined ? null : resolveAcl(given, who)
  if (acl === undefined) return 'invalid-acl'
  const parentPath = parentOf(requested)
  const parent = checkAcl(draft, parentPath, who, 'create')
  if ('code' in parent) return parent.code
  if (!isPath) return 'bad-arguments'
  const path = sequential ? sequentialPath(requested, nextNumberOf(parent, draft)) : requested
  if (draft.node(path) !== undefined) return 'node-exists'
  if (parent.lifetime.type === 'ephemeral') return 'no-children-for-ephemerals'
  if (
    mode === 'ephemeral' &&
    !isWithinLimits(withEphemeral(draft.ephemeralUsageOf(session), path, 1), ephemeralsMax)
  ) {
    return 'too-many-ephemerals'
  }
  if (!charge(draft, parentPath, { nodes: 1, bytes: lengthOf(write) })) return 'quota-exceeded'
  const creation = withEncoding({ type: 'create', path, data } as const, write.encoding)
  const withLifetime =
    mode === 'persistent' ? creation : { ...creation, lifetime: lifetimeOf(mode, session) }
  draft.change(acl === null ? withLifetime : { ...withLifetime, acl })
  const { created, children } = parent
  draft.change({ type: 'children', path: parentPath, created: created + 1, children: children + 1 })
  return undefined
}

/** The numbers that a parent skips at a recovery or restore. All eras together stay within Java's `int`. */
const numbersPerEra = 10_000_000

/** The number of the next sequential child. It skips those that lost transactions may have issued. */
function nextNumberOf({ created, czxid }: Znode, { stamp }: Draft): number {
  return created + numbersPerEra * (eraOf(stamp.zxid.epoch) - eraOf(czxid.epoch))
}

/** Creates a reserved znode if it is missing. It takes no number from its sequential siblings. */
export function reserve(draft: Draft, { path, acl }: Reserved): void {
  const parentPath = parentOf(path)
  const parent = draft.node(parentPath)
  if (parent === undefined || parent.lifetime.type === 'ephemeral') return
  if (draft.node(path) !== undefined || !charge(draft, parentPath, { nodes: 1, bytes: 0 })) return
  draft.change({ type: 'create', path, data: '', ...(acl && { acl }) })
  const { created, children } = parent
  draft.change({ type: 'children', path: parentPath, created, children: children + 1 })
}

function set(draft: Draft, write: Extract<Write, { type: 'set' }>, { who }: Writer): WriteRefusal {
  const { path, data } = write
  const node = checkVersion(checkAcl(draft, path, who, 'write'), write.version)
  if ('code' in node) return node.code
  const bytes = lengthOf(write) - lengthOf(node)
  if (!charge(draft, path, { nodes: 0, bytes })) return 'quota-exceeded'
  const change = { type: 'set', path, data, version: node.version + 1 } as const
  draft.change(withEncoding(change, write.encoding))
  return undefined
}

function setAcl(
  draft: Draft,
  write: Extract<Write, { type: 'set-acl' }>,
  who: Identity,
): WriteRefusal {
  const { path, version } = write
  const acl = resolveAcl(write.acl, who)
  if (acl === undefined) return 'invalid-acl'
  const node = checkAcl(draft, path, who, 'admin')
  if ('code' in node) return node.code
  if (version !== null && version !== node.aversion) return 'bad-version'
  draft.change({ type: 'set-acl', path, acl, aversion: node.aversion + 1 })
  return undefined
}

/** The administrators of the parent decide, so the owner of a subtree cannot lift its own quota. */
function setQuota(
  draft: Draft,
  { path, limits }: Extract<Write, { type: 'set-quota' }>,
  who: Identity,
): WriteRefusal {
  const node = checkParentAcl(draft, path, who, 'admin')
  if ('code' in node) return node.code
  if (limits === null) draft.change({ type: 'set-quota', path, quota: null })
  else {
    const usage = node.quota ?? usageOf(draft, path)
    if (usage === undefined) return 'nested-quota'
    draft.change({ type: 'set-quota', path, quota: { ...usage, ...limits } })
  }
  return undefined
}

function lifetimeOf(mode: Mode, session: SessionId): Lifetime {
  if (typeof mode === 'object') return { type: 'ttl', ms: mode.ttlMs }
  return mode === 'ephemeral' ? { type: mode, session } : { type: mode }
}

function remove(
  draft: Draft,
  write: Extract<Write, { type: 'delete' }>,
  { who }: Writer,
): WriteRefusal {
  const { path } = write
  if (path === root) return 'bad-arguments'
  const node = checkVersion(checkParentAcl(draft, path, who, 'delete'), write.version)
  if ('code' in node) return node.code
  if (node.children > 0) return 'not-empty'
  removeFrom(draft, path)
  return undefined
}

/** Deletes a node without children. */
export function removeFrom(draft: Draft, path: string): void {
  const parentPath = parentOf(path)
  const parent = draft.node(parentPath)
  charge(draft, parentPath, { nodes: -1, bytes: -lengthOf(draft.node(path) ?? { data: '' }) })
  draft.change({ type: 'delete', path })
  if (parent === undefined) return
  const { created, children } = parent
  draft.change({ type: 'children', path: parentPath, created, children: children - 1 })
}

type Lookup = Znode | { readonly code: TreeRefusal }

/** The node, if its ACL gives the client a permission. */
function checkAcl(draft: Draft, path: string, who: Identity, permission: Permission): Lookup {
  const node = draft.node(path)
  if (node === undefined) return { code: 'no-node' }
  return allows(node.acl, who, permission) ? node : { code: 'no-auth' }
}

/** The node, if the ACL of its parent gives the client a permission. */
function checkParentAcl(draft: Draft, path: string, who: Identity, permission: Permission): Lookup {
  const parent = checkAcl(draft, parentOf(path), who, permission)
  return 'code' in parent ? parent : (draft.node(path) ?? { code: 'no-node' })
}

/** The node, if it has the version that the client expects. */
function checkVersion(node: Lookup, version: number | null): Lookup {
  return 'code' in node || version === null || version === node.version
    ? node
    : { code: 'bad-version' }
}
