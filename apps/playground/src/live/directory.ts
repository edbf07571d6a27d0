/** The temporary directories of live clusters. Each holds the disks and the secret of a cluster. */
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Secret } from '@lockstep/cluster'
import { lockDirectory } from '@lockstep/host'

const prefix = 'lockstep-live-'
const secretName = 'secret'
/** Retries, because nodes that are shutting down may still write files. */
const removal = { recursive: true, force: true, maxRetries: 10 } as const

/** The directory of one live cluster. */
export interface LiveDirectory {
  readonly path: string
  /** A new secret for this cluster, so that other users of this machine cannot connect. */
  readonly secret: Secret
  remove(): Promise<void>
}

/** Makes a directory that belongs to this process until `remove`, or until the process dies. */
export async function makeLiveDirectory(): Promise<LiveDirectory> {
  const path = await mkdtemp(join(tmpdir(), prefix))
  const lock = await lockDirectory(path)
  const file = join(path, secretName)
  const text = randomBytes(32).toString('hex')
  await writeFile(file, text, { mode: 0o600 })
  return {
    path,
    secret: { file, text },
    remove: async () => {
      await rm(path, removal)
      await lock.release()
    },
  }
}

/**
 * Removes the directories of servers that were killed. A directory that cannot be removed now, for
 * example because its server runs, stays for the next time: no server may fail for this.
 */
export async function removeAbandoned(): Promise<void> {
  for (const name of await readdir(tmpdir()).catch(() => [])) {
    const path = join(tmpdir(), name)
    // A directory without a secret may belong to a server that is still creating it.
    if (!name.startsWith(prefix) || !existsSync(join(path, secretName))) continue
    try {
      const lock = await lockDirectory(path)
      await rm(path, removal)
      await lock.release()
    } catch (error) {
      // System and lock errors have a code. Anything else is a bug.
      if (!(error instanceof Error && 'code' in error)) throw error
    }
  }
}
