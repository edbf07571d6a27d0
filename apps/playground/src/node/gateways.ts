import type { LoadGateway } from '@lockstep/cluster'

/**
 * The labs whose live nodes also serve the clients of another system, by name. A lab cannot say this itself,
 * because labs also run in the browser.
 */
export const gateways: ReadonlyMap<string, LoadGateway> = new Map<string, LoadGateway>([
  ['zk', async () => (await import('@lockstep/zab/zookeeper')).zooKeeperGateway],
  ['raft', async () => (await import('@lockstep/raft/etcd')).etcdGateway],
])
