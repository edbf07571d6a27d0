import { chainingContests } from './chaining.ts'
import { cloningContests } from './cloning.ts'
import { type Contest, type ContestRow, runContest } from './contest.ts'
import type { RoundOptions } from '../rounds.ts'
import { emittingContests } from './emitting.ts'
import { interpretingContests } from './interpreting.ts'
import { iteratingContests } from './iterating.ts'
import { sharingContests } from './sharing.ts'
import { switchingContests } from './switching.ts'
import { undoingContests } from './undoing.ts'

/** Compares components of `@lockstep/patterns` with popular equivalents. */
export const contests: readonly Contest[] = [
  ...cloningContests,
  ...emittingContests,
  ...chainingContests,
  ...switchingContests,
  ...sharingContests,
  ...iteratingContests,
  ...interpretingContests,
  ...undoingContests,
]

/** Runs every comparison. Compare the ratios, because the times belong to this machine and this run. */
export async function benchPatterns(options: RoundOptions): Promise<readonly ContestRow[]> {
  const rows: ContestRow[] = []
  for (const contest of contests) rows.push(...(await runContest(contest, options)))
  return rows
}
