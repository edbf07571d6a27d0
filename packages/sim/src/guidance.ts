/**
 * Seeds where they teach. Most runs of a swarm show nothing new. A run that reached something rare probably
 * had settings that lead there, so later runs take most of these settings over.
 *
 * This is the idea of a greybox fuzzer, with marks in place of branches (Böhme, Pham and Roychoudhury,
 * 'Coverage-based greybox fuzzing as Markov chain', 2016). A run inherits draws, not their results. So the
 * lab's own `settings` still makes all settings, and no run gets a mix that the lab does not allow.
 */
import type { Draw, Lab } from './lab/lab.ts'
import type { Scenario } from './scenario.ts'
import { drawer, writeOut } from './write-out.ts'

/** Something is rare if at most one run in this many reached it. So the first runs are plain ones. */
const rareAmong = 16
const usualShare = 0.25
/** The other runs stay plain, for the failures that no mark leads to. */
const variedShare = 0.75
const inheritedShare = 0.85
const parentsMax = 64
/** The draws of settings, and of the kinds of fault in a run. Work and times always come from the seed. */
const heritable = /^(?:settings\/|faults\/leave out )/

/** A mark, a mark so many times, or a pair of marks; with the number of runs that reached it. */
interface Feature {
  runs: number
}

/** A run that reached something rare. */
interface Parent {
  readonly draws: ReadonlyMap<string, readonly number[]>
  readonly rare: readonly Feature[]
  children: number
}

/** One run to make. */
interface Variant<Config, Op> {
  readonly scenario: Scenario<Config, Op>
  /** Tells the guidance how often the run reached each mark. */
  reached(marks: ReadonlyMap<string, number>): void
}

/** Chooses the settings of each run by the marks of earlier runs. Equal calls give equal variants. */
export class Guidance<Config, Op, Value> {
  readonly #lab: Lab<Config, Op, Value>
  readonly #scenario: Scenario<Config, Op>
  readonly #features = new Map<string, Feature>()
  readonly #parents: Parent[] = []
  #runs = 0

  constructor(lab: Lab<Config, Op, Value>, scenario: Scenario<Config, Op>) {
    this.#lab = lab
    this.#scenario = scenario
  }

  variant(seed: number): Variant<Config, Op> {
    const own = drawer(seed)
    const isVaried = this.#runs++ >= rareAmong && own('guidance/vary') < variedShare
    const parent = isVaried ? this.#choose(own('guidance/parent')) : undefined
    const draws = new Map<string, readonly number[]>()
    const draw: Draw = (label) => {
      const fresh = own(label)
      if (!heritable.test(label)) return fresh
      const before = draws.get(label) ?? []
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

  #choose(drawn: number): Parent | undefined {
    const weights = this.#weights()
    let left = drawn * weights.reduce((sum, weight) => sum + weight, 0)
    const parent = this.#parents[weights.findIndex((weight) => (left -= weight) < 0)]
    if (parent !== undefined) parent.children++
    return parent
  }

  #learn(draws: Parent['draws'], marks: ReadonlyMap<string, number>): void {
    const rare: Feature[] = []
    for (const name of featuresOf(marks)) {
      const feature = this.#features.get(name) ?? { runs: 0 }
      this.#features.set(name, feature)
      if (++feature.runs <= Math.max(1, this.#runs / rareAmong)) rare.push(feature)
    }
    if (rare.length > 0) this.#parents.push({ draws, rare, children: 0 })
    if (this.#parents.length <= parentsMax) return
    const weights = this.#weights()
    this.#parents.splice(weights.indexOf(Math.min(...weights)), 1)
  }

  /** A parent fades with each child, and as its features become usual. Those of many runs count nothing. */
  #weights(): readonly number[] {
    const worth = ({ runs }: Feature): number =>
      runs > this.#runs * usualShare ? 0 : 1 / runs ** 2
    return this.#parents.map(
      ({ rare, children }) => rare.reduce((sum, one) => sum + worth(one), 0) / (1 + children),
    )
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
