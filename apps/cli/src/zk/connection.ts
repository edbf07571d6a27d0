import { randomUUID } from 'node:crypto'
import { readSecret } from '@lockstep/cluster'
import type { Port } from '@lockstep/process'
import { TreeClient, type TreeOutcome, treeShapes } from '@lockstep/zab'
import type { Command } from 'commander'
import { printJson, printLine } from '../terminal/output.ts'
import {
  type ClusterOptions,
  type RunningCluster,
  withCluster,
  withClusterOptions,
} from '../terminal/running-cluster.ts'
import { exit } from '../terminal/usage.ts'

/** The options that every command of `zk` takes. */
export interface ZkOptions extends ClusterOptions {
  readonly authFile?: string
  readonly json?: boolean
}

/** A command of `zk` that reaches an ensemble. `example` shows how it is typed. */
export function ensembleCommand(
  zk: Command,
  usage: string,
  text: string,
  example: string,
): Command {
  return withClusterOptions(zk.command(usage).description(text), 'zk')
    .option('--json', 'print JSON')
    .addHelpText('after', `\nExample:\n  lockstep zk ${example}`)
}

/** A command of `zk` that uses the tree, and to which ACLs apply. */
export function zkCommand(zk: Command, usage: string, text: string, example: string): Command {
  return ensembleCommand(zk, usage, text, example).option(
    '--auth-file <file>',
    'holds a line user:password for each identity in ACLs; chmod 600',
  )
}

/** Runs `work` in a new session, and closes it afterwards. */
export async function withTree<Value>(
  options: ZkOptions,
  work: (tree: TreeClient, cluster: RunningCluster, port: Port) => Promise<Value>,
): Promise<Value> {
  const credentials = (await readSecret(options.authFile))?.text.split(/(?:\r?\n)+/) ?? []
  const identity = { lab: 'zk', name: 'zk', shapes: treeShapes }
  return withCluster(options, identity, async ({ port, cluster, signal }) => {
    const tree = new TreeClient(port, {
      nodes: Object.keys(cluster.urls),
      timeoutMs: options.timeout,
      secret: randomUUID(),
      credentials,
      signal,
    })
    try {
      return await work(tree, cluster, port)
    } finally {
      await tree.close()
    }
  })
}

/** Executes one operation and prints its result or error. */
export async function operate<Value>(
  options: ZkOptions,
  operation: (tree: TreeClient) => Promise<TreeOutcome<Value>>,
  linesOf: (value: Value) => readonly string[],
): Promise<void> {
  const outcome = await withTree(options, operation)
  if (options.json === true) printJson(outcome)
  else if (outcome.type === 'ok') for (const line of linesOf(outcome.value)) printLine(line)
  else if (outcome.type === 'unknown' || outcome.isPartial === true) printLine(outcome.text)
  else printLine(`nothing was done: ${outcome.text}`)
  process.exitCode = outcome.type === 'ok' ? exit.expected : exit.unexpected
}
