/** Compares guided seeds with plain ones. These are counts of runs, so the machine does not matter. */
import { labNamed } from '@lockstep/playground/areas'
import { type Lab, swarm } from '@lockstep/sim'

/** In a trial with other seeds, guidance helped most on the first four flaws, and hurt on the last. */
const flaws = [
  ['tx', 'log-without-fence'],
  ['raft', 'one-majority-of-two'],
  ['raft', 'snapshot-without-configuration'],
  ['zab', 'diff-with-a-gap'],
  ['tx', 'abort-after-decision'],
] as const

/** The maximum number of seeds per search. */
const runsMax = 20_000
const rangeRuns = 1_000

/** The mean runs up to the first violation, with their standard error. Each search has seeds of its own. */
export async function benchGuidance(searches: number): Promise<readonly object[]> {
  const rows: object[] = []
  for (const [lab, flaw] of flaws) {
    const measure = async (guided: boolean): Promise<string> => {
      const runs: number[] = []
      for (let search = 0; search < searches; search++)
        runs.push(await runsToFind(labNamed(lab), flaw, search * runsMax, guided))
      return estimate(runs)
    }
    rows.push({ lab, flaw, searches, plain: await measure(false), guided: await measure(true) })
  }
  return rows
}

/** The search does not use the flaw's `where`, because an unknown bug comes with no such hint. */
async function runsToFind(lab: Lab, flaw: string, from: number, guided: boolean): Promise<number> {
  const scenario = { ...lab.scenario, flaws: [flaw] }
  for (let done = 0; done < runsMax; done += rangeRuns) {
    const report = await swarm(lab, scenario, { firstSeed: from + done, runs: rangeRuns, guided })
    if (report.violation !== undefined) return done + report.runs
  }
  throw new Error(`${runsMax} runs did not find ${flaw}`)
}

function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}

function estimate(values: readonly number[]): string {
  const mean = meanOf(values)
  const error = Math.sqrt(meanOf(values.map((value) => (value - mean) ** 2)) / (values.length - 1))
  return `${Math.round(mean)} ± ${Math.round(error)}`
}
