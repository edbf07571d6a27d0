import type { Draw, SearchSpace } from '@lockstep/sim'
import type { ZabLabConfig } from './work.ts'

/** The bounds and settings of a batch of `explore`'s random runs. */
export function drawSpace(draw: Draw): SearchSpace<ZabLabConfig> {
  const below = (count: number, label: string): number => Math.floor(count * draw(label))
  const faults = {
    crashes: 12,
    partialWrites: 6,
    stalls: 30,
    cuts: 30,
    overlaps: 30,
    delays: 40,
    duplicates: 6,
  }
  return {
    bounds: {
      nodes: draw('three nodes') < 0.9 ? 3 : 5,
      epochs: 20,
      elections: 40,
      writes: 12,
      forwards: draw('forwards') < 0.4 ? 6 : 0,
      timeouts: draw('timeouts') < 0.5 ? Infinity : 0,
      hangUps: Infinity,
      ...faults,
      lostDisks: draw('lost disk') < 0.25 ? 1 : 0,
    },
    config: {
      commitsEarly: draw('commits early') < 0.3,
      ...(draw('small batches') < 0.3 && { batchTxns: 1 }),
      ...(draw('short epochs') < 0.25 && { counterMax: 1 + below(2, 'counter') }),
      ...(draw('compaction') < 0.4 && {
        snapshotTxns: 1 + below(3, 'snapshot'),
        keepTxns: below(2, 'keep'),
        logSizeFactor: 0,
      }),
    },
  }
}
