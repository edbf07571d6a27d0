import type { LoadGateway } from '@lockstep/cluster'
import type { Lab } from '@lockstep/sim'

interface LazyLab {
  /** Must equal the lab's own name. */
  readonly name: string
  readonly load: () => Promise<Lab>
  /** Serves another system's clients on live nodes. Labs also run in the browser, so they cannot import it. */
  readonly gateway?: LoadGateway
}

/**
 * Labs that load without the other areas, which would double the startup time of a command or a node, and cost a
 * node 25 MB. An entry is optional: other labs are looked up in `areas.ts`. That module cannot derive from this
 * table, because CommonJS cannot `require` a module with a top-level `await`.
 */
export const lazyLabs: readonly LazyLab[] = [
  {
    name: 'raft',
    load: async () => (await import('@lockstep/raft/lab')).raftLab,
    gateway: async () => (await import('@lockstep/raft/etcd')).etcdGateway,
  },
  { name: 'zab', load: async () => (await import('@lockstep/zab/lab')).zabLab },
  {
    name: 'zk',
    load: async () => (await import('@lockstep/zab/tree-lab')).treeLab,
    gateway: async () => (await import('@lockstep/zab/zookeeper')).zooKeeperGateway,
  },
  { name: 'idgen', load: async () => (await import('@lockstep/idgen/lab')).idLab },
  { name: 'lock', load: async () => (await import('@lockstep/lock/lab')).lockLab },
  { name: 'tx', load: async () => (await import('@lockstep/tx/lab')).txLab },
]
