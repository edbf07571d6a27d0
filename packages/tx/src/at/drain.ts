import { type Milliseconds, systemClock } from '@lockstep/process'
import { warn } from '@lockstep/process/internal'

const drainMs: Milliseconds = 5_000
const pollMs: Milliseconds = 20

/** Waits up to five seconds until no branch has undo records for the tables that `disable` was given. */
export async function drain(pendingBranches: () => Promise<readonly string[]>): Promise<void> {
  const until = systemClock.elapsed() + drainMs
  let [branch] = await pendingBranches()
  while (branch !== undefined && systemClock.elapsed() < until) {
    await systemClock.sleep(pollMs)
    branch = (await pendingBranches())[0]
  }
  if (branch === undefined) return
  warn(
    `${branch} still has undo records for a disabled table. Let it end before you drop or rename anything`,
  )
}
