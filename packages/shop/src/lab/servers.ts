/** The names of the servers, and which of them a design needs. */
import type { RedisLayout } from '@lockstep/lock/lab'
import type { NodeId } from '@lockstep/process'
import type { Design } from './design.ts'

function numbered(letter: string, count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, index) => `${letter}${index + 1}`)
}

export function orderIds(count: number): readonly NodeId[] {
  return numbered('o', count)
}

export const zookeeperIds: readonly NodeId[] = numbered('z', 3)
export const raftIds: readonly NodeId[] = numbered('r', 3)
export const idDatabaseId: NodeId = 'ids'
export const counterId: NodeId = 'counter'

/** How many ids a segment of Leaf has. */
export const segmentSize = 20

/** What a design keeps in Raft. One cluster serves them all. */
export function usesOfRaft({ ids, lock, log }: Design): readonly ('lock' | 'workers' | 'log')[] {
  return [
    ...(lock === 'etcd' ? (['lock'] as const) : []),
    ...(ids === 'snowflake' ? (['workers'] as const) : []),
    ...(log === 'raft' ? (['log'] as const) : []),
  ]
}

/** The Redis servers of a design's lock, if it has any. */
export function redisLayoutOf({ lock }: Design): RedisLayout | undefined {
  if (lock === 'redis') return { topology: 'single', server: 'redis' }
  if (lock === 'sentinel') return { topology: 'sentinel', servers: ['m1', 'm2'], sentinel: 's1' }
  return lock === 'redlock' ? { topology: 'redlock', masters: numbered('m', 3) } : undefined
}
