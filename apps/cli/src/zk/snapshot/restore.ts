import { TreeSeed } from '@lockstep/zab'
import { readBackup } from '../../backup/backup-file.ts'
import { checkDestination, clusterIdOf, type Destination, writeDisks } from '../../backup/disks.ts'
import { type TreeBackup, treeFormat } from './format.ts'

/** Creates the data directories of the voters of a new ensemble from a backup. */
export async function restoreTree(
  file: string,
  destination: Destination,
): Promise<{ readonly backup: TreeBackup }> {
  await checkDestination(destination)
  const seed = new TreeSeed()
  const backup = await readBackup(file, treeFormat, (item) => seed.add(item))
  const clusterId = clusterIdOf(destination, backup.sha256)
  await writeDisks(
    destination,
    seed.build({ voters: destination.members, founding: clusterId, at: backup.at }),
  )
  return { backup }
}
