import { counted } from '@lockstep/process/internal'
import { zxidHex } from '@lockstep/zab'
import type { Command } from 'commander'
import { readBackup } from '../backup/backup-file.ts'
import { addSnapshotCommands } from '../backup/snapshot-commands.ts'
import { ensembleCommand, withTree, type ZkOptions } from './connection.ts'
import { afterEpochOption, leapNotices } from './leap.ts'
import { type TreeBackup, treeFormat } from './snapshot/format.ts'
import { type RestoreResult, restoreTree } from './snapshot/restore.ts'
import { saveTree } from './snapshot/save.ts'

/** Adds the commands that save, inspect and restore a backup of the tree. */
export function addSnapshot(zk: Command): void {
  addSnapshotCommands<ZkOptions, TreeBackup, RestoreResult>(zk, {
    command: 'zk',
    lab: 'zk',
    clusterCommand: ensembleCommand,
    save: (path, options) => withTree(options, (tree, cluster) => saveTree(tree, cluster, path)),
    read: (path) => readBackup(path, treeFormat),
    restore: restoreTree,
    describeContent: ({ znodes, sessions }) =>
      `${counted(znodes, 'znode')} and ${counted(sessions, 'session')}`,
    describePosition: ({ at }) => `zxid ${zxidHex(at.zxid)}`,
    afterOption: afterEpochOption(),
    restoreNotices: ({ epoch }) => [
      'Old sessions cannot resume. Their ephemeral znodes disappear when they expire.',
      ...leapNotices(epoch),
    ],
  })
}
