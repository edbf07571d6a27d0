import type { QueueEntry } from './queue-session.ts'

/** The lock's capacity: the smallest `holdersMax` of these entries. */
export function capacityOf(entries: readonly Pick<QueueEntry, 'holdersMax'>[]): number {
  return entries.reduce((capacity, { holdersMax }) => Math.min(capacity, holdersMax), Infinity)
}

/**
 * The entries to watch if all predecessors hold the lock and it is full.
 *
 * Any of them can leave first. But a slot is free only once fewer than `capacity` remain. So one of the last
 * `capacity` entries must leave, and the others need no watch.
 */
export function blockersOf(before: readonly QueueEntry[], capacity: number): readonly QueueEntry[] {
  return before.slice(-Math.min(capacity, before.length))
}
