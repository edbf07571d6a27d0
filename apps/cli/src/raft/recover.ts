import { randomInt } from 'node:crypto'
import { keepOnly } from '@lockstep/cluster'
import { RecordLog } from '@lockstep/host/wal'
import type { Milliseconds, RecoveredState } from '@lockstep/process'
import { entriesOf } from '@lockstep/process/internal'
import {
  leapTimeBeyond,
  membersOf,
  type Refounding,
  refound,
  type SavedSnapshot,
  type WalEntry,
} from '@lockstep/raft'
import type { Command } from 'commander'
import { integerBetween } from '../terminal/arguments.ts'
import { printLine } from '../terminal/output.ts'
import {
  type RecoverOptions,
  survivingDisk,
  withRecoverOptions,
} from '../terminal/surviving-disk.ts'
import { UsageError } from '../terminal/usage.ts'

/** Disaster recovery after a majority of the disks is lost. */
export function addRecover(kv: Command): void {
  withRecoverOptions(kv.command('recover <node>'), 'raft')
    .description(
      'Bootstraps a new cluster from one surviving disk, after a majority of the disks is lost. Stop the cluster first.',
    )
    .option(
      '--after <revision>',
      'the highest revision that clients have seen, if the cluster was restored or recovered since this state',
      integerBetween(1, 2 ** 50),
    )
    .addHelpText('after', '\nExample:\n  lockstep kv recover n1 --accept-loss')
    .action(recover)
}

async function recover(
  id: string,
  options: RecoverOptions & { readonly after?: number },
): Promise<void> {
  const { directory, cluster } = await survivingDisk(id, options)
  const log = await RecordLog.open(directory, { bytesMax: Number.POSITIVE_INFINITY })
  try {
    const { after } = options
    const wallMs = after === undefined ? Date.now() : leapTimeBeyond(after, Date.now())
    const plan = planOf(log.saved, id, wallMs)
    if (plan === undefined) throw new UsageError(`The disk of ${id} has no log of a store.`)
    const { last, lastTerm, configuration, catchingUpTo } = plan
    printLine(`The log of ${id} ends with entry ${last} of term ${lastTerm}.`)
    printLine(`Its cluster had the members ${membersOf(configuration).join(', ')}.`)
    if (catchingUpTo !== undefined) {
      printLine(
        `This disk was replaced, and was still catching up: it lacks the entries from ${last + 1} to at least ${catchingUpTo}. Prefer another disk or a backup.`,
      )
    }
    if (options.acceptLoss !== true) {
      printLine(
        'If several disks are left, take the one with the highest term, and then the highest entry.',
      )
      printLine(
        'Later writes are lost, even if they were acknowledged. Pass --accept-loss to proceed.',
      )
      return
    }
    const aside = cluster === undefined ? [] : await keepOnly(cluster, id)
    // The appends of one turn are one write, which a crash keeps or drops as a whole.
    await Promise.all(plan.records.map((record) => log.append(record)))
    printLine('Revisions leap ahead, so that watchers of the old cluster read the keys again.')
    if (after === undefined)
      printLine(
        'If this state was recovered or restored before, recover again with --after and the last revision of that cluster.',
      )
    printLine(
      `${id} is the only member of a new cluster. Start the cluster, and add the other nodes.`,
    )
    if (cluster === undefined)
      printLine('They need empty disks, and --no-bootstrap or --join. No old disk may start again.')
    if (aside.length > 0)
      printLine(`The old disks are in ${aside.join(', ')}. No node may start from them.`)
  } finally {
    await log.close()
  }
}

/** A disk of another lab has other records, and no plan. */
function planOf(
  saved: RecoveredState<unknown, unknown>,
  id: string,
  wallMs: Milliseconds,
): Refounding | undefined {
  const isRecord = (entry: unknown): entry is WalEntry =>
    typeof entry === 'object' &&
    entry !== null &&
    'type' in entry &&
    (entry.type === 'vote' || entry.type === 'entry')
  let owner = id
  for (const entry of entriesOf(saved)) {
    if (!isRecord(entry)) return undefined
    if (entry.type === 'vote') owner = entry.node ?? id
  }
  if (owner !== id) throw new UsageError(`This is the disk of ${owner}, not of ${id}.`)
  const disk = saved as RecoveredState<WalEntry, SavedSnapshot>
  return refound(disk, id, randomInt(1, 2 ** 32), wallMs)
}
