import { counted } from '@lockstep/process/internal'
import { type Command, Option } from 'commander'
import { readBackup } from '../backup/backup-file.ts'
import { addSnapshotCommands } from '../backup/snapshot-commands.ts'
import { integerBetween } from '../terminal/arguments.ts'
import { type KvOptions, kvCommand, withStore } from './connection.ts'
import { type StoreBackup, storeFormat } from './snapshot/format.ts'
import { type RestoreResult, restoreStore } from './snapshot/restore.ts'
import { saveBackup } from './snapshot/save.ts'

/** Adds the commands that save, inspect and restore a backup of the store. */
export function addSnapshot(kv: Command): void {
  addSnapshotCommands<KvOptions, StoreBackup, RestoreResult>(kv, {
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
    afterOption: new Option(
      '--after <revision>',
      'with --id: the highest revision that clients have seen, if the cluster was restored or recovered since this backup; the same on all nodes',
    ).argParser(integerBetween(1, 2 ** 51)),
    restoreNotices: ({ revision }, { own }) => [
      'Revisions leap ahead, so that watchers of the old cluster read the keys again.',
      ...(own === undefined
        ? []
        : [
            `They continue from ${revision}. If an earlier restore or recovery got that far, restore again with --after and its last revision.`,
          ]),
    ],
  })
}
