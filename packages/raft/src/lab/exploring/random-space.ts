import type { Draw, SearchSpace } from '@lockstep/sim'
import type { RaftLabConfig } from '../work.ts'

/** The bounds and settings of a batch of random runs. Half of the batches keep their members, and most their disks. */
export function drawSpace(draw: Draw): SearchSpace<RaftLabConfig> {
  const below = (count: number, label: string): number => Math.floor(count * draw(label))
  const changes = draw('members change') < 0.5 ? 3 : 0
  const nodes = draw('three nodes') < 0.65 ? 3 : 2 + below(4, 'nodes')
  const faults = {
    crashes: 10,
    partialWrites: 4,
    stalls: 30,
    cuts: 30,
    overlaps: 30,
    delays: 40,
    duplicates: 6,
    hangUps: 2,
  }
  return {
    bounds: {
      nodes,
      terms: 40,
      bootstraps: Infinity,
      rivalBootstraps: Infinity,
      ...faults,
      lostDisks: draw('lost disk') < 0.4 ? 1 : 0,
      changes,
      jointChanges: changes,
      learners: changes,
      transfers: 3,
      writes: 16,
      gets: 24,
      repeats: 4,
    },
    config: {
      ...(changes > 0 &&
        draw('few founders') < 0.4 && { voters: 1 + below(nodes - 1, 'founders') }),
      ...(draw('pre-vote') < 0.15 && { preVote: true }),
      ...(draw('check quorum') < 0.15 && { checkQuorum: true }),
      ...(draw('late commits') < 0.3 && { commitDelayMs: 10 }),
      ...(draw('confirms per node') < 0.2 && { confirmsPerNode: true }),
      ...(draw('small batches') < 0.5 && {
        batchEntriesMax: 1,
        inFlightMessagesMax: 1 + below(2, 'window'),
        coalesceAppends: false,
      }),
      ...(draw('compaction') < 0.4 && {
        snapshotEntries: 1 + below(4, 'snapshot'),
        keepEntries: below(2, 'keep'),
        ...(draw('small pieces') < 0.4 && { snapshotChunkBytes: 150 }),
      }),
    },
  }
}
