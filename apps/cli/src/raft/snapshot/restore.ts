import { randomInt } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rename, rm, rmdir } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { startNode } from '@lockstep/host'
import { syncDirectory } from '@lockstep/host/wal'
import { type Revision, StoreSeed } from '@lockstep/raft'
import { nodeIds } from '@lockstep/sim'
import { UsageError } from '../../terminal/usage.ts'
import { type BackupSummary, readBackup } from './backup-file.ts'

/** What was restored. */
export interface Restored {
  readonly backup: BackupSummary
  /** The first revision of the new cluster. */
  readonly revision: Revision
}

/**
 * Makes the disks of a new cluster from a backup. The directory appears at once with all disks, or
 * not at all.
 *
 * @throws {UsageError} if there is something in the directory already.
 */
export async function restoreBackup(
  file: string,
  directory: string,
  size: number,
): Promise<Restored> {
  await refuseUsed(directory)
  const nodes = nodeIds(size)
  let seed: StoreSeed | undefined
  const backup = await readBackup(file, {
    begin: ({ revision }) => {
      seed = new StoreSeed({ nodes, revision, founding: randomInt(1, 2 ** 32) })
    },
    key: (kv) => seed?.addKey(kv),
    lease: (id, ttlMs) => seed?.addLease(id, ttlMs),
  })
  const { revision, build } = built(seed as StoreSeed)
  const parent = dirname(directory)
  await mkdir(parent, { recursive: true })
  const aside = await mkdtemp(join(parent, `.${basename(directory)}-`))
  try {
    for (const id of nodes) {
      const options = { id, cluster: 'restore', directory: join(aside, id), build }
      await (await startNode(options)).stop(0)
    }
    await refuseUsed(directory)
    // Windows renames nothing onto a directory, not even onto an empty one.
    if (existsSync(directory)) await rmdir(directory)
    await rename(aside, directory)
    await syncDirectory(parent)
  } finally {
    await rm(aside, { recursive: true, force: true })
  }
  return { backup, revision }
}

function built(seed: StoreSeed): { revision: Revision; build: ReturnType<StoreSeed['build']> } {
  return { revision: seed.revision, build: seed.build() }
}

async function refuseUsed(directory: string): Promise<void> {
  const found = await readdir(directory).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return []
    throw error
  })
  if (found.length === 0) return
  throw new UsageError(
    `There is something in ${directory} already. Restore into a new directory: a backup never replaces a cluster.`,
  )
}
