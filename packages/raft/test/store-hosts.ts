import type { NodeId } from '@lockstep/process'
import type { WalEntry } from '../src/index.ts'
import type { Rules } from '../src/core/rules.ts'
import { completeStoreConfig, type StoreOptions } from '../src/store/config.ts'
import { type StoreContext, StoreNode } from '../src/store/node.ts'
import { Cluster, type ClusterOptions, Host, type HostOptions } from '../src/core/testing/index.ts'

export type StoreHostOptions = HostOptions<StoreNode>

/** Builds nodes of the store that decide by these rules. */
export function storeWith(
  options: StoreOptions,
  rules: Rules,
): (context: StoreContext) => StoreNode {
  return (context) => new StoreNode(context, completeStoreConfig(options), rules)
}

/** A node of the store in the hand of a test. */
export class StoreHost extends Host<StoreNode> {
  constructor(id: NodeId, nodes: readonly NodeId[], options: StoreHostOptions = {}) {
    super(id, nodes, { build: storeWith, ...options })
  }
}

/** A cluster whose nodes replicate the store. */
export class StoreCluster extends Cluster<StoreNode> {
  constructor(disks: readonly (readonly WalEntry[])[], options: ClusterOptions<StoreNode> = {}) {
    super(disks, { build: storeWith, ...options })
  }
}
