import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { TryStoreClient } from '@lockstep/raft'
import type { Format } from '../format.ts'
import { contentOf, fillStore } from './raft.ts'
import { withStore } from './store-cluster.ts'

const sources = 'apps/cli/src/raft/snapshot'

interface Saving {
  /** Before 9ad3d357, it took only the name. Those releases are recorded already. */
  saveBackup(store: TryStoreClient, cluster: { name: string }, path: string): Promise<void>
}

interface Restoring {
  restoreStore?(file: string, to: { directory: string; members: string[] }): Promise<unknown>
  /** Release b4165398 has this one. */
  restoreBackup?(file: string, directory: string, size: number): Promise<unknown>
}

/** The file of `lockstep kv snapshot save`. */
export const backup: Format = {
  name: 'backup',
  needs: sources,
  async write(version, directory) {
    const { StoreClient } = await version.load<typeof import('@lockstep/raft')>('@lockstep/raft')
    const saving = await version.load<Saving>(join(version.root, sources, 'save.ts'))
    await withStore(version, directory, { n1: {} }, async (cluster) => {
      await fillStore(cluster)
      const store = new StoreClient(cluster.port, { nodes: ['n1'] }).try
      await saving.saveBackup(store, { name: 'c' }, join(directory, 'backup'))
    })
    await rm(join(directory, 'n1'), { recursive: true })
  },
  async read(version, directory) {
    const restoring = await version.load<Restoring>(join(version.root, sources, 'restore.ts'))
    const disks = join(directory, 'restored')
    const file = join(directory, 'backup')
    const restored = await (restoring.restoreStore?.(file, { directory: disks, members: ['n1'] }) ??
      restoring.restoreBackup?.(file, disks, 1))
    const content = await withStore(version, disks, { n1: {} }, (cluster) =>
      contentOf(cluster, 'n1'),
    )
    return { restored, content }
  },
}
