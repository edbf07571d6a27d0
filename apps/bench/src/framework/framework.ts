import { type ContestRow, runContest } from '../patterns/contest.ts'
import type { RoundOptions } from '../rounds.ts'
import { callContests } from './calls.ts'
import { containerContests, startContest } from './containers.ts'
import { requestContest } from './requests.ts'

/** Runs every comparison of `@lockstep/framework`. Compare the ratios: the times belong to this run. */
export async function benchFramework(options: RoundOptions): Promise<readonly ContestRow[]> {
  const rows: ContestRow[] = []
  for (const contest of containerContests) rows.push(...(await runContest(contest, options)))
  // A start leaves much garbage. After a short round, the next contender would pay for collecting it.
  rows.push(...(await runContest(startContest, { ...options, roundMs: 10 * options.roundMs })))
  for (const contest of await callContests()) rows.push(...(await runContest(contest, options)))
  const { contest, close } = await requestContest()
  try {
    // Of three contenders, one would always follow Express, and pay for collecting its garbage.
    for (const peer of contest.peers) {
      const pair = { ...contest, peers: [peer] }
      rows.push(...(await runContest(pair, { ...options, rounds: 4 * options.rounds })))
    }
    return rows
  } finally {
    await close()
  }
}
