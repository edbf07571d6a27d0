import { chainingContests } from './chaining.ts'
import { cloningContests } from './cloning.ts'
import { type Contest, type ContestRow, runContest } from './contest.ts'
import type { RoundOptions } from '../rounds.ts'
import { emittingContests } from './emitting.ts'
import { interpretingContests } from './interpreting.ts'
import { iteratingContests } from './iterating.ts'
import { internPoolContests } from './intern-pool.ts'
import { stateMachineContests } from './state-machine.ts'
import { undoingContests } from './undoing.ts'

/** Compares components of `@lockstep/patterns` with popular equivalents. */
export const contests: readonly Contest[] = [
  ...cloningContests,
  ...emittingContests,
  ...chainingContests,
  ...stateMachineContests,
  ...internPoolContests,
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
