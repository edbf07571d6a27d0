/**
 * Coverage-guided choice of settings. Most runs of a swarm show nothing new. A run that reached something
 * rare probably had settings that lead there. So a later run takes each of its settings from one of the most
 * surprising runs. Settings that these runs share become common, and the others stay varied.
 *
 * This is an estimation of distributions (Mühlenbein and Paaß, 'From recombination of genes to the estimation
 * of distributions', 1996). A run inherits draws, not their results. So the lab's own `settings` still makes
 * all settings, and no run gets a mix that the lab does not allow.
 */
import type { Draw, Lab } from './lab/lab.ts'
import type { Scenario } from './scenario.ts'
import { seededDraw, writeOut } from './write-out.ts'

/** The number of unguided runs at the start. */
const unguidedRuns = 12
/** The share of later runs that are guided. The rest stay random, for the failures that no mark leads to. */
const guidedShare = 0.85
const inheritedShare = 0.9
/** At most one run in this many is a parent. */
const runsPerParent = 4
const parentsMax = 16
/** The draws of settings, and of the kinds of fault in a run. Work and times always come from the seed. */
const heritable = /^(?:settings\/|faults\/leave out )/

/** A mark, a mark with its count, or a pair of marks; with the number of runs that reached it. */
interface Feature {
  runs: number
}

/** An earlier run. */
interface Parent {
  readonly draws: ReadonlyMap<string, readonly number[]>
  readonly features: readonly Feature[]
}

/** One run to make. */
interface Variant<Config, Op> {
  readonly scenario: Scenario<Config, Op>
  /** Reports how often the run reached each mark. */
  reached(marks: ReadonlyMap<string, number>): void
}

/** Chooses the settings of each run by the marks of earlier runs. Equal calls give equal variants. */
export class Guidance<Config, Op, Value> {
  readonly #lab: Lab<Config, Op, Value>
  readonly #scenario: Scenario<Config, Op>
  readonly #features = new Map<string, Feature>()
  /** The most surprising runs, the best one first. */
  #parents: readonly Parent[] = []
  #runs = 0

  constructor(lab: Lab<Config, Op, Value>, scenario: Scenario<Config, Op>) {
    this.#lab = lab
    this.#scenario = scenario
  }

  variant(seed: number): Variant<Config, Op> {
    const own = seededDraw(seed)
    const isGuided = this.#runs >= unguidedRuns && own('guidance/vary') < guidedShare
    const parents = isGuided ? this.#parents.slice(0, this.#runs / runsPerParent) : []
    const draws = new Map<string, readonly number[]>()
    const draw: Draw = (label) => {
      const fresh = own(label)
      if (!heritable.test(label)) return fresh
      const before = draws.get(label) ?? []
      const parent = parents[Math.floor(own('guidance/parent') * parents.length)]
      const inherited = parent?.draws.get(label)?.[before.length] ?? fresh
      const drawn = own('guidance/keep') < inheritedShare ? inherited : fresh
      draws.set(label, [...before, drawn])
      return drawn
    }
    return {
      scenario: writeOut(this.#lab, { ...this.#scenario, seed }, draw),
      reached: (marks) => this.#learn(draws, marks),
    }
  }

  #learn(draws: Parent['draws'], marks: ReadonlyMap<string, number>): void {
    this.#runs++
    const features = featuresOf(marks).map((name) => {
      const feature = this.#features.get(name) ?? { runs: 0 }
      this.#features.set(name, feature)
      feature.runs++
      return feature
    })
    this.#parents = [{ draws, features }, ...this.#parents]
      .map((parent) => ({ parent, surprise: this.#surpriseOf(parent) }))
      .filter(({ surprise }) => surprise > 0)
      .sort((a, b) => b.surprise - a.surprise)
      .slice(0, parentsMax)
      .map(({ parent }) => parent)
  }

  /** Rarer features weigh more, so parents fade as their children succeed. */
  #surpriseOf({ features }: Parent): number {
    return features.reduce((sum, { runs }) => sum + Math.sqrt(this.#runs / runs) - 1, 0)
  }
}

function featuresOf(marks: ReadonlyMap<string, number>): readonly string[] {
  const features: string[] = []
  for (const [mark, count] of marks) {
    for (let times = 1; times <= count; times *= 2) features.push(`${mark}\t${times}`)
    for (const other of marks.keys()) if (mark < other) features.push(`${mark}\n${other}`)
  }
  return features
}
