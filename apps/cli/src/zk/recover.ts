import { existsSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { isNodeName, setOthersAside } from '@lockstep/cluster'
import { lockDirectory } from '@lockstep/host'
import { RecordLog } from '@lockstep/host/wal'
import type { NodeId } from '@lockstep/process'
import { refoundEnsemble, zxidHex } from '@lockstep/zab'
import type { Command } from 'commander'
import { say } from '../terminal/output.ts'
import { UsageError } from '../terminal/usage.ts'

/** The way back after half of the voters or more have lost their disks. */
export function addRefounding(zk: Command): void {
  zk.command('recover <node>')
    .description(
      'Gives every voter a copy of one disk, after too many disks were lost. Stop the ensemble first.',
    )
    .option('--cluster <directory>', 'the directory of the cluster', '.lockstep/zk')
    .option('--accept-loss', 'do it; without this option the command only says what the disk holds')
    .addHelpText('after', '\nExample:\n  lockstep zk recover n1 --accept-loss')
    .action(async (id: string, options: { cluster: string; acceptLoss?: boolean }) => {
      const cluster = resolve(options.cluster)
      const disk = join(cluster, id)
      if (!isNodeName(id) || !existsSync(disk))
        throw new UsageError(`There is no disk of ${id} in ${cluster}.`)
      const lock = await lockDirectory(cluster)
      try {
        const voters = await refoundDisk(cluster, id, options.acceptLoss === true)
        if (voters === undefined) return
        for (const voter of voters)
          if (voter !== id) await cp(disk, join(cluster, voter), { recursive: true })
        say(`${voters.join(', ')} are a new ensemble. Start the cluster. No old session goes on.`)
      } finally {
        await lock.release()
      }
    })
}

/** Says what a disk holds. If the person accepts the loss, returns the voters that need a copy. */
async function refoundDisk(
  cluster: string,
  id: NodeId,
  isAccepted: boolean,
): Promise<readonly NodeId[] | undefined> {
  const log = await RecordLog.open(join(cluster, id), { bytesMax: Number.POSITIVE_INFINITY })
  try {
    const plan = refoundEnsemble(log.saved, Math)
    if (plan === undefined || !plan.voters.every(isNodeName))
      throw new UsageError(`The disk of ${id} has no history of this cluster.`)
    say(`${id} is in epoch ${plan.epoch}, and its history ends with ${zxidHex(plan.last)}.`)
    if (!isAccepted) {
      say(
        'If several disks are left, take the one with the highest epoch, and then the highest zxid.',
      )
      say('Later writes are lost, also if they were acknowledged. Say --accept-loss to go on.')
      return undefined
    }
    for (const name of await setOthersAside(cluster, id)) say(`An old disk is now in ${name}.`)
    for (const record of plan.records) await log.append(record)
    return plan.voters
  } finally {
    await log.close()
  }
}
