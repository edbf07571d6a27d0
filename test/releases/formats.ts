import type { Format } from './format.ts'
import { backup } from './formats/backup.ts'
import { fence } from './formats/fence.ts'
import { etcdData, etcdSnapshot, zooKeeperData, zooKeeperSnapshot } from './formats/gateways.ts'
import { ids } from './formats/ids.ts'
import { patterns } from './formats/patterns.ts'
import { raftDisks, raftLarge } from './formats/raft.ts'
import { scenarios } from './formats/scenarios.ts'
import { decisions, sagas } from './formats/transactions.ts'
import { treeLog, treeSnapshot } from './formats/tree.ts'
import { outboxTables, sagaStates, sagaTables } from './formats/tx-tables.ts'

/** Everything that Lockstep stores. */
export const formats: readonly Format[] = [
  raftDisks,
  raftLarge,
  backup,
  treeLog,
  treeSnapshot,
  etcdData,
  etcdSnapshot,
  zooKeeperData,
  zooKeeperSnapshot,
  decisions,
  sagas,
  sagaTables,
  sagaStates,
  outboxTables,
  fence,
  ids,
  scenarios,
  patterns,
]
