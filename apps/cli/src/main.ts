/**
 * The `lockstep` command. Each of its commands has a file in this folder.
 *
 * Exit codes: 0 if the verdict is the expected one, 1 if it is not, 2 for a wrong call, 3 for a
 * compare-and-swap that wrote nothing, and 75 for a lock that could not be held.
 */
import { isSource } from '@lockstep/playground/node'
import { Command, CommanderError } from 'commander'
import { endOnBrokenPipe, note } from './terminal/output.ts'
import { exit, misuseOf } from './terminal/usage.ts'

/**
 * Loads the function that adds each command. Only the called command is loaded, because loading
 * takes most of the start.
 */
const commands: Readonly<Record<string, () => Promise<(root: Command) => void>>> = {
  play: async () => (await import('./play.ts')).addPlay,
  list: async () => (await import('./list.ts')).addList,
  run: async () => (await import('./run.ts')).addRun,
  swarm: async () => (await import('./swarm.ts')).addSwarm,
  campaign: async () => (await import('./campaign/campaign.ts')).addCampaign,
  cluster: async () => (await import('./cluster.ts')).addCluster,
  node: async () => (await import('./node.ts')).addNode,
  kv: async () => (await import('./raft/kv.ts')).addKv,
  zk: async () => (await import('./zk/zk.ts')).addZk,
  id: async () => (await import('./idgen/id.ts')).addId,
  lock: async () => (await import('./lock/lock.ts')).addLock,
  tx: async () => (await import('./tx/tx.ts')).addTx,
  // The benches need all the packages that they compare with, so only a checkout has them.
  ...(isSource && { bench: async () => (await import('./bench.ts')).addBench }),
}

async function program(called: string | undefined): Promise<Command> {
  const root = new Command('lockstep')
    .description(
      'A workshop for distributed systems: watch real protocols, break them, judge them.',
    )
    .addHelpText('after', '\nExample:\n  lockstep play')
    // Options after a command belong to that command, even if its parent has one of the same name.
    .enablePositionalOptions()
    .exitOverride()
    .showHelpAfterError("Run the command with '--help' to see what it takes.")
    .configureOutput({
      outputError: (text, write) => write(text.replace(/^error: /, 'lockstep: ')),
    })
  const one =
    called === undefined || !Object.hasOwn(commands, called) ? undefined : commands[called]
  for (const load of one === undefined ? Object.values(commands) : [one]) (await load())(root)
  return root
}

async function main(): Promise<void> {
  endOnBrokenPipe()
  try {
    const root = await program(process.argv[2])
    await root.parseAsync()
  } catch (error) {
    process.exitCode = exitCodeOf(error)
  }
}

function exitCodeOf(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : exit.usage
  const misuse = misuseOf(error)
  note(`lockstep: ${misuse ?? (error instanceof Error ? error.message : String(error))}`)
  if (process.env['LOCKSTEP_DEBUG'] !== undefined) console.error(error)
  return misuse === undefined ? exit.unexpected : exit.usage
}

await main()
