import type { Format } from './format.ts'
import { backup } from './formats/backup.ts'
import { fence } from './formats/fence.ts'
import { etcdData, zooKeeperData } from './formats/gateways.ts'
import { ids } from './formats/ids.ts'
import { patterns } from './formats/patterns.ts'
import { raftDisks, raftLarge } from './formats/raft.ts'
import { scenarios } from './formats/scenarios.ts'
import { decisions, sagas } from './formats/transactions.ts'
import { treeLog, treeSnapshot } from './formats/tree.ts'
import { outboxTables, sagaTables } from './formats/tx-tables.ts'

/** Everything that Lockstep stores. */
export const formats: readonly Format[] = [
  raftDisks,
  raftLarge,
  backup,
  treeLog,
  treeSnapshot,
  etcdData,
  zooKeeperData,
  decisions,
  sagas,
  sagaTables,
  outboxTables,
  fence,
  ids,
  scenarios,
  patterns,
]
