import type { Run } from '@lockstep/sim'
import type { Choices } from '../generation/choices.ts'
import type { Script } from '../generation/workload.ts'
import { featuresOf, type Moment } from './features.ts'

/** A script, and the moment at which its run has a feature. */
export interface Example extends Moment {
  readonly script: Script
}

interface Entry {
  example: Example
  /** The fewest steps of a run with the feature. */
  steps: number
  /** How many runs had the feature, and how often its example was varied. */
  count: number
}

/** These limits keep the corpus within some tens of megabytes. */
const featuresMax = 10_000
const faultsMax = 150
const operationsMax = 40
const stepsMax = 2_000

/** Keeps a short run for each feature, and prefers the features that few runs have. */
export class Corpus {
  readonly #byFeature = new Map<number, Entry>()
  readonly #entries: Entry[] = []
  readonly #coarse: Entry[] = []

  add(script: Script, run: Run): void {
    const { steps, operations } = run
    if (steps > stepsMax || operations > operationsMax || script.faults.length > faultsMax) return
    for (const [feature, moment] of featuresOf(run)) {
      const known = this.#byFeature.get(feature)
      if (known !== undefined) {
        known.count++
        // A slightly longer run takes the place too, so that the examples keep changing.
        if (steps <= 1.3 * known.steps) known.example = { ...moment, script }
        known.steps = Math.min(steps, known.steps)
      } else if (this.#entries.length < featuresMax) {
        const entry = { example: { ...moment, script }, steps, count: 1 }
        this.#byFeature.set(feature, entry)
        this.#entries.push(entry)
        if (moment.isCoarse) this.#coarse.push(entry)
      }
    }
  }

  /** A tournament among a few features, which the rarest and cheapest one wins. */
  pick(choices: Choices): Example | undefined {
    const entries = choices.pick([this.#entries, this.#coarse])
    if (entries.length === 0) return undefined
    const costOf = ({ count, steps }: Entry): number => count * steps ** 3
    const winner = Array.from({ length: choices.pick([2, 4, 10]) }, () =>
      choices.pick(entries),
    ).reduce((a, b) => (costOf(b) < costOf(a) ? b : a))
    winner.count++
    return winner.example
  }
}
