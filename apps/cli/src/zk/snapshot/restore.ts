import { TreeSeed } from '@lockstep/zab'
import { readBackup } from '../../backup/backup-file.ts'
import { checkDestination, clusterIdOf, type Destination, writeDisks } from '../../backup/disks.ts'
import { type TreeBackup, treeFormat } from './format.ts'

export interface RestoreResult {
  readonly backup: TreeBackup
  /** The epoch to which the new ensemble leaps. */
  readonly epoch: number
}

/** Creates the data directories of the voters of a new ensemble from a backup. */
export async function restoreTree(file: string, destination: Destination): Promise<RestoreResult> {
  await checkDestination(destination)
  const seed = new TreeSeed()
  const backup = await readBackup(file, treeFormat, (item) => seed.add(item))
  const clusterId = clusterIdOf(destination, backup.sha256)
  const { members: voters, after: afterEpoch } = destination
  const options = { voters, founding: clusterId, at: backup.at, afterEpoch }
  await writeDisks(destination, seed.build(options))
  return { backup, epoch: seed.epochOf(options) }
}
