import { completeConfig, type ZabOptions } from '../core/config.ts'
import { ZabNode } from '../core/node.ts'
import type { NodeContext } from '../core/node-context.ts'
import { zab } from '../core/rules.ts'
import { completeTreeConfig, type TreeConfig } from './config.ts'
import { TreeMachine } from './machine.ts'
import { TreeProcessor } from './serving/processor.ts'

/** The settings of a server with a tree. */
export interface TreeOptions extends ZabOptions {
  readonly tree?: Partial<TreeConfig>
}

/**
 * Returns a factory of servers that replicate a znode tree, for the simulator or `startNode`. `TreeClient` is
 * their client.
 *
 * @throws {InvalidOptionError} if the settings are invalid.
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
      (serverContext) => new TreeProcessor(serverContext, settings),
    )
}
