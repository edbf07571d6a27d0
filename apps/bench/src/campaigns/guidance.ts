/** Guided seeds beside plain ones. These are counts of runs, so the machine does not matter. */
import { labNamed } from '@lockstep/playground/areas'
import { type SwarmOptions, type SwarmReport, swarm, swarmScenario } from '@lockstep/sim'

const flaws = [
  ['zab', 'truncate-in-memory'],
  ['zab', 'diff-for-empty'],
  ['raft', 'snapshot-without-configuration'],
] as const

/** The seeds of one search. */
const runsMax = 20_000

/** Runs a range of seeds of one search, which count from 0. */
type Search = (range: SwarmOptions) => Promise<SwarmReport>

/** The mean of a figure over some searches, with its standard error. Each search has seeds of its own. */
export async function benchGuidance(
  figureOf: (search: Search) => Promise<number>,
  searches: number,
): Promise<readonly object[]> {
  const rows: object[] = []
  for (const [name, flaw] of flaws) {
    const lab = labNamed(name)
    const measure = async (guided: boolean): Promise<string> => {
      const figures: number[] = []
      for (let from = 0; from < searches * runsMax; from += runsMax) {
        const search: Search = (range) =>
          swarm(lab, swarmScenario(lab, [flaw]), {
            ...range,
            firstSeed: from + range.firstSeed,
            guided,
          })
        figures.push(await figureOf(search))
      }
      return estimate(figures)
    }
    rows.push({
      lab: name,
      flaw,
      searches,
      plain: await measure(false),
      guided: await measure(true),
    })
  }
  return rows
}

/** The runs up to the first violation, in ranges of 1,000. */
export async function runsToFind(search: Search): Promise<number> {
  for (let firstSeed = 0; firstSeed < runsMax; firstSeed += 1000) {
    const { violation, runs } = await search({ firstSeed, runs: 1000 })
    if (violation !== undefined) return firstSeed + runs
  }
  throw new Error(`${runsMax} runs found nothing`)
}

/** The violations among 1,000 runs. The guidance learns nothing from them. */
export async function violationsInRange(search: Search): Promise<number> {
  let violations = 0
  await search({ firstSeed: 0, runs: 1000, onViolation: () => violations++ })
  return violations
}

function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}

function estimate(values: readonly number[]): string {
  const mean = meanOf(values)
  const error = Math.sqrt(meanOf(values.map((value) => (value - mean) ** 2)) / (values.length - 1))
  return `${Math.round(mean)} ± ${Math.round(error)}`
}
