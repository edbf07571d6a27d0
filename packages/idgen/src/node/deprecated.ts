/** Names of earlier releases. Their tags say what to use instead. */
import { type NodeZooKeeperClient, type ZooKeeperDriver, zooKeeperDriver } from '@lockstep/drivers'

export {
  /** @deprecated Import it from `@lockstep/drivers`. */
  type NodeZooKeeperClient,
  /** @deprecated Import it from `@lockstep/drivers`. */
  type NodeZooKeeperLink,
  /** @deprecated Import it from `@lockstep/drivers`. */
  type NodeZooKeeperTransaction,
  /** @deprecated Use `zooKeeperDriver` of `@lockstep/drivers`. */
  type ZooKeeperRequest,
  /** @deprecated Use `zooKeeperDriver` of `@lockstep/drivers`. */
  ZooKeeperRequests,
} from '@lockstep/drivers'

/** @deprecated Pass the client itself as `zooKeeper`. */
export function zooKeeperNodes(client: NodeZooKeeperClient): ZooKeeperDriver {
  return zooKeeperDriver(client)
}
