import { isDeepStrictEqual } from 'node:util'
import { type Contender, inRounds, median, medianRatio, type RoundOptions } from '../rounds.ts'

/** A comparison: one workload, run by our component and by popular packages. */
export interface Contest {
  readonly component: string
  readonly work: string
  readonly ours: Contender
  readonly peers: readonly Contender[]
}

/** The times of ours and of one peer, from the same rounds. */
export interface ContestRow {
  readonly component: string
  readonly work: string
  readonly peer: string
  readonly oursNs: number
  readonly peerNs: number
  /** Ours divided by theirs, as the median of the ratios of all rounds. Below 1 ours is faster. */
  readonly ratio: number
}

/** A peer returned another result than ours, so their times cannot be compared. */
export class UnequalWork extends Error {
  constructor({ component, work }: Contest, peer: string) {
    super(`${component} and ${peer} return different results when they ${work}`)
  }
}

/**
 * Times a contest in processor time. All contenders work in every round, and each round has another
 * order.
 *
 * @throws {UnequalWork} if a contender returns another result than ours. Then nothing is timed.
 */
export async function runContest(
  contest: Contest,
  options: RoundOptions,
): Promise<readonly ContestRow[]> {
  const contenders = [contest.ours, ...contest.peers]
  const expected = await contest.ours.run(1)
  for (const peer of contest.peers) {
    if (!isDeepStrictEqual(await peer.run(1), expected)) throw new UnequalWork(contest, peer.name)
  }
  const timings = await inRounds(contenders, options)
  const ns = timings.map((rounds) => rounds.map(({ cpuMs, times }) => (cpuMs * 1e6) / times))
  const [ours = [], ...theirs] = ns
  return theirs.map((peer, index) => ({
    component: contest.component,
    work: contest.work,
    peer: contest.peers[index]?.name ?? '',
    oursNs: Math.round(median(ours)),
    peerNs: Math.round(median(peer)),
    ratio: rounded(medianRatio(ours, peer)),
  }))
}

function rounded(ratio: number): number {
  return Number(ratio.toPrecision(2))
}
