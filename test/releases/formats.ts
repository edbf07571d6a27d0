import type { Format } from './format.ts'
import { backup } from './formats/backup.ts'
import { fence } from './formats/fence.ts'
import { etcdData, etcdSnapshot, zooKeeperData, zooKeeperSnapshot } from './formats/gateways.ts'
import { ids } from './formats/ids.ts'
import { clusterSettings, liveHistories, savedRuns } from './formats/live.ts'
import { patterns } from './formats/patterns.ts'
import { progress } from './formats/progress.ts'
import { raceFailures, raceFiles, raceQueues } from './formats/race.ts'
import { raftDisks, raftLarge, raftQuota } from './formats/raft.ts'
import { sagaTypes } from './formats/saga-types.ts'
import { experiments, lessons, presets, scenarios } from './formats/scenarios.ts'
import { decisions, sagas } from './formats/transactions.ts'
import { treeLog, treeSnapshot } from './formats/tree.ts'
import { dirtyWrite, outboxTables, sagaStates, sagaTables, undoLog } from './formats/tx-tables.ts'

/** Everything that Lockstep stores. */
export const formats: readonly Format[] = [
  raftDisks,
  raftLarge,
  raftQuota,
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
  sagaTypes,
  outboxTables,
  undoLog,
  dirtyWrite,
  fence,
  ids,
  scenarios,
  experiments,
  presets,
  lessons,
  clusterSettings,
  liveHistories,
  savedRuns,
  raceFiles,
  raceFailures,
  raceQueues,
  progress,
  patterns,
]
