import { counted } from '@lockstep/process/internal'
import type { Command } from 'commander'
import { readBackup } from '../backup/backup-file.ts'
import { addSnapshotCommands } from '../backup/snapshot-commands.ts'
import { type KvOptions, kvCommand, withStore } from './connection.ts'
import { type StoreBackup, storeFormat } from './snapshot/format.ts'
import { restoreStore } from './snapshot/restore.ts'
import { saveBackup } from './snapshot/save.ts'

/** Adds the commands that save, inspect and restore a backup of the store. */
export function addSnapshot(kv: Command): void {
  addSnapshotCommands<KvOptions, StoreBackup>(kv, {
    command: 'kv',
    lab: 'raft',
    clusterCommand: kvCommand,
    save: (path, options) =>
      withStore(options, (store, cluster) => saveBackup(store, cluster, path)),
    read: (path) => readBackup(path, storeFormat),
    restore: restoreStore,
    describeContent: ({ keys, leases }) =>
      `${counted(keys, 'key')} and ${counted(leases, 'lease')}`,
    describePosition: ({ revision }) => `revision ${revision}`,
    restoreNotice: 'Revisions leap ahead, so that watchers of the old cluster read the keys again.',
  })
}
