import { labNamed } from '@lockstep/playground/areas'
import { swarm, swarmScenario } from '@lockstep/sim'

interface GuidanceOptions {
  readonly flaws: readonly (readonly [lab: string, flaw: string])[]
  /** How many searches of each kind. Each begins without knowledge, with seeds of its own. */
  readonly searches: number
}

/** A search goes on in a new range after so many runs, as in a campaign. */
const rangeRuns = 1000
const runsMax = 20_000

/** The mean number of runs up to the first violation, with its standard error. The machine does not matter. */
export async function benchGuidance({
  flaws,
  searches,
}: GuidanceOptions): Promise<readonly object[]> {
  const rows: object[] = []
  for (const [lab, flaw] of flaws) {
    const plain: number[] = []
    const guided: number[] = []
    for (let search = 0; search < searches; search++) {
      plain.push(await runsToFind(lab, flaw, search * runsMax, false))
      guided.push(await runsToFind(lab, flaw, search * runsMax, true))
    }
    const saved = `${Math.round(100 * (1 - meanOf(guided) / meanOf(plain)))} %`
    rows.push({ lab, flaw, searches, plain: estimate(plain), guided: estimate(guided), saved })
  }
  return rows
}

async function runsToFind(
  name: string,
  flaw: string,
  from: number,
  guided: boolean,
): Promise<number> {
  const lab = labNamed(name)
  for (let before = 0; before < runsMax; before += rangeRuns) {
    const range = { firstSeed: from + before, runs: rangeRuns, guided }
    const { violation, runs } = await swarm(lab, swarmScenario(lab, [flaw]), range)
    if (violation !== undefined) return before + runs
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
