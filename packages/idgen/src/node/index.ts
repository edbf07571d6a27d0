export { FileMark } from './file-mark.ts'
export { FileWorkerMemory } from './file-worker-memory.ts'
export {
  type NodeZooKeeperClient,
  type NodeZooKeeperLink,
  type NodeZooKeeperTransaction,
  zooKeeperNodes,
  type ZooKeeperRequest,
  ZooKeeperRequests,
} from './deprecated.ts'
