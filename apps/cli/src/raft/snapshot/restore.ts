import { type Revision, StoreSeed } from '@lockstep/raft'
import { readBackup } from '../../backup/backup-file.ts'
import { checkDestination, clusterIdOf, type Destination, writeDisks } from '../../backup/disks.ts'
import { type StoreBackup, storeFormat, type StoreItem } from './format.ts'
export interface RestoreResult {
  readonly backup: StoreBackup
  /** The first revision of the new cluster. */
  readonly revision: Revision
}

/** Creates the data directories of a new cluster from a backup. */
export async function restoreStore(file: string, destination: Destination): Promise<RestoreResult> {
  await checkDestination(destination)
  // The new cluster ID depends on the backup's checksum, so the items are buffered. As strings, binary values
  // would take twice their size.
  const waiting: Buffer[] = []
  const backup = await readBackup(file, storeFormat, (item) =>
    waiting.push(Buffer.from(JSON.stringify(item))),
  )
  const seed = new StoreSeed({
    nodes: destination.members.toSorted(),
    revision: Math.max(backup.revision, destination.after ?? 0),
    wallMs: destination.wallMs,
    founding: clusterIdOf(destination, backup.sha256),
  })
  waiting.reverse()
  for (let bytes = waiting.pop(); bytes !== undefined; bytes = waiting.pop()) {
    const item = JSON.parse(bytes.toString()) as StoreItem
    if (item.type === 'key') seed.addKey(item.kv)
    else seed.addLease(item.id, item.ttlMs)
  }
  await writeDisks(destination, seed.build())
  return { backup, revision: seed.revision }
}
