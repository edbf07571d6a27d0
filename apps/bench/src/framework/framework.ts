import { type ContestRow, hold } from '../patterns/contest.ts'
import type { RoundOptions } from '../rounds.ts'
import { callContests } from './calls.ts'
import { containerContests, startContest } from './containers.ts'
import { requestContest } from './requests.ts'

/** Holds every contest of `@lockstep/framework`. Compare the ratios: the times belong to this run. */
export async function benchFramework(options: RoundOptions): Promise<readonly ContestRow[]> {
  const rows: ContestRow[] = []
  for (const contest of containerContests) rows.push(...(await hold(contest, options)))
  // A start leaves much garbage. After a short round, the next contender would pay for collecting it.
  rows.push(...(await hold(startContest, { ...options, roundMs: 10 * options.roundMs })))
  for (const contest of await callContests()) rows.push(...(await hold(contest, options)))
  const { contest, close } = await requestContest()
  try {
    // Of three contenders, one would always follow Express, and pay for collecting its garbage.
    for (const peer of contest.peers) {
      const pair = { ...contest, peers: [peer] }
      rows.push(...(await hold(pair, { ...options, rounds: 4 * options.rounds })))
    }
    return rows
  } finally {
    await close()
  }
}
