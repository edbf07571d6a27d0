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

  add(script: Script, run: Run): void {
    const { steps, operations } = run
    if (steps > stepsMax || operations > operationsMax || script.faults.length > faultsMax) return
    for (const [feature, moment] of featuresOf(run)) {
      const known = this.#byFeature.get(feature)
      if (known !== undefined) {
        known.count++
        if (steps <= known.steps) Object.assign(known, { example: { ...moment, script }, steps })
      } else if (this.#entries.length < featuresMax) {
        const entry = { example: { ...moment, script }, steps, count: 1 }
        this.#byFeature.set(feature, entry)
        this.#entries.push(entry)
      }
    }
  }

  /** A tournament among a few features, which the rarest and cheapest one wins. */
  pick(choices: Choices): Example | undefined {
    if (this.#entries.length === 0) return undefined
    const costOf = ({ count, steps }: Entry): number => count * steps ** 2
    const winner = Array.from({ length: choices.pick([1, 3, 10]) }, () =>
      choices.pick(this.#entries),
    ).reduce((a, b) => (costOf(b) < costOf(a) ? b : a))
    winner.count++
    return winner.example
  }
}
