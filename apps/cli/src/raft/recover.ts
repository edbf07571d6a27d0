import { randomInt } from 'node:crypto'
import { access } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { isNodeName, keepOnly } from '@lockstep/cluster'
import { RecordLog } from '@lockstep/host/wal'
import type { RecoveredState } from '@lockstep/process'
import {
  membersOf,
  type Refounding,
  refound,
  type SavedSnapshot,
  type WalEntry,
} from '@lockstep/raft'
import type { Command } from 'commander'
import { say } from '../terminal/output.ts'
import { UsageError } from '../terminal/usage.ts'

interface RecoverOptions {
  readonly cluster: string
  readonly acceptLoss?: boolean
}

/** The way back after a majority of the disks is lost. */
export function addRecover(kv: Command): void {
  kv.command('recover <node>')
    .description(
      'Bootstraps a new cluster from one surviving disk, after a majority of the disks is lost. Stop the cluster first.',
    )
    .option('--cluster <directory>', 'the directory of the cluster', '.lockstep/raft')
    .option('--accept-loss', 'do it; without this option the command only says what the disk holds')
    .addHelpText('after', '\nExample:\n  lockstep kv recover n1 --accept-loss')
    .action(recover)
}

async function recover(id: string, options: RecoverOptions): Promise<void> {
  const cluster = resolve(options.cluster)
  const directory = join(cluster, id)
  const isThere =
    isNodeName(id) &&
    (await access(directory).then(
      () => true,
      () => false,
    ))
  if (!isThere) throw new UsageError(`There is no disk of ${id} in ${cluster}.`)
  const log = await RecordLog.open(directory, { bytesMax: Number.POSITIVE_INFINITY })
  try {
    const plan = planOf(log.saved, id)
    if (plan === undefined) throw new UsageError(`The disk of ${id} has no log of a store.`)
    const { last, lastTerm, configuration } = plan
    say(`The log of ${id} ends with entry ${last} of term ${lastTerm}.`)
    say(`Its cluster had the members ${membersOf(configuration).join(', ')}.`)
    if (options.acceptLoss !== true) {
      say(
        'If several disks are left, take the one with the highest term, and then the highest entry.',
      )
      say('Later writes are lost, also if they were acknowledged. Say --accept-loss to go on.')
      return
    }
    const aside = await keepOnly(cluster, id)
    for (const record of plan.records) await log.append(record)
    say(`${id} is the only member of a new cluster. Start the cluster, and add the other nodes.`)
    if (aside.length > 0)
      say(`The old disks are in ${aside.join(', ')}. No node may start from them.`)
  } finally {
    await log.close()
  }
}

/** A disk of another lab has other records, and no plan. */
function planOf(saved: RecoveredState<unknown, unknown>, id: string): Refounding | undefined {
  const isRecord = (entry: unknown): entry is WalEntry =>
    typeof entry === 'object' &&
    entry !== null &&
    'type' in entry &&
    (entry.type === 'vote' || entry.type === 'entry')
  if (!saved.entries.every(isRecord)) return undefined
  return refound(saved as RecoveredState<WalEntry, SavedSnapshot>, id, randomInt(1, 2 ** 32))
}
