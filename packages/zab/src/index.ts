export {
  type Outcome,
  type ZabCallOptions,
  ZabClient,
  type ZabClientOptions,
} from './core/client.ts'
export { type ZabConfig, type ZabOptions, zabDefaults } from './core/config.ts'
export type { Machine } from './core/machine-adapter.ts'
export { broadcast, type ZabNode } from './core/node.ts'
export type { NodeContext } from './core/node-context.ts'
export { type EnsembleRefounding, refoundEnsemble } from './core/disaster-recovery.ts'
export type { Now, Primary, Restoring, StateMachine } from './core/state-machine.ts'
export type { ZabView } from './core/view.ts'
export { ZabError, type ZabErrorCode } from './core/zab-error.ts'
export { compareZxids, type Zxid, zxidHex, zxidText } from './core/zxid.ts'
export { waitAtBarrier } from './recipes/barrier.ts'
export { type Leadership, lead } from './recipes/election.ts'
export { Group, type GroupMember } from './recipes/group.ts'
export { Queue } from './recipes/queue.ts'
export { acrossSessions } from './recipes/sessions.ts'
export {
  type Acl,
  type AclEntry,
  allPermissions,
  digestOf,
  openAcl,
  type Permission,
} from './tree/acl.ts'
export { type NodeAcl, type NodeContent, TreeClient } from './tree/client/client.ts'
export type { Listener } from './tree/client/listeners.ts'
export type {
  ConnectionState,
  CreateOptions,
  PageOptions,
  TreeCallOptions,
  TreeClientOptions,
  WatchOptions,
} from './tree/client/options.ts'
export { orThrow, TreeError, type TreeFailure, type TreeOutcome } from './tree/client/outcome.ts'
export type { ChildrenPage } from './tree/client/pages.ts'
export type { TreeConfig } from './tree/config.ts'
export type { Encoding } from './tree/data.ts'
export type { TreeEvent } from './tree/event.ts'
export type { Mode, Write, Written } from './tree/operation.ts'
export { type TreeItem, treeItemsOf, TreeSeed, type TreeSeedOptions } from './tree/seed.ts'
export { treeServer, type TreeOptions } from './tree/server.ts'
export { treeShapes } from './tree/shapes.ts'
export type { Quota, QuotaLimits, SessionId, Stat } from './tree/znode.ts'
