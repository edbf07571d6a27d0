import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { isNodeName, setOthersAside } from '@lockstep/cluster'
import { lockDirectory } from '@lockstep/host'
import { RecordLog } from '@lockstep/host/wal'
import type { NodeId } from '@lockstep/process'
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

/** Disaster recovery after half of the voters or more have lost their disks. */
export function addRecover(zk: Command): void {
  withRecoverOptions(zk.command('recover <node>'), 'zk')
    .description(
      'Gives every voter a copy of one disk, after too many disks were lost. Stop the ensemble first.',
    )
    .addHelpText('after', '\nExample:\n  lockstep zk recover n1 --accept-loss')
    .action(recover)
}

async function recover(id: NodeId, options: RecoverOptions): Promise<void> {
  const disk = await survivingDisk(id, options)
  const { directory, cluster } = disk
  const lock = cluster === undefined ? undefined : await lockDirectory(cluster)
  try {
    const voters = await recoverDisk(disk, id, options.acceptLoss === true)
    if (voters === undefined) return
    const others = voters.filter((voter) => voter !== id)
    if (cluster === undefined) {
      printLine(`Replace the directories of ${others.join(', ')} with copies of ${directory}.`)
    } else {
      for (const voter of others) await cp(directory, join(cluster, voter), { recursive: true })
    }
    printLine(
      `${voters.join(', ')} are a new ensemble. Start the cluster. Old sessions cannot resume.`,
    )
  } finally {
    await lock?.release()
  }
}

/** Reports what a disk holds. If the user accepts the loss, returns the voters that need a copy. */
async function recoverDisk(
  { directory, cluster }: SurvivingDisk,
  id: NodeId,
  isAccepted: boolean,
): Promise<readonly NodeId[] | undefined> {
  const log = await RecordLog.open(directory, { bytesMax: Number.POSITIVE_INFINITY })
  try {
    const plan = refoundEnsemble(log.saved, Math)
    if (plan === undefined || (cluster !== undefined && !plan.voters.every(isNodeName)))
      throw new UsageError(`The disk of ${id} has no history of this cluster.`)
    printLine(`${id} is in epoch ${plan.epoch}, and its history ends with ${zxidHex(plan.last)}.`)
    if (!isAccepted) {
      printLine(
        'If several disks are left, take the one with the highest epoch, and then the highest zxid.',
      )
      printLine(
        'Later writes are lost, also if they were acknowledged. Say --accept-loss to go on.',
      )
      return undefined
    }
    const aside = cluster === undefined ? [] : await setOthersAside(cluster, id)
    for (const name of aside) printLine(`An old disk is now in ${name}.`)
    for (const record of plan.records) await log.append(record)
    return plan.voters
  } finally {
    await log.close()
  }
}
