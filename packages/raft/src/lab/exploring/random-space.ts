import type { Draw, SearchSpace } from '@lockstep/sim'
import type { RaftLabConfig } from '../work.ts'

/** The bounds and settings of a batch of random runs. Each batch leaves out some kinds of requests and faults. */
export function drawSpace(draw: Draw): SearchSpace<RaftLabConfig> {
  const below = (count: number, label: string): number => Math.floor(count * draw(label))
  const sometimes = (share: number, label: string, bound: number): number =>
    draw(label) < share ? bound : 0
  const changes = sometimes(0.35, 'members change', 3)
  const nodes = draw('three nodes') < (changes > 0 ? 0.4 : 0.85) ? 3 : 2 + below(4, 'nodes')
  const faults = {
    crashes: sometimes(0.6, 'crashes', 10),
    partialWrites: 4,
    stalls: 30,
    cuts: 30,
    overlaps: 30,
    delays: 40,
    duplicates: 6,
    hangUps: sometimes(0.15, 'hang-ups', 2),
  }
  return {
    bounds: {
      nodes,
      terms: 40,
      bootstraps: Infinity,
      rivalBootstraps: Infinity,
      ...faults,
      lostDisks: sometimes(0.3, 'lost disk', 1),
      changes,
      jointChanges: changes,
      learners: changes,
      transfers: sometimes(0.25, 'transfers', 3),
      writes: 16,
      gets: sometimes(0.45, 'reads', 24),
      repeats: sometimes(0.25, 'retries', 4),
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
