import { cp, open, readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { isNodeName, setOthersAside } from '@lockstep/cluster'
import { lockDirectory } from '@lockstep/host'
import { RecordLog, syncDirectory } from '@lockstep/host/wal'
import type { NodeId } from '@lockstep/process'
import { removeTree, rename } from '@lockstep/process/internal/node'
import { refoundEnsemble, zxidHex } from '@lockstep/zab'
import type { Command } from 'commander'
import { printLine } from '../terminal/output.ts'
import {
  type RecoverOptions,
  type SurvivingDisk,
  survivingDisk,
  withRecoverOptions,
} from '../terminal/surviving-disk.ts'
import { UsageError } from '../terminal/usage.ts'
import { afterEpochOption, leapNotices } from './leap.ts'

interface ZkRecoverOptions extends RecoverOptions {
  readonly after?: number
}

/** Disaster recovery after half of the voters or more have lost their disks. */
export function addRecover(zk: Command): void {
  withRecoverOptions(zk.command('recover <node>'), 'zk')
    .description(
      'Gives every voter a copy of one disk, after too many disks were lost. Stop the ensemble first.',
    )
    .addOption(afterEpochOption())
    .addHelpText('after', '\nExample:\n  lockstep zk recover n1 --accept-loss')
    .action(recover)
}

async function recover(id: NodeId, options: ZkRecoverOptions): Promise<void> {
  const disk = await survivingDisk(id, options)
  const { directory, cluster } = disk
  const lock = cluster === undefined ? undefined : await lockDirectory(cluster)
  try {
    const voters = await recoverDisk(disk, id, options)
    if (voters === undefined) return
    const others = voters.filter((voter) => voter !== id)
    if (cluster === undefined) {
      if (others.length > 0)
        printLine(`Replace the directories of ${others.join(', ')} with copies of ${directory}.`)
    } else {
      for (const voter of others) await copyDisk(directory, join(cluster, voter))
    }
    const subject = `${voters.join(', ')} ${others.length > 0 ? 'are' : 'is'}`
    printLine(`${subject} a new ensemble. Start the cluster. Old sessions cannot resume.`)
  } finally {
    await lock?.release()
  }
}

/** A part of a disk would look like a server that has lost its last writes, so the copy appears as a whole. */
async function copyDisk(from: string, to: string): Promise<void> {
  const temporary = `${to}.new`
  await removeTree(temporary)
  await cp(from, temporary, { recursive: true })
  for (const entry of await readdir(temporary, { withFileTypes: true })) {
    if (!entry.isFile()) continue
    await using file = await open(join(temporary, entry.name), 'r+')
    await file.sync()
  }
  await syncDirectory(temporary)
  await rename(temporary, to)
  await syncDirectory(dirname(to))
}

/** Reports what a disk holds. If the user accepts the loss, returns the voters that need a copy. */
async function recoverDisk(
  { directory, cluster }: SurvivingDisk,
  id: NodeId,
  { acceptLoss, after }: ZkRecoverOptions,
): Promise<readonly NodeId[] | undefined> {
  const log = await RecordLog.open(directory, { bytesMax: Number.POSITIVE_INFINITY })
  try {
    const plan = refoundEnsemble(log.saved, Math, after)
    if (plan === undefined && log.saved.entries.length > 0) {
      throw new UsageError(
        `The disk of ${id} was still catching up, and has at most a part of the history. Take another disk, or restore a backup.`,
      )
    }
    if (plan === undefined || (cluster !== undefined && !plan.voters.every(isNodeName)))
      throw new UsageError(`The disk of ${id} has no history of this cluster.`)
    printLine(`${id} is in epoch ${plan.epoch}, and its history ends with ${zxidHex(plan.last)}.`)
    if (acceptLoss !== true) {
      printLine(
        'If several disks are left, take the one with the highest epoch, and then the highest zxid.',
      )
      printLine(
        'Later writes are lost, even if they were acknowledged. Pass --accept-loss to proceed.',
      )
      return undefined
    }
    const aside = cluster === undefined ? [] : await setOthersAside(cluster, id)
    for (const name of aside) printLine(`An old disk is now in ${name}.`)
    // The appends of one turn are one write, which a crash keeps or drops as a whole.
    await Promise.all(plan.records.map((record) => log.append(record)))
    for (const line of leapNotices(plan.nextEpoch ?? plan.epoch)) printLine(line)
    return plan.voters
  } finally {
    await log.close()
  }
}
