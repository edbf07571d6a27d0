import { completeConfig, type ZabOptions } from '../core/config.ts'
import { ZabNode } from '../core/node.ts'
import type { NodeContext } from '../core/node-context.ts'
import { zab } from '../core/rules.ts'
import { completeTreeConfig, type TreeConfig } from './config.ts'
import { TreeMachine } from './machine.ts'
import { TreeFront } from './serving/front.ts'

/** The settings of a server with a tree. */
export interface TreeOptions extends ZabOptions {
  readonly tree?: Partial<TreeConfig>
}

/**
 * Makes servers that share a tree of nodes, as ZooKeeper does. The simulator and `startNode` run what
 * this returns. `TreeClient` is their client.
 *
 * @throws {InvalidOptionError} when the settings cannot work.
 */
export function treeServer({
  tree = {},
  ...options
}: TreeOptions): (context: NodeContext) => ZabNode {
  const config = completeConfig(options)
  const settings = completeTreeConfig(tree)
  return (context) =>
    new ZabNode(
      context,
      config,
      zab,
      new TreeMachine(tree),
      (stage) => new TreeFront(stage, settings),
    )
}
