import { connectControl, HostError } from '@lockstep/host'
import { type TreeClient, type TreeItem, treeItemsOf } from '@lockstep/zab'
import * as v from 'valibot'
import { BackupError } from '../../backup/backup-error.ts'
import { writeBackup } from '../../backup/backup-file.ts'
import type { RunningCluster } from '../../terminal/running-cluster.ts'
import { position, treeFormat, type TreeHead } from './format.ts'

/**
 * Saves the tree as it is after one transaction. `tree` must be a new client: opening its session is a
 * transaction, so the server that responds has applied every write that was acknowledged before.
 */
export async function saveTree(
  tree: TreeClient,
  { name, urls, secret, tls }: Pick<RunningCluster, 'name' | 'urls' | 'secret' | 'tls'>,
  path: string,
): Promise<void> {
  const opened = await tree.exists('/')
  if (opened.type !== 'ok') throw new BackupError(`There is no backup: ${opened.text}.`)
  try {
    await using control = await connectControl(urls[tree.server ?? ''] ?? '', name, secret, { tls })
    await writeBackup(path, treeFormat, linesOf(control.backup(), name))
  } catch (error) {
    if (!(error instanceof HostError)) throw error
    throw new BackupError(`There is no backup: ${error.message}.`)
  }
}

async function* linesOf(
  parts: AsyncIterable<unknown>,
  cluster: string,
): AsyncGenerator<TreeHead | TreeItem> {
  let hasHead = false
  for await (const part of parts) {
    if (hasHead) yield* treeItemsOf(part)
    else {
      const savedAt = new Date().toISOString()
      yield { type: 'tree-backup', version: 1, cluster, at: v.parse(position, part), savedAt }
      hasHead = true
    }
  }
}
