import { allPermissions, type TreeItem } from '@lockstep/zab'
import * as v from 'valibot'
import { type BackupFormat, type BackupSummary, fields } from '../../backup/backup-file.ts'

const { count, savedAt } = fields
const zxid = v.strictObject({ epoch: count, counter: count })

/** The last transaction of a backup, and how many there were up to it. */
export const position = v.strictObject({ index: count, zxid })

const head = v.strictObject({
  type: v.literal('tree-backup'),
  version: v.literal(1),
  cluster: v.string(),
  at: position,
  savedAt,
})

const lifetime = v.variant('type', [
  v.strictObject({ type: v.picklist(['persistent', 'container']) }),
  v.strictObject({ type: v.literal('ephemeral'), session: v.string() }),
  v.strictObject({ type: v.literal('ttl'), ms: v.number() }),
])

const aclEntry = v.strictObject({
  scheme: v.picklist(['world', 'digest', 'auth', 'ip']),
  id: v.string(),
  permissions: v.array(v.picklist(allPermissions)),
})

const limit = v.nullable(count)

const node = v.strictObject({
  data: v.string(),
  encoding: v.exactOptional(v.picklist(['base64', 'null'])),
  lifetime,
  czxid: zxid,
  mzxid: zxid,
  pzxid: zxid,
  ctime: v.number(),
  mtime: v.number(),
  version: count,
  created: count,
  children: count,
  acl: v.nullable(v.array(aclEntry)),
  aversion: count,
  quota: v.nullable(
    v.strictObject({ nodesMax: limit, bytesMax: limit, nodes: count, bytes: count }),
  ),
})

export type TreeHead = v.InferOutput<typeof head>
export type TreeBackup = BackupSummary<TreeHead, TreeItem>

/** The backup of a tree: its sessions and znodes after one transaction. */
export const treeFormat: BackupFormat<TreeHead, TreeItem> = {
  head,
  item: v.variant('type', [
    v.strictObject({ type: v.literal('session'), id: v.string(), timeoutMs: v.number() }),
    v.strictObject({ type: v.literal('znode'), path: v.string(), node }),
  ]),
  itemTypes: ['znode', 'session'],
}
