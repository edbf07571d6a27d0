import { randomUUID } from 'node:crypto'
import { readSecret } from '@lockstep/cluster'
import { TreeClient, type TreeOutcome, treeShapes } from '@lockstep/zab'
import type { Command } from 'commander'
import { wholeNumber } from '../terminal/arguments.ts'
import { secretFileOption } from '../terminal/live-options.ts'
import { document, say } from '../terminal/output.ts'
import { type ClusterOptions, withCluster } from '../terminal/running-cluster.ts'
import { exit } from '../terminal/usage.ts'

/** The options that every command of `zk` takes. */
export interface ZkOptions extends ClusterOptions {
  readonly timeout: number
  readonly authFile?: string
  readonly json?: boolean
}

/** A command of `zk` with the options that all of them take. `example` shows how it is typed. */
export function zkCommand(zk: Command, usage: string, text: string, example: string): Command {
  return zk
    .command(usage)
    .description(text)
    .option('--cluster <directory>', 'the directory of the cluster', '.lockstep/zk')
    .option('--timeout <ms>', 'how long to keep retrying', wholeNumber(1, 600_000), 10_000)
    .addOption(secretFileOption())
    .option('--auth-file <file>', 'holds a line user:password for each identity in ACLs; chmod 600')
    .option('--json', 'print JSON')
    .addHelpText('after', `\nExample:\n  lockstep zk ${example}`)
}

/** Does some work in a session of its own, which ends with the work. */
export async function withTree<Value>(
  options: ZkOptions,
  work: (tree: TreeClient) => Promise<Value>,
): Promise<Value> {
  const credentials = (await readSecret(options.authFile))?.text.split(/\r?\n/) ?? []
  // Servers know a client by its name, so nobody may guess the name.
  const visitor = { lab: 'zk', name: `zk-${randomUUID()}`, shapes: treeShapes }
  return withCluster(options, visitor, async ({ port, file, signal }) => {
    const nodes = file.nodes.map(({ id }) => id)
    const tree = new TreeClient(port, {
      nodes,
      timeoutMs: options.timeout,
      secret: randomUUID(),
      credentials,
      signal,
    })
    try {
      return await work(tree)
    } finally {
      await tree.close()
    }
  })
}

/** Carries out one operation and prints its result, or why there is none. */
export async function operate<Value>(
  options: ZkOptions,
  operation: (tree: TreeClient) => Promise<TreeOutcome<Value>>,
  linesOf: (value: Value) => readonly string[],
): Promise<void> {
  const outcome = await withTree(options, operation)
  if (options.json === true) document(outcome)
  else if (outcome.type === 'ok') for (const line of linesOf(outcome.value)) say(line)
  else say(outcome.type === 'failed' ? `nothing was done: ${outcome.text}` : outcome.text)
  process.exitCode = outcome.type === 'ok' ? exit.expected : exit.unexpected
}
