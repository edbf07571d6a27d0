import type { TreeEvent } from '@lockstep/zab'
import type { Command } from 'commander'
import { endingSignal } from '@lockstep/cluster/signals'
import { printDiagnostic, printLine } from '../terminal/output.ts'
import { exit } from '../terminal/usage.ts'
import { withTree, type ZkOptions, zkCommand } from './connection.ts'

interface WatchOptions extends ZkOptions {
  readonly recursive?: boolean
}

/** Watches znodes. */
export function addWatch(zk: Command): void {
  zkCommand(
    zk,
    'watch <path>',
    'Prints the events of a znode and its children, until it is interrupted. With --json each event is one line.',
    'watch / --recursive',
  )
    .option('--recursive', 'include all descendants')
    .action(watch)
}

async function watch(path: string, options: WatchOptions): Promise<void> {
  const { recursive = false, json = false } = options
  const shutdownSignal = endingSignal()
  await withTree(options, async (tree) => {
    const show = (event: TreeEvent): void =>
      printLine(json ? JSON.stringify(event) : `${event.type} ${event.path}`)
    const outcome = await tree.watch(path, show, { recursive })
    if (outcome.type === 'ok') {
      printDiagnostic(`Watching ${path}.`)
      const over = new Promise<void>((resolve) => tree.ended.addEventListener('abort', resolve))
      await Promise.race([shutdownSignal, over])
      if (!tree.ended.aborted) return
      printDiagnostic('The session has ended, so there are no more events.')
      process.exitCode = exit.unexpected
    } else {
      printDiagnostic(`${outcome.text}.`)
      process.exitCode = exit.unexpected
    }
  })
}
