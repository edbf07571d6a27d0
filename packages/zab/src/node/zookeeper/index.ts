/** A server for ZooKeeper's own clients, such as zkCli, Curator and kazoo. */
export { zooKeeperGateway } from './client-port.ts'
export type { ClientPortSettings } from './settings.ts'
export {
  type EnsembleOptions,
  type RunningZooKeeper,
  startZooKeeper,
  type StartZooKeeperOptions,
} from './start-zookeeper.ts'
