import type { NodeId } from '@lockstep/process'

/** The database whose seats the locks protect. */
export const databaseId: NodeId = 'db'

/** The servers of ZooKeeper or the Raft store. */
export function memberIds(store: 'zookeeper' | 'raft', members = 3): readonly NodeId[] {
  return Array.from({ length: members }, (_, i) => `${store === 'zookeeper' ? 'z' : 's'}${i + 1}`)
}

/** The replica of a single Redis. */
export const replicaId: NodeId = 'replica'

/** The Redis servers: one, or the masters of Redlock. */
export function redisIds(masters: number): readonly NodeId[] {
  if (masters === 1) return ['redis']
  return Array.from({ length: masters }, (_, i) => `r${i + 1}`)
}

/** Each application has a colour of its own: 1 for n1. Any other name is grey. */
export function colourOf(id: NodeId): number {
  return Number(/^n(\d+)$/.exec(id)?.[1] ?? 0)
}
